---
- name: pools | require_patches | Read the running release of each node
  oracle1.minio.server_info:
  register: __minio_topology_server
  become: true

- name: pools | require_patches | Require servers that move objects safely
  ansible.builtin.assert:
    that: __minio_topology_unfixed | length == 0
    quiet: true
    fail_msg: >-
      Nothing was changed. A move between pools can lose data, because not every node runs a build that fixes {{ __minio_topology_unfixed | join(', ') }}
      (running: {{ ansible_play_hosts_all | map('extract', hostvars, '__minio_topology_server') | map(attribute='running_release', default='')
      | map('default', 'unknown', true) | unique | join(', ') }}).
      Update first, with the defaults of minio_release and minio_release_corrections:
      ansible-playbook playbooks/upgrade.yml -i {{ ansible_inventory_sources | map('quote') | join(' -i ') }}.
      To stop a running move before that, run this playbook with -e minio_topology_stop=true
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
