---
# Up to 1.5.0, the accounts for monitoring and backups had the same name in every cluster. One with another secret key belongs to a linked site.
- name: retire_account | Remove the account that has no cluster in its name
  delegate_to: localhost
  run_once: true # noqa: run-once[task] one account for all hosts
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  block:
    - name: retire_account | Look for the account with this cluster's secret key
      oracle1.minio.apply:
        assume_empty_if_unreachable: true
        manifest:
          users:
            - name: "{{ __minio_retired.user }}"
              secret_key: "{{ lookup('oracle1.minio.secret', 'user:' ~ __minio_retired.user) }}"
      register: __minio_retired_account
      check_mode: true
      diff: false
      changed_when: false

    - name: retire_account | Remove the account
      oracle1.minio.apply:
        manifest:
          users: [{name: "{{ __minio_retired.user }}", state: absent}]
          policies: "{{ [{'name': __minio_retired.policy, 'state': 'absent'}] if __minio_retired.policy is defined else [] }}"
      when: __minio_retired_account.counts.unchanged | default(0) > 0
