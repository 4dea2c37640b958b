---
- name: client | Check which release is there
  ansible.builtin.include_tasks: facts.yml
  when: __minio_server_seen.facts is not defined

- name: client | Copy the release to nodes without it
  ansible.builtin.include_tasks: client_copy.yml
  when: ansible_play_hosts | map('extract', hostvars, ['__minio_server_seen', 'facts', 'client']) | difference([minio_release_client]) | length > 0

- name: client | Select the release, and configure the alias
  oracle1.minio.host:
    owner: root
    group: root
    files: "{{ __minio_client_files | flatten }}"
