---
# Of a host that only monitors, it matters only whether it is up: the first that is gets the queries.
- name: status | Check this host's certificate, services and pending repairs
  oracle1.minio.endpoint_info:
    url: "{{ __minio.report.probe_url }}"
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    services: "{{ __minio.report.units }}"
    repairs: "{{ __minio.is_server }}"
    acme: "{{ __minio.report.acme or omit }}"
  register: __minio_report_probe
  become: true
  # The screen names an unreachable host.
  ignore_unreachable: true
  any_errors_fatal: false

- name: status | Read the state of the cluster
  oracle1.minio.status:
    retries: 1
    cluster: "{{ minio_cluster_name }}"
    nodes: "{{ __minio.nodes }}"
    probes: "{{ __minio.report.status_probes }}"
    prometheus_url: "{{ __minio.report.prometheus_url }}"
    prometheus_user: "{{ minio_prometheus_web_user }}"
    prometheus_password: "{{ minio_prometheus_web_password }}"
  register: __minio_status
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: status | Show the status
  ansible.builtin.debug:
    msg: "{{ __minio_status.lines }}"
  run_once: true

- name: status | Fail if objects have reduced redundancy
  ansible.builtin.fail:
    msg: "{{ __minio_status.failure }}"
  run_once: true
  when: __minio_status.failure | length > 0
