---
- name: Make the checks that this run has not made
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: start
    public: false
    rolespec_validate: false
  vars:
    __minio_role: minio_server
  tags: [always]

- name: Install the Python library for restarts and the healer
  ansible.builtin.import_tasks: library.yml

- name: Configure the server
  ansible.builtin.import_tasks: prepare.yml
  vars:
    # Reuse the facts that this run has already gathered, if they include the drives.
    __minio_server_read: "{{ __minio_host_state.facts if (__minio_host_state | default({}, true)).facts.drives | default([]) else {} }}"

- name: Start or restart MinIO and wait until it is healthy
  ansible.builtin.import_tasks: service.yml
  tags: [minio_server_service]

- name: Install the healer
  ansible.builtin.import_tasks: healer.yml

- name: Install the client
  ansible.builtin.import_tasks: client.yml
  tags: [client]
