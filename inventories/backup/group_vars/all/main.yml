---
# inventories/prod explains these settings.
minio_cluster_name: backup
ansible_user: ansible
ansible_ssh_timeout: 60
ansible_control_path_dir: ~/.ansible/cp/{{ minio_cluster_name }}
minio_server_manage_hosts_file: true
minio_preflight_resources: warn

# With two drives or more, a monthly scrub repairs bit rot, and alerts if it cannot. With one, only compare.yml finds bit rot.
minio_server_drives:
  - {path: /mnt/minio/drive1, device: /dev/sdb, format: true}

minio_server_settings:
  # No write replaces a version, and no backdated write lets one expire early.
  MINIO_KEEP_VERSIONS: "on"
  # Days that an old version stays. The three newest of a key stay for good, unless the key was erased. Keep at least what the cluster keeps.
  MINIO_KEEP_VERSIONS_DAYS: "90"

# Name who gets the alerts of this site (docs/monitoring.md#receive-alerts).
# minio_prometheus_receivers:
#   - name: operators
#     email: {to: ops@example.com, from: backup@example.com, smarthost: "mail.example.com:587"}

# Also encrypt the objects that the cluster sends unencrypted.
# minio_server_encryption: all
