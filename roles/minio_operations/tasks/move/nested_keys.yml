---
- name: move | nested_keys | Find the old drives
  oracle1.minio.running_servers_info:
  delegate_to: "{{ __minio_move_host }}"
  register: __minio_move_found
  no_log: true

- name: move | nested_keys | Scan the old drives
  oracle1.minio.pool_content_info:
    drives: "{{ __minio_move_scanned }}"
  delegate_to: "{{ __minio_move_host }}"
  register: __minio_move_content
  vars:
    __minio_move_scanned: "{{ __minio_move_found.servers | map(attribute='drives') | flatten | map(attribute='directory') | select | unique }}"

- name: move | nested_keys | Reject nested keys
  ansible.builtin.assert:
    that: __minio_move_content.content.nested['count'] == 0
    quiet: true
    fail_msg: >-
      Keep the old cluster: it may not have replicated keys below another object's key. Up to 200 of them:
      {{ __minio_move_content.content.nested.names | unique | join(', ') }}. See "If the comparison fails" in docs/migrate.md.
