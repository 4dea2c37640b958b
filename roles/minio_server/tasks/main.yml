---
- name: Run preflight if the role runs on its own
  ansible.builtin.include_role:
    name: oracle1.minio.minio_preflight
    tasks_from: alone
  when: __minio.is_alone(needs_addresses=true)
  tags: [always]

- name: Install the Python library for restarts and the healer
  ansible.builtin.import_tasks: library.yml

- name: Prepare the host
  vars:
    # Reuse the facts that this run has already gathered, if they include the drives.
    __minio_server_read: "{{ __minio_host_state.facts if (__minio_host_state | default({}, true)).facts.drives | default([]) else {} }}"
  block:
    - name: Configure the server
      ansible.builtin.import_tasks: prepare.yml
      when: not __minio.is_frozen

    - name: Show the changes that are deferred while a node is down
      ansible.builtin.include_tasks: report_pending.yml
      when: __minio.is_frozen

- name: Start or restart MinIO and wait until it is healthy
  ansible.builtin.import_tasks: service.yml
  tags: [minio_server_service]

- name: Install the healer
  ansible.builtin.import_tasks: healer.yml

- name: Install the client
  ansible.builtin.import_tasks: client.yml
  tags: [client]
