---
- name: Check this host's certificate
  oracle1.minio.endpoint_info:
    url: "{{ __minio.report.probe_url }}"
    ca_path: "{{ __minio.ca_file if __minio.report.probe_url is match('https') else omit }}"
  register: __minio_report_probe
  # An unreachable host is listed in the report and must not stop the run.
  ignore_unreachable: true

- name: Read the cluster information
  oracle1.minio.cluster_info:
    gather: [cluster, replication]
  register: __minio_report_info
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Compare the cluster with its manifest
  oracle1.minio.apply:
    derive_secrets: true
    manifest: "{{ __minio_report_parts | oracle1.minio.manifest }}"
    manifest_file: "{{ __minio_report_manifest_file or omit }}"
  check_mode: true
  diff: false
  register: __minio_report_drift
  changed_when: false
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when: minio_report_drift | bool

- name: Write the report
  ansible.builtin.import_tasks: write.yml
