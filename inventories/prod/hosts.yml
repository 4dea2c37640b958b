---
# Three hosts that run all components. Replace the example addresses (RFC 5737), then run preflight to see which settings are
# still missing:
#   ansible-playbook playbooks/preflight.yml -i inventories/prod
all:
  children:
    # The MinIO nodes. Their order matters only at the first installation. Add new nodes as an additional pool.
    # The nodes must resolve each other by these names (DNS, or minio_server_manage_hosts_file in group_vars).
    # Any names work. Consecutively numbered names let MinIO use the short form minio{1...3}.
    minio_server:
      hosts:
        minio1: {ansible_host: 192.0.2.11}
        minio2: {ansible_host: 192.0.2.12}
        minio3: {ansible_host: 192.0.2.13}

    # The load balancers that clients connect to: on every node, or on dedicated hosts, for example lb1: {ansible_host: 192.0.2.21}
    minio_lb:
      hosts:
        minio1:
        minio2:
        minio3:

    # Prometheus, Alertmanager and Grafana: on nodes or on dedicated hosts. With two, each reports the loss of the other.
    # Leave the group empty to install no monitoring.
    minio_monitoring:
      hosts:
        minio2:
        minio3:
