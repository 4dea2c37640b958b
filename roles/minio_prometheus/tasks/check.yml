---
- name: check | Require nodes and a monitoring host
  ansible.builtin.assert:
    that:
      - __minio_servers | length > 0
      - __minio_has_exporters
      - __minio_prometheus_alertmanager.config.receivers | length > 0
    fail_msg: >-
      {{ inventory_hostname }} cannot be monitored: the groups minio_server and minio_monitoring (or minio_exporters) must each have a host.
    success_msg: The minio_prometheus settings are valid
    quiet: true
