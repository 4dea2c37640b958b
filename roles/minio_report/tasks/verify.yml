---
- name: verify | Check this host's health and certificate
  oracle1.minio.endpoint_info:
    url: "{{ __minio_report_probe_url }}"
    ca_path: "{{ __minio_ca_file if __minio_report_probe_url is match('https') else omit }}"
    unit: "{{ 'minio.service' if __minio_is_server else 'nginx.service' }}"
    peers: "{{ __minio_nodes if __minio_is_server and __minio_nodes | length > 1 else [] }}"
    vip: "{{ minio_lb_address if __minio_is_balancer else '' }}"
  register: __minio_verify_probe
  # Continue if a host is unreachable. The table of results at the end lists it.
  ignore_unreachable: true
  any_errors_fatal: false
  when: not ansible_check_mode

- name: verify | Wait for pending repairs
  ansible.builtin.import_tasks: redundancy.yml
  vars:
    # Seconds to wait for pending repairs. 0 while a node is down, because repairs cannot finish without it.
    __minio_report_repair_timeout: "{{ minio_verify_repair_timeout if __minio_report_all_serve else 0 }}"
    __minio_report_drives: "{{ minio_server_drives | default([]) | map(attribute='path') | list }}"
    __minio_report_account: "{{ __minio_administrator }}"
  when: not ansible_check_mode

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
    probes: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars)
      | map(attribute='__minio_verify_probe', default={}))) }}"
    redundancy: "{{ dict(__minio_report_nodes | zip(__minio_report_nodes | map('extract', hostvars)
      | map(attribute='__minio_report_redundancy', default={}))) }}"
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
    msg: "{{ __minio_verify_result.table | default(['Verification is skipped in check mode, because the cluster may not exist yet.']) }}"
  run_once: true

- name: verify | Fail if any check failed
  ansible.builtin.fail:
    msg: "{{ __minio_verify_result.msg }}"
  run_once: true
  when: __minio_verify_result.checks | default([]) | rejectattr('ok') | length > 0
