---
- name: verify | Check this host's health and certificate
  oracle1.minio.endpoint_info:
    url: "{{ __minio.report.probe_url }}"
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    unit: "{{ 'minio.service' if __minio.is_server else 'nginx.service' }}"
    peers: "{{ __minio.nodes if __minio.is_server and __minio.nodes | length > 1 else [] }}"
    timed: "{{ __minio.timed if __minio.is_server else omit }}"
    drives: "{{ minio_server_drives | default([]) | map(attribute='path') | list if __minio.is_server else [] }}"
    vip: "{{ minio_lb_address if __minio.is_balancer else '' }}"
    services: "{{ __minio.report.units }}"
    acme: "{{ __minio.report.acme or omit }}"
  register: __minio_verify_probe
  # Continue if a host is unreachable. The table of results at the end lists it.
  ignore_unreachable: true
  any_errors_fatal: false
  when:
    - not ansible_check_mode
    - inventory_hostname in __minio.report.probed

- name: verify | Wait for pending repairs
  ansible.builtin.import_tasks: redundancy.yml
  vars:
    # Seconds to wait for pending repairs. 0 while a node is down, because repairs cannot finish without it.
    __minio_report_repair_timeout: "{{ minio_verify_repair_timeout if __minio.report.all_serve else 0 }}"
    __minio_report_drives: "{{ minio_server_drives | default([]) | map(attribute='path') | list }}"
    __minio_report_account: "{{ __minio_administrator }}"
  when: not ansible_check_mode

# Each monitor queries its own Prometheus, which may listen only on loopback.
- name: verify | Check the scrape targets of Prometheus
  oracle1.minio.endpoint_info:
    url: "{{ __minio.monitoring.local_url() }}"
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    prometheus:
      user: "{{ minio_prometheus_web_user }}"
      password: "{{ minio_prometheus_web_password }}"
      hosts: "{{ ansible_play_hosts_all | select('in', __minio.hosts) | list }}"
      # Two scrapes of the slowest job. While a node is down, the verification fails anyway.
      wait_timeout: "{{ 150 if __minio.report.all_serve else 0 }}"
  register: __minio_verify_targets
  ignore_unreachable: true
  any_errors_fatal: false
  when:
    - not ansible_check_mode
    - __minio.is_monitor

- name: verify | Check the cluster, and write and read an object through the load balancer
  oracle1.minio.verify:
    bucket: oracle1-verify
    nodes: "{{ __minio.nodes }}"
    drives: "{{ __minio.topology.drives }}"
    # MinIO reports the largest quorum of all pools.
    write_quorum: "{{ __minio.topology.pools | map(attribute='write_quorum') | max }}"
    release: "{{ __minio.release.name }}"
    certificate_days: "{{ minio_verify_certificate_days }}"
    parity: "{{ __minio.topology.parity if __minio.topology.drives > 1 else omit }}"
    drained: "{{ __minio.drained }}"
    probes: "{{ __minio.report.verify_probes }}"
    monitors: "{{ __minio.report.scrape_targets }}"
    warn_only: "{{ __minio.report.warn_only }}"
    redundancy: "{{ __minio.report.repairs }}"
    report: "{{ minio_verify_report | expanduser | realpath if minio_verify_report else omit }}"
  register: __minio_verify_result
  # Do not fail on a failed check yet: the result table is printed first, and the last task fails.
  failed_when: __minio_verify_result.table is not defined
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when: not ansible_check_mode

- name: verify | Show the result
  ansible.builtin.debug:
    # The next task has the failed checks.
    msg: >-
      {{ __minio_verify_result.table | default(['Verification is skipped in check mode, because the cluster may not exist yet.']) | reject('match', 'FAILED') }}
  run_once: true

- name: verify | Fail if any check failed
  ansible.builtin.fail:
    msg: "{{ __minio_verify_result.msg }}"
  run_once: true
  when: __minio_verify_result.checks | default([]) | rejectattr('ok') | length > 0
