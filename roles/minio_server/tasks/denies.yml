---
- name: denies | Read the bucket policies of a server that ignores their Deny
  oracle1.minio.bucket_policy_info:
    drives: "{{ __minio.server.paths }}"
    hosts: "{{ ['127.0.0.1', minio_server_listen_address | regex_replace('[][]', ''), inventory_hostname] | select | list }}"
    access_key: "{{ __minio_administrator.access_key | default(omit) }}"
    secret_key: "{{ __minio_administrator.secret_key | default(omit) }}"
  register: __minio_server_policies
  when: __minio_preflight_host.facts.running_release | default('') != __minio.release.name

- name: denies | Reject a Deny that would lock users out
  ansible.builtin.assert:
    that: __minio_server_lockouts | length == 0
    quiet: true
    fail_msg: "{{ (['No server was replaced. ' ~ __minio_lockout_advice] + __minio_server_lockouts) | join('\n- ') }}"
  any_errors_fatal: true
  run_once: true # noqa: run-once[task] one answer for all nodes
  vars:
    __minio_server_answers: "{{ ansible_play_hosts | map('extract', hostvars) | map(attribute='__minio_server_policies', default={}) | select | list }}"
    __minio_server_errors: "{{ __minio_server_answers | map(attribute='error', default='') | select | unique }}"
    __minio_server_denied: "{{ __minio_server_answers | map(attribute='policies', default={}) | combine }}"
    __minio_server_lockouts: >-
      {{ __minio_server_denied | oracle1.minio.lockouts(__minio.tls)
      + __minio_server_errors | map('regex_replace', '^', 'the policies are unknown: ') | list }}
