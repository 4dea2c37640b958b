---
- name: release | Check that the release is in the catalogue
  ansible.builtin.assert:
    that: __minio_preflight_release.release in __minio.release.names(__minio_preflight_release.component)
    quiet: true
    fail_msg: >-
      The collection's release catalogue has no {{ __minio_preflight_release.component }} release '{{ __minio_preflight_release.release }}'. Set
      {{ __minio_preflight_release.variable }} to one of {{ __minio.release.names(__minio_preflight_release.component) | join(', ') }},
      or define your own in minio_release_extra (docs/other_builds.md, "Add a release").
    success_msg: "{{ __minio_preflight_release.release }} is in the catalogue"
  loop:
    - {component: server, variable: minio_release, release: "{{ minio_release }}"}
    - {component: client, variable: minio_release_client, release: "{{ minio_release_client }}"}
  loop_control:
    loop_var: __minio_preflight_release
    label: "{{ __minio_preflight_release.component }} {{ __minio_preflight_release.release }}"
  run_once: true # noqa: run-once[task] one release for all hosts

# Ansible's main process renders this name, so later workers inherit the hashes of the patches.
- name: release | Print the open advisories of {{ __minio.release.name }}
  ansible.builtin.debug:
    msg: "{{ __minio.preflight.advisories.lines + [__minio_preflight_advice] }}"
  run_once: true # noqa: run-once[task] one release for all hosts
  when: __minio.preflight.advisories.open | length > 0

- name: release | Print the open data integrity faults of {{ __minio.release.name }}
  ansible.builtin.debug:
    msg: "{{ __minio.preflight.faults.lines + [__minio_preflight_advice] }}"
  run_once: true # noqa: run-once[task] one release for all hosts
  when: __minio.preflight.faults.open | length > 0
