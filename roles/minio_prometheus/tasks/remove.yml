---
- name: remove | Gather facts
  ansible.builtin.setup:
    gather_subset: ["!all", min]
  when: ansible_facts.os_family is not defined

- name: remove | Check whether this collection installed the monitoring services
  oracle1.minio.host_facts:
  register: __minio_prometheus_host

- name: remove | Skip the removal if this collection did not install node_exporter
  ansible.builtin.meta: end_role
  when: not __minio_prometheus_host.facts.programs['prometheus-node-exporter'].ours

- name: remove | Stop the services
  oracle1.minio.host:
    units: "{{ __minio_prometheus_removal.units }}"

- name: remove | Remove the packages
  ansible.builtin.package:
    name: "{{ __minio_prometheus_removal.packages }}"
    state: absent
  when: __minio.monitoring.is_packaged
  module_defaults:
    ansible.builtin.apt:
      purge: true
      autoremove: true

- name: remove | Remove the configuration, secrets, stored metrics and units
  oracle1.minio.host:
    files: "{{ __minio_prometheus_removal.files }}"
