---
- name: Prepare the host
  vars:
    # What this run has just read, with the drives when preflight did it.
    __minio_server_read: "{{ __minio_host_state.facts if (__minio_host_state | default({}, true)).facts.drives | default([]) else {} }}"
  block:
    - name: Configure the server
      ansible.builtin.import_tasks: prepare.yml
      when: not __minio_is_frozen

    - name: Show what waits for a node that is down
      ansible.builtin.include_tasks: foresee.yml
      when: __minio_is_frozen

- name: Start or restart the server and wait until it serves
  ansible.builtin.import_tasks: service.yml
  tags: [minio_server_service]

- name: Install the healer
  ansible.builtin.import_tasks: healer.yml

- name: Install the client
  ansible.builtin.import_tasks: client.yml
  tags: [client]
