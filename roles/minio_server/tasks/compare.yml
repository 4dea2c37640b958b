---
# Compares the running MinIO server with the inventory, to find out whether it needs a restart. Preflight must have run before.
- name: compare | Read the state of the host
  ansible.builtin.import_tasks: facts.yml
  vars:
    __minio_server_known: "{{ __minio_preflight_host.facts }}"

- name: compare | Compare the running server with the inventory
  oracle1.minio.server_info:
    environment: "{{ __minio.template('environment.j2') }}"
  register: __minio_server_state
