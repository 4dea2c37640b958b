---
# While a node is down, this file only reports which of MinIO's files would change. They are not written, because a server that
# then restarted would have other settings than its peers and could not rejoin.
- name: report_pending | Compare the server's files with the inventory
  oracle1.minio.host:
    owner: root
    group: root
    files: "{{ __minio_server_files }}"
  check_mode: true
  changed_when: false
  register: __minio_server_deferred

- name: report_pending | Show the deferred file changes
  ansible.builtin.debug:
    msg: >-
      Pending: {{ inventory_hostname }} gets {{ __minio_server_deferred.paths | join(', ') }} (changed files) and a rolling restart in a later run,
      because a node is down. Run the playbook again when all nodes are back.
  when: __minio_server_deferred.paths | length > 0
