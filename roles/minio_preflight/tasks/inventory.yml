---
- name: inventory | Count the nodes
  ansible.builtin.assert:
    that: groups['minio_server'] | default([]) | length > 0
    quiet: true
    success_msg: The inventory has nodes.
    fail_msg: >-
      The inventory has no hosts in the group minio_server. Pass an inventory with -i, for example -i inventories/prod, and list the MinIO nodes in that
      group. At the first installation, their order in the group becomes their order in the cluster.
