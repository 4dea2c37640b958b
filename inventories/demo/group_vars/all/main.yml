---
# The demo's choices. Everything that is not here is a role's default, as on real hosts.
minio_cluster_name: demo

# Made by `make demo`, in a file that only its owner reads. A real inventory has it in its vault.
minio_master_secret: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/.master') }}"

minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/vdb
    format: true  # only a device without any signature is ever formatted

# There is no DNS on the demo's hosts.
minio_server_manage_hosts_file: true

# Three hosts on one machine: the drives are 4 GiB and the cores are shared.
minio_preflight_resources: warn

# This machine, as the demo's hosts see it.
minio_server_networks: [198.18.1.1]

# A free address of the lab's own network.
minio_lb_address: 198.18.1.10

# Where Grafana's packages cannot be had, the demo says so and continues.
minio_grafana_required: false
