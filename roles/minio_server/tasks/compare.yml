---
# Finds the differences between the running server and the inventory that need a restart. Requires preflight.
- name: compare | Read the state of the host
  ansible.builtin.import_tasks: facts.yml
  vars:
    __minio_server_known: "{{ __minio_preflight_host.facts }}"

- name: compare | Compare the running server with the inventory
  oracle1.minio.server_info:
    environment: "{{ lookup('oracle1.minio.template', 'environment.j2') }}"
  register: __minio_server_state
