---
# Imported at the end of playbooks that tolerate an unreachable host. Lists the changes that a later run must still make on that host.
- name: Show pending work for unreachable hosts
  hosts: "{{ '!all' if __minio_is_part is defined else 'minio_server:minio_lb:minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Show pending work for unreachable hosts
      ansible.builtin.debug:
        msg: "{{ __minio_pending }}"
      vars:
        __minio_pending: "{{ lookup('oracle1.minio.model').waiting }}"
      run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
      when: __minio_pending | length > 0
      tags: [always]

    # For rotate_credentials.yml, which deploys nothing while the variables stay the same. See deployed.yml of the role minio_preflight.
    - name: Record which variables are deployed
      oracle1.minio.host:
        files: [{path: /run/oracle1-minio-deployed, content: "{{ __minio_digest }}\n", mode: "0600"}]
      vars:
        __minio_digest: "{{ hostvars[__minio_host].__minio_preflight_secrets.options.digest | default('') }}"
      become: true
      delegate_to: "{{ __minio_host }}"
      loop: >-
        {{ ansible_play_hosts if __minio_deploys_all is defined and not (ansible_check_mode or ansible_limit is defined or __minio_run.down) else [] }}
      loop_control:
        loop_var: __minio_host
        label: "{{ __minio_host }}"
      run_once: true # noqa: run-once[task] mostly skipped, and one process is cheaper than one for each host
      changed_when: false
      diff: false
      when: __minio_digest not in ['', hostvars[__minio_host].__minio_member.member.deployed | default('')]
