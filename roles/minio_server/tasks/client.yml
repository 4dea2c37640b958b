---
- name: client | Detect the installed mc release
  ansible.builtin.include_tasks: facts.yml
  when: __minio_server_seen.facts is not defined

- name: client | Copy mc to nodes that lack the release
  ansible.builtin.include_tasks: client_copy.yml
  when: ansible_play_hosts | map('extract', hostvars, ['__minio_server_seen', 'facts', 'client']) | difference([minio_release_client]) | length > 0

- name: client | Activate the mc release and configure its alias
  oracle1.minio.host:
    owner: root
    group: root
    files: "{{ __minio_client_files | flatten }}"
