---
- name: client_missing | Detect the installed mc release
  ansible.builtin.include_tasks: facts.yml
  when: __minio_server_seen.facts is not defined

- name: client_missing | Copy mc to nodes that lack the release
  ansible.builtin.include_tasks: client_copy.yml
  when: __minio.server.lacks_client
