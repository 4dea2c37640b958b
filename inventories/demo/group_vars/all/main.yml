---
# Settings of the demo cluster. All other variables keep their role defaults, as in production.
minio_cluster_name: demo

# `make demo` generates this file, readable only by its owner. A real inventory keeps the secret in Ansible Vault.
minio_master_secret: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/.master') }}"

minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/vdb
    format: true  # only a blank device (no file system or partition signature) is formatted

# Add the node names to /etc/hosts, because the demo's network has no DNS.
minio_server_manage_hosts_file: true

# Only warn about low resources: the three demo hosts share one machine's CPU cores and have 4 GiB drives, which is below the minimum.
minio_preflight_resources: warn

# Let the controller (198.18.1.1 on the demo's network) connect directly to the nodes, bypassing the load balancers.
minio_server_networks: [198.18.1.1]

# The virtual IP (VIP): an unused address on the demo's network.
minio_lb_address: 198.18.1.10

# If Grafana's package repository is unreachable, warn and continue without Grafana.
minio_grafana_required: false
