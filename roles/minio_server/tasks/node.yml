---
- name: node | Install the Python library for restarts, once in a run
  ansible.builtin.include_tasks: library.yml
  when:
    - __minio_server_library is not defined
    - inventory_hostname in __minio.nodes

- name: node | Check, stop or start the node
  ansible.builtin.import_tasks: act.yml
