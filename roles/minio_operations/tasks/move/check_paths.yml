---
# The new servers first start while clients wait, so check now the paths that their settings name.
- name: move | check_paths | Require queues that the new server may write
  ansible.builtin.assert:
    that: __minio_move_queues | length == 0
    quiet: true
    fail_msg: >-
      The new server cannot write to the queue_dir {{ __minio_move_queues | map(attribute='value') | join(', ') }}, and would send no notifications.
      Change it to /var/lib/minio-queue/NAME in the manifest or in minio_server_settings.
  vars:
    __minio_move_writable: "{{ (['/var/lib/minio-queue'] + minio_server_drives | map(attribute='path') | list) | map('regex_escape') | join('|') }}"
    __minio_move_queues: >-
      {{ __minio_move_paths | selectattr('key', 'search', '(?i)queue_dir') | rejectattr('value', 'match', '(' ~ __minio_move_writable ~ ')(/|$)') }}

- name: move | check_paths | Check the key and certificate files as the MinIO user
  # No module tests the permissions of another user.
  ansible.builtin.command:
    argv: [runuser, -u, "{{ __minio_move_user }}", --, test, -r, "{{ __minio_move_file.value }}"]
  loop: "{{ __minio_move_paths | selectattr('key', 'search', '(?i)KES_(CERT_FILE|KEY_FILE|CAPATH)|client_(tls_)?(cert|key)') }}"
  loop_control:
    loop_var: __minio_move_file
    label: "{{ __minio_move_file.key }}"
  register: __minio_move_readable
  changed_when: false
  failed_when: __minio_move_readable.rc not in [0, 1]

- name: move | check_paths | Require the key and certificate files
  ansible.builtin.assert:
    that: __minio_move_unreadable | length == 0
    quiet: true
    fail_msg: >-
      {% for file in __minio_move_unreadable %}{{ file.key }} is {{ file.value }}. {% endfor -%}
      The user {{ __minio_move_user }} cannot read that on {{ inventory_hostname }}. Copy the files from the old server to each new host, outside of
      home directories, and set their paths.
  vars:
    __minio_move_unreadable: "{{ __minio_move_readable.results | rejectattr('rc', 'eq', 0) | map(attribute='__minio_move_file') }}"
