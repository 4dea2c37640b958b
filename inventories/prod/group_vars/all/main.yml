---
# Cluster settings. All other variables keep their role defaults, which are documented in roles/*/defaults/.
# The master secret is in vault.yml. Buckets and accounts are in manifest.yml.

# --- Before the first run --------------------------------------------------------------------------------------------
# Name of the cluster. Credentials and certificates are derived from it, so do not change it after the first run.
minio_cluster_name: oracle1

# SSH user with sudo permission. If sudo needs a password, pass -K.
ansible_user: ansible
# Seconds to wait for SSH and sudo on a busy host. Set here so that it also applies without the repository's ansible.cfg.
ansible_ssh_timeout: 60
# One directory of SSH control sockets per cluster. Hosts of two clusters may have equal addresses, and must not share an SSH connection.
ansible_control_path_dir: ~/.ansible/cp/{{ minio_cluster_name }}

# The data drives (disks): the same mount points on every node, one file system per drive, never the OS drive.
# `format: true` creates an XFS file system only on a blank device. If the device has any other signature, it is left
# untouched and the run fails.
minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/sdb
    format: true

# The virtual IP (VIP): an unused address on the nodes' network. One load balancer holds it at a time, so clients need only this address.
# Omit it in clouds that do not support moving an address between hosts. Clients can then connect to any load balancer.
minio_lb_address: 192.0.2.10

# --- Names -----------------------------------------------------------------------------------------------------------

# Add the node names to /etc/hosts on every node. Set it to false if DNS resolves them.
minio_server_manage_hosts_file: true

# Additional DNS names that clients use for the cluster. They are added to the certificates.
# minio_tls_extra_names: [storage.example.com]

# Virtual-host style: BUCKET.s3.example.com (docs/tls.md).
# minio_domain: s3.example.com

# --- Drives ----------------------------------------------------------------------------------------------------------
# Device names such as /dev/sdb can change at boot on hosts with several drives. Use a stable identifier:
#   device: a path in /dev/disk/by-id/. It differs per node, so put the list into host_vars/minio1.yml:
#             minio_server_drives:
#               - {path: /mnt/minio/drive1, device: /dev/disk/by-id/nvme-SERIAL1, format: true}
#               - {path: /mnt/minio/drive2, device: /dev/disk/by-id/nvme-SERIAL2, format: true}
#   label:  the label of a file system that you made, for example with `mkfs.xfs -L MINIO1 /dev/...`
#   uuid:   the UUID of a file system, as `blkid` prints it (also per node)

# Parity drives per erasure set. If unset, MinIO's default applies: EC:1 for three nodes with one drive each (two thirds usable,
# tolerates one node failure). Preflight prints the resulting capacity and rejects a parity that does not tolerate a node failure.
# For example, three nodes with 5, 10 or 15 drives each need parity 5.
# minio_server_parity: 1

# Accounts and settings are encrypted at rest. This also encrypts all new objects: read docs/encryption.md first.
# minio_server_encryption: all

# Additional pools, to expand the cluster. Only append: never reorder or remove pools, or change their hosts and drives.
# minio_server_pools:
#   - hosts: [minio1, minio2, minio3]
#     drives: [/mnt/minio/drive1]
#   - hosts: [minio4, minio5, minio6]
#     drives: [/mnt/minio/drive1]

# What preflight does if a node has less than 2 cores, 4 GiB of memory or 100 GB of drives: fail, warn or ignore.
minio_preflight_resources: fail

# --- Server ----------------------------------------------------------------------------------------------------------
# A release from the catalogue (docs/other_builds.md). Preflight lists its unpatched security advisories.
minio_release: RELEASE.2026-02-12T20-18-48Z

# Additional MINIO_* environment variables for all nodes. If a setting has its own role variable, use that variable instead.
minio_server_settings: {}
#   MINIO_SITE_REGION: eu-central-1

# --- Monitoring (docs/monitoring.md) ---------------------------------------------------------------------------------
# Alertmanager receivers.
# minio_prometheus_receivers:
#   - name: operators
#     email: {to: ops@example.com, from: minio@example.com, smarthost: "mail.example.com:587", username: minio, password: "{{ vault_smtp_password }}"}
#   - name: outside
#     webhook: {url: "https://heartbeat.example.com/minio"}
# This receiver gets a message each minute, so that its service notices the loss of the whole site.
# minio_prometheus_heartbeat: outside

# Grafana is installed from its upstream package repository. Set this to false to skip Grafana if that repository is unreachable.
# minio_grafana_required: true

# --- Backups (docs/backup.md) ----------------------------------------------------------------------------------------
# The site that gets every versioned bucket, and each night the accounts and settings.
# minio_backup_site:
#   endpoint: https://198.51.100.11:9000
#   secret_key: "{{ vault_backup_secret_key }}"
#   ca: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/group_vars/all/backup.crt') }}"
