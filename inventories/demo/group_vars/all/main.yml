---
# Settings of the demo cluster. All other variables keep their role defaults, as in production.
minio_cluster_name: demo

# `make demo` generates this file, readable only by its owner. A real inventory keeps the secret in Ansible Vault.
minio_master_secret: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/.master') }}"

minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/vdb
    format: true  # only a blank device (no file system or partition signature) is formatted

# There is no DNS on the demo's hosts.
minio_server_manage_hosts_file: true

# Three hosts share one machine, with 4 GiB drives and shared CPU cores: below the recommended minimum.
minio_preflight_resources: warn

# The controller's address on the lab network. It may connect to the nodes directly.
minio_server_networks: [198.18.1.1]

# The virtual IP (VIP): an unused address on the lab network.
minio_lb_address: 198.18.1.10

# If Grafana's package repository is unreachable, warn and continue without Grafana.
minio_grafana_required: false
