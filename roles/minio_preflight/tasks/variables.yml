---
# Everything here runs on the controller; no host has been touched yet.
- name: variables | Collect what its facts are compared with
  ansible.builtin.set_fact:
    __minio_preflight_inputs:
      host: "{{ inventory_hostname }}"
      cluster_name: "{{ minio_cluster_name }}"
      tls_source: "{{ minio_tls_source }}"
      drives: "{{ minio_server_drives | default([], true) }}"
      manage_hosts_file: "{{ __minio_names_are_written }}"

- name: variables | Collect what each host is told
  ansible.builtin.set_fact:
    __minio_preflight_secrets:
      host: "{{ inventory_hostname }}"
      options: "{{ lookup('oracle1.minio.preflight_options') }}"
      certificate: "{{ lookup('oracle1.minio.certificate_files') }}"
  no_log: true

- name: variables | Check the variables
  # Once: what a variable refers to is evaluated again wherever it is used.
  ansible.builtin.set_fact:
    __minio_preflight_problems: "{{ __minio_preflight_found }}"
  run_once: true # noqa: run-once[task] judged over all hosts at once

- name: variables | Refuse variables that cannot work
  ansible.builtin.assert:
    that: __minio_preflight_problems | length == 0
    quiet: true
    success_msg: The variables of all hosts are sound.
    fail_msg: "{{ (['Nothing was touched. Correct these variables:'] + __minio_preflight_problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] judged over all hosts at once
