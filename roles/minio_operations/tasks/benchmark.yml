---
- name: benchmark | Check that the cluster may be loaded
  oracle1.minio.benchmark:
    usable: "{{ __minio.topology.usable }}"
    confirmed: "{{ minio_benchmark_confirm | bool }}"
  check_mode: true
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: benchmark | Time the responses of the other nodes
  oracle1.minio.endpoint_info:
    url: "{{ __minio.timed.urls[inventory_hostname] }}/minio/health/live"
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    timed: "{{ __minio.timed }}"
  register: __minio_benchmark_probe
  become: true

- name: benchmark | Measure the drives
  oracle1.minio.drive_speed:
    paths: "{{ minio_server_drives | map(attribute='path') }}"
  register: __minio_benchmark_drives
  become: true

- name: benchmark | Measure the network and S3, for half a minute
  oracle1.minio.benchmark:
    drives: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['__minio_benchmark_drives', 'drives']))) }}"
    probes: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, '__minio_benchmark_probe'))) }}"
    usable: "{{ __minio.topology.usable }}"
    confirmed: "{{ minio_benchmark_confirm | bool }}"
  register: __minio_benchmark
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: benchmark | Show the results
  ansible.builtin.debug:
    msg: "{{ __minio_benchmark.benchmark.table | join('\n') }}"
  run_once: true
