---
# A service is reloaded if its files changed after it last loaded them, even in an earlier run. This catches a reload that an interrupted run missed.
- name: service | Install packages, files and units, and check which services need a reload
  oracle1.minio.host:
    packages: "{{ __minio_prometheus_plan.packages }}"
    owner: root
    group: root
    files: "{{ __minio_prometheus_host_files + (__minio_prometheus_monitor_files | flatten if __minio_is_monitor else []) }}"
    units: "{{ __minio_prometheus_plan.units }}"
  module_defaults:
    ansible.builtin.apt:
      install_recommends: false
      policy_rc_d: 101
  register: __minio_prometheus_kept
  notify: minio_prometheus services

- name: service | Reload or restart the services now if necessary
  ansible.builtin.meta: flush_handlers
