---
- name: check | Require nodes and a monitoring host
  ansible.builtin.assert:
    that:
      - __minio.servers | length > 0
      - __minio.has_exporters
      - __minio.monitoring.alertmanager.config.receivers | length > 0
    fail_msg: >-
      {{ inventory_hostname }} cannot be monitored: the groups minio_server and minio_monitoring (or minio_exporters) must each have a host.
    success_msg: The minio_prometheus settings are valid
    quiet: true
