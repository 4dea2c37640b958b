---
# Finds the remaining phases of a CA rotation from the files on the hosts, so that the next run completes an interrupted one.
- name: rotation | Require the private CA and every host
  ansible.builtin.assert:
    that: __minio_tls_problems | select | length == 0
    fail_msg: "Nothing was changed. {{ __minio_tls_problems | select | join('; ') }}"
    success_msg: The CA can be rotated
    quiet: true
  vars:
    __minio_tls_missing: "{{ __minio.hosts | difference(ansible_play_hosts) | join(', ') }}"
    __minio_tls_problems:
      - "{{ 'minio_tls_source is ' ~ minio_tls_source ~ ' and must be private_ca: with files, put both CAs into minio_tls_ca_file yourself'
        if minio_tls_source != 'private_ca' else '' }}"
      - "{{ __minio_tls_missing ~ ' missing: every host must take part' if __minio_tls_missing else '' }}"
      - "{{ 'minio_tls_rotation_until is ' ~ minio_tls_rotation_until ~ '; use one of trusted, dropped'
        if minio_tls_rotation_until not in ['trusted', 'dropped'] else '' }}"
  run_once: true # noqa: run-once[task] one CA for all hosts

- name: rotation | Check the installed certificates
  oracle1.minio.host_facts:
    certs_dir: "{{ minio_tls_dir }}"
    peers: "{{ __minio.system.query.peers }}"
    targets: "{{ __minio.system.query.targets }}"
  register: __minio_host_state
  become: true

- name: rotation | Record which phases are still to do
  ansible.builtin.set_fact:
    __minio_tls_due: "{{ __minio_tls_ca.due }}"

- name: rotation | Show the progress
  ansible.builtin.debug:
    msg: >-
      {{ 'Every host is at generation ' ~ minio_tls_ca_generation ~ ' of the CA. A generation is one version of the CA. '
      ~ 'To rotate the CA, raise minio_tls_ca_generation in the inventory.'
      if not __minio_tls_due.values() | select else 'Rotating to generation ' ~ minio_tls_ca_generation ~ ' of the CA' }}
  run_once: true # noqa: run-once[task] one CA for all hosts
