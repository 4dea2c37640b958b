---
# Three all-in-one Debian 13 hosts with features of other distributions and networks: firewalld, monitoring installed
# from upstream archives, and IPv6 between hosts. Shared settings are in .config/molecule/config.yml.
ansible:
  playbooks:
    prepare: prepare.yml
