---
# The cluster's choices. Everything that is not here is a role's default (roles/*/defaults/main.yml, each commented).
# The one secret is in vault.yml, buckets and accounts are in manifest.yml.

# --- Before the first run --------------------------------------------------------------------------------------------
# Name of the cluster. Its credentials and certificates are made from it, so it stays as it is from the first run on.
minio_cluster_name: oracle1

# An account that may become root by sudo, without a password or with the one that you give with -K.
ansible_user: ansible
# Seconds for sudo on a busy host, also where the ansible.cfg of the checkout is not read.
ansible_ssh_timeout: 60
# Open connections are kept apart from those to other clusters, whose hosts may have the same addresses.
ansible_control_path_dir: ~/.ansible/cp/{{ minio_cluster_name }}

# The drives: the same paths on every node, one file system per drive, never the system's own drive.
# `format: true` makes an XFS file system, only if the device carries no signature whatsoever; anything found on it is
# kept, and the run stops.
minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/sdb
    format: true

# A free address of the servers' network that one of the load balancers always holds, so that clients need a single one.
# Clouds that do not let an address move: leave it out, and clients may use any server.
minio_lb_address: 192.0.2.10

# --- Names -----------------------------------------------------------------------------------------------------------

# Write the nodes' names into /etc/hosts on all of them. Set it to false where DNS has them.
minio_server_manage_hosts_file: true

# Further names by which clients reach the cluster, for the certificates.
# minio_tls_extra_names: [storage.example.com]

# Virtual-host style: BUCKET.s3.example.com (docs/tls.md).
# minio_domain: s3.example.com

# --- Drives ----------------------------------------------------------------------------------------------------------
# Machines with several drives may find them in another order when they boot. Name them by what stays the same:
#   device: the device by /dev/disk/by-id/... It differs per node, so put the list into host_vars/minio1.yml:
#             minio_server_drives:
#               - {path: /mnt/minio/drive1, device: /dev/disk/by-id/nvme-SERIAL1, format: true}
#               - {path: /mnt/minio/drive2, device: /dev/disk/by-id/nvme-SERIAL2, format: true}
#   label:  the label of a file system that you made, for example with `mkfs.xfs -L MINIO1 /dev/...`
#   uuid:   the UUID of a file system, as `blkid` prints it (also per node)

# Parity drives per erasure set. Unset is the server's rule: EC:1 for three nodes with one drive each (two thirds usable,
# one node may be lost). Preflight prints what a choice means and refuses one that does not survive a node: three nodes
# with 5, 10 or 15 drives each need 5.
# minio_server_parity: 1

# Encrypt all new objects on the drives. Once on, it stays on: read docs/encryption.md first.
# minio_server_encryption: all

# Further pools, when the cluster grows. Append, never reorder or remove; a pool keeps its hosts and drives.
# minio_server_pools:
#   - hosts: [minio1, minio2, minio3]
#     drives: [/mnt/minio/drive1]
#   - hosts: [minio4, minio5, minio6]
#     drives: [/mnt/minio/drive1]

# Nodes with less than 2 cores, 4 GiB of memory or 100 GB of drives: fail, warn or ignore.
minio_preflight_resources: fail

# --- Server ----------------------------------------------------------------------------------------------------------
# Names from the catalogue (docs/releases.md); preflight prints the advisories that are open for the server.
minio_release: RELEASE.2026-02-12T20-18-48Z

# Further MINIO_* variables, the same on all nodes. What has a variable of its own does not belong here.
minio_server_settings: {}
#   MINIO_SITE_REGION: eu-central-1

# --- Monitoring (docs/monitoring.md) ---------------------------------------------------------------------------------
# Where alerts go.
# minio_prometheus_receivers:
#   - name: operators
#     email: {to: ops@example.com, from: minio@example.com, smarthost: "mail.example.com:587", username: minio, password: "{{ vault_smtp_password }}"}

# Grafana comes from its makers' packages; false skips it if they cannot be reached.
# minio_grafana_required: true

# --- Backups of identities and settings (docs/backup.md) -------------------------------------------------------------
# playbooks/backup.yml installs them. A copy of each goes here:
# minio_backup_offsite:
#   endpoint: https://minio.offsite.example.com:9000
#   bucket: minio-backups
#   access_key: backup
#   secret_key: "{{ vault_offsite_secret_key }}"
