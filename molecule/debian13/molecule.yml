---
# Three Debian 13 hosts that each run MinIO and a load balancer. They also cover firewalld, Prometheus from upstream's archives instead of packages,
# and IPv6 between hosts. Settings for all scenarios are in .config/molecule/config.yml.
ansible:
  playbooks:
    prepare: prepare.yml
