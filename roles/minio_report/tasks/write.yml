---
- name: write | Write the report
  oracle1.minio.report:
    path: "{{ minio_report_path | expanduser | realpath }}"
    title: MinIO cluster {{ minio_cluster_name }}
    prometheus_url: "{{ __minio.report.prometheus_url }}"
    prometheus_user: "{{ minio_prometheus_web_user }}"
    prometheus_password: "{{ minio_prometheus_web_password }}"
    prometheus_ca: "{{ __minio_ca or omit }}"
    proxy_command: "{{ minio_api_proxy_command }}"
    cluster: "{{ minio_cluster_name }}"
    hours: "{{ minio_report_hours }}"
    info: "{{ __minio_report_info.info }}"
    balancers: "{{ __minio.balancers }}"
    probes: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, '__minio_report_probe'))) }}"
    advisories: >-
      {{ (__minio.release.entries
      | oracle1.minio.advisories('server', __minio.release.name, __minio.release.known.advisories, minio_preflight_accept_advisories | default([]))).open }}
    drift: "{{ __minio_report_drift.results | default(omit) }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: write | Store the report on the hosts
  ansible.builtin.include_tasks: keep.yml
  vars:
    __minio_report_file: "{{ minio_report_path | expanduser | realpath }}"
    __minio_report_seen: "{{ __minio_report_probe }}"
  when: __minio_report_kept

- name: write | Show the report's path
  ansible.builtin.debug:
    msg: "The report is in {{ minio_report_keep_dir ~ ' on each reachable host' if __minio_report_kept else minio_report_path }}"
  run_once: true
