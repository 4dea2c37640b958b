---
- name: account | Create the MinIO user that Prometheus scrapes as
  oracle1.minio.apply:
    assume_empty_if_unreachable: "{{ __minio.is_new }}"
    manifest: "{{ __minio_prometheus_manifest }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] one account for all monitoring hosts
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
