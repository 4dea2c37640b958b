---
# Settings of rotate_credentials.yml for rotating service accounts.

# Service accounts to rotate, as [{access_key: OLD, successor: NEW}].
minio_accounts: "{{ minio_care_accounts | default([]) }}"
# Whether to remove the old accounts. Set it in a second run, after the first has created the new
# ones.
minio_accounts_retire: "{{ minio_care_accounts_retire | default(false) }}"
