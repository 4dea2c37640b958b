---
# Three hosts that carry everything. The addresses are from the range for documentation (RFC 5737): replace them, and preflight says what is
# still missing:
#   ansible-playbook playbooks/preflight.yml -i inventories/prod
all:
  children:
    # The nodes. Their order counts at the first installation only. Add new ones as a further pool.
    # The names are those by which the nodes know each other (DNS, or minio_server_manage_hosts_file in group_vars).
    # Names with consecutive numbers make short volume arguments; any other names work too.
    minio_server:
      hosts:
        minio1: {ansible_host: 192.0.2.11}
        minio2: {ansible_host: 192.0.2.12}
        minio3: {ansible_host: 192.0.2.13}

    # The load balancers, where clients go: on every node, or on hosts of their own, for example lb1: {ansible_host: 192.0.2.21}
    minio_lb:
      hosts:
        minio1:
        minio2:
        minio3:

    # Prometheus, Alertmanager and Grafana: on one of the nodes or on a host of their own. Leave the group empty to do without.
    minio_monitoring:
      hosts:
        minio3:
