---
- name: verify | Check this host's health and certificate
  oracle1.minio.endpoint_info:
    url: "{{ __minio_report_probe_url }}"
    ca_path: "{{ __minio_ca_file if __minio_report_probe_url is match('https') else omit }}"
    unit: "{{ 'minio.service' if __minio_is_server else 'nginx.service' }}"
    peers: "{{ __minio_nodes if __minio_is_server and __minio_nodes | length > 1 else [] }}"
    timed: "{{ __minio_timed if __minio_is_server else omit }}"
    drives: "{{ minio_server_drives | default([]) | map(attribute='path') | list if __minio_is_server else [] }}"
    vip: "{{ minio_lb_address if __minio_is_balancer else '' }}"
    services: "{{ __minio_report_units }}"
    acme: "{{ __minio_report_acme or omit }}"
  register: __minio_verify_probe
  # Continue if a host is unreachable. The table of results at the end lists it.
  ignore_unreachable: true
  any_errors_fatal: false
  when:
    - not ansible_check_mode
    - inventory_hostname in __minio_report_probed

- name: verify | Wait for pending repairs
  ansible.builtin.import_tasks: redundancy.yml
  vars:
    # Seconds to wait for pending repairs. 0 while a node is down, because repairs cannot finish without it.
    __minio_report_repair_timeout: "{{ minio_verify_repair_timeout if __minio_report_all_serve else 0 }}"
    __minio_report_drives: "{{ minio_server_drives | default([]) | map(attribute='path') | list }}"
    __minio_report_account: "{{ __minio_administrator }}"
  when: not ansible_check_mode

# Each monitor queries its own Prometheus, which may listen only on loopback.
- name: verify | Check the scrape targets of Prometheus
  oracle1.minio.endpoint_info:
    url: >-
      {{ hostvars[inventory_hostname] | oracle1.minio.grafana_prometheus_url(minio_tls_source, minio_prometheus_listen_address | default(''),
      minio_prometheus_port, minio_prometheus_external_url | default('')) }}
    ca_path: "{{ __minio_ca_file if __minio_tls else omit }}"
    prometheus:
      user: "{{ minio_prometheus_web_user }}"
      password: "{{ minio_prometheus_web_password }}"
      hosts: "{{ ansible_play_hosts_all | select('in', __minio_hosts) | list }}"
      # Two scrapes of the slowest job. While a node is down, the verification fails anyway.
      wait_timeout: "{{ 150 if __minio_report_all_serve else 0 }}"
  register: __minio_verify_targets
  ignore_unreachable: true
  any_errors_fatal: false
  when:
    - not ansible_check_mode
    - __minio_is_monitor

- name: verify | Check the cluster, and write and read an object through the load balancer
  oracle1.minio.verify:
    bucket: oracle1-verify
    nodes: "{{ __minio_nodes }}"
    drives: "{{ __minio_topology.drives }}"
    # MinIO reports the largest quorum of all pools.
    write_quorum: "{{ __minio_topology.pools | map(attribute='write_quorum') | max }}"
    release: "{{ __minio_release }}"
    certificate_days: "{{ minio_verify_certificate_days }}"
    parity: "{{ __minio_topology.parity if __minio_topology.drives > 1 else omit }}"
    drained: "{{ hostvars[(__minio_balancers + __minio_nodes)[0]].minio_lb_drained | default([]) }}"
    probes: "{{ dict(__minio_report_probed | zip(__minio_report_probed | map('extract', hostvars)
      | map(attribute='__minio_verify_probe', default={}))) }}"
    monitors: "{{ dict(__minio_report_monitors | zip(__minio_report_monitors | map('extract', hostvars)
      | map(attribute='__minio_verify_targets', default={}))) }}"
    warn_only: "{{ __minio_report_warn_only }}"
    redundancy: "{{ __minio_report_repairs }}"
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
