---
# The host that makes the scheduled backups. The default is the first node that is up: it has the root credentials anyway, so storing the
# backup account's key there adds no risk.
minio_backup_host: "{{ minio_server_hosts | first }}"

# Directory on minio_backup_host in which the backups are stored.
minio_backup_dir: /var/backups/minio

# Backup schedule, in systemd's OnCalendar format. Empty turns the backups off.
minio_backup_schedule: "*-*-* 02:30:00"

# Retention. A backup is deleted once it is older than minio_backup_keep_days, but the newest minio_backup_keep backups always stay.
minio_backup_keep: 14
minio_backup_keep_days: 30

# Files and directories of the backup host to include in each backup.
minio_backup_paths: [/etc/default/minio, /etc/minio/config.yml]

# Off-site bucket that gets a copy of every backup: endpoint, access_key, secret_key, bucket, and optionally prefix and ca_file (a path on the backup
# host). Empty means no copy.
minio_backup_offsite: {}

# Certificate (PEM) whose public key encrypts the backups. By default the key pair is derived from the master secret. With your own certificate, and its private
# key stored offline, you can restore even after losing the master secret.
minio_backup_recipient: "{{ lookup('oracle1.minio.authority', 'backup').certificate }}"

# The backup that restore.yml restores: a path on the controller, or a file name in
# minio_backup_dir.
minio_backup_restore_archive: ""
# The private key (PEM) that decrypts the backup.
minio_backup_restore_key: "{{ lookup('oracle1.minio.authority', 'backup').key }}"
# Set this to the cluster's name to confirm the restore.
minio_backup_restore_confirm: ""
# Whether to allow a restore into a cluster that is not empty.
minio_backup_restore_overwrite: false
