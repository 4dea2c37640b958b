---
# Settings of rotate_credentials.yml for rotating service accounts.

# Service accounts to rotate, as [{access_key: OLD, successor: NEW}], and whether to remove the old accounts now (the second step).
minio_accounts: "{{ minio_care_accounts | default([]) }}"
minio_accounts_retire: "{{ minio_care_accounts_retire | default(false) }}"
