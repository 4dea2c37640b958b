---
- name: accounts | Rotate service accounts from the controller
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  block:
    - name: accounts | Read the service accounts
      oracle1.minio.manifest_info:
        kinds: [service_accounts]
      register: __minio_accounts_listed

    - name: accounts | Validate minio_accounts
      ansible.builtin.assert:
        that: >-
          __minio_accounts_pair.access_key != __minio_accounts_pair.successor
          and [__minio_accounts_pair.access_key, __minio_accounts_pair.successor] | intersect(__minio_accounts_names) | length > 0
          and (not minio_accounts_retire | bool or __minio_accounts_pair.successor in __minio_accounts_names)
        fail_msg: >-
          minio_accounts: the service account {{ __minio_accounts_pair.access_key }} cannot {{ 'be removed' if minio_accounts_retire | bool
          else 'be replaced by ' ~ __minio_accounts_pair.successor }}. In each entry, access_key (the old account) and successor (the new account)
          must differ, and one of the two accounts must exist in the cluster.
          Create the successor in a run without minio_accounts_retire before you remove the old account.
        quiet: true
      loop: "{{ minio_accounts }}"
      loop_control:
        loop_var: __minio_accounts_pair
        label: "{{ __minio_accounts_pair.access_key }}"
      vars:
        __minio_accounts_names: "{{ __minio_accounts_listed.manifest.service_accounts | map(attribute='access_key') }}"

    - name: accounts | Create the successor accounts with the same permissions
      oracle1.minio.apply:
        derive_secrets: true
        manifest:
          service_accounts: "{{ [__minio_accounts_old | first | combine(__minio_accounts_new)] if __minio_accounts_old else [] }}"
      loop: "{{ [] if minio_accounts_retire | bool else minio_accounts }}"
      loop_control:
        loop_var: __minio_accounts_pair
        label: "{{ __minio_accounts_pair.access_key }} -> {{ __minio_accounts_pair.successor }}"
      vars:
        __minio_accounts_new:
          access_key: "{{ __minio_accounts_pair.successor }}"
        __minio_accounts_old: "{{ __minio_accounts_listed.manifest.service_accounts | selectattr('access_key', 'eq', __minio_accounts_pair.access_key) }}"

    - name: accounts | Remove the replaced accounts
      oracle1.minio.service_account:
        account_access_key: "{{ __minio_accounts_pair.access_key }}"
        state: absent
      loop: "{{ minio_accounts if minio_accounts_retire | bool else [] }}"
      loop_control:
        loop_var: __minio_accounts_pair
        label: "{{ __minio_accounts_pair.access_key }}"
