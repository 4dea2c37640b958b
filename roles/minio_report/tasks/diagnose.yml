---
- name: diagnose | Read logs, drives and configuration
  oracle1.minio.diagnosis_info:
    hours: "{{ minio_diagnose_hours }}"
    slow_seconds: 5
    access_log: "{{ minio_lb_access_log | default('/var/log/nginx/minio_access.log') }}"
  register: __minio_diagnose_seen
  # An unreachable host is recorded in the archive and must not stop the run.
  ignore_unreachable: true

- name: diagnose | Read the cluster information
  oracle1.minio.cluster_info:
    retries: 1
  register: __minio_diagnose_info
  # If the cluster does not respond, the module returns only msg. Continue without the cluster information.
  failed_when:
    - __minio_diagnose_info.info is not defined
    - __minio_diagnose_info.msg is not defined
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: diagnose | Create the archive
  oracle1.minio.diagnosis_archive:
    path: "{{ minio_diagnose_path | expanduser | realpath }}"
    hosts: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, '__minio_diagnose_seen'))) }}"
    info: "{{ __minio_diagnose_info.info | default({}) }}"
  register: __minio_diagnose_result
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: diagnose | Store the archive on the hosts
  ansible.builtin.include_tasks: keep.yml
  vars:
    __minio_report_file: "{{ minio_diagnose_path | expanduser | realpath }}"
    __minio_report_seen: "{{ __minio_diagnose_seen }}"
  when: __minio_report_kept

- name: diagnose | Show the summary
  ansible.builtin.debug:
    msg: >-
      {{ __minio_diagnose_result.summary
      + ['the archive is in ' ~ (minio_report_keep_dir ~ ' on each reachable host' if __minio_report_kept else minio_diagnose_path)] }}
  run_once: true

- name: diagnose | Fail to pass on the failure of the previous step
  ansible.builtin.fail:
    msg: This diagnosis ran because an earlier step failed. See the output of that step and the summary above.
  run_once: true
  when: minio_diagnose_fail | bool or awx_workflow_job_id is defined
