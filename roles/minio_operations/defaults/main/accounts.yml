---
# Settings of rotate_credentials.yml for rotating service accounts.

# Service accounts to rotate, as [{access_key: OLD, successor: NEW}].
minio_accounts: []
# Whether to remove the old accounts. Set it in a second run, after the first has created the new
# ones.
minio_accounts_retire: false
