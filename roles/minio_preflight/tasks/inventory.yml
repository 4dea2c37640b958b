---
- name: inventory | Check the version of Ansible
  ansible.builtin.import_tasks: version.yml

# The filter `preload` in the task name imports our plugins, to speed up later tasks. Ansible evaluates task names in its main
# process, so the workers that it forks inherit the imports.
- name: "inventory | Count the nodes: {{ groups['minio_server'] | default([]) | length | oracle1.minio.preload }}"
  ansible.builtin.assert:
    that: groups['minio_server'] | default([]) | length > 0
    quiet: true
    success_msg: The inventory has nodes.
    fail_msg: >-
      The inventory has no hosts in the group minio_server. Pass an inventory with -i, for example -i inventories/prod, and list the MinIO nodes in that
      group. At the first installation, their order in the group becomes their order in the cluster.
