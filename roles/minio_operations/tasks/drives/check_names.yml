---
- name: drives | check_names | Check that the node or drive is in the inventory
  ansible.builtin.assert:
    that:
      - minio_topology_host in groups['minio_server'] | default([])
      - not __minio_topology_needs_drive or minio_topology_drive in __minio_topology_paths
    quiet: true
    success_msg: "{{ __minio_topology_name }} is in the inventory"
    fail_msg: >-
      Nothing was changed. minio_topology_host is {{ minio_topology_host | to_json }}
      {{- (' and minio_topology_drive ' ~ minio_topology_drive | to_json) if __minio_topology_needs_drive else '' }}. Choose a node of the group
      minio_server ({{ groups['minio_server'] | default([]) | join(', ') }}) with -e minio_topology_host=...
      {{- (' and the mount point of one of its drives ('
      ~ __minio_topology_paths | join(', ') ~ ') with -e minio_topology_drive=...') if __minio_topology_needs_drive and __minio_topology_paths else '' }}
