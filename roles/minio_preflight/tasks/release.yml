---
- name: release | Check that the release is in the catalogue
  ansible.builtin.assert:
    that: __minio_preflight_release.release in __minio_preflight_known[__minio_preflight_release.component]
    quiet: true
    fail_msg: >-
      The collection's release catalogue has no {{ __minio_preflight_release.component }} release '{{ __minio_preflight_release.release }}'. Set
      {{ __minio_preflight_release.variable }} to one of {{ __minio_preflight_known[__minio_preflight_release.component] | join(', ') }},
      or define your own in minio_release_extra (docs/other_builds.md, "Add a release").
    success_msg: "{{ __minio_preflight_release.release }} is in the catalogue"
  loop:
    - {component: server, variable: minio_release, release: "{{ minio_release }}"}
    - {component: client, variable: minio_release_client, release: "{{ minio_release_client }}"}
  loop_control:
    loop_var: __minio_preflight_release
    label: "{{ __minio_preflight_release.component }} {{ __minio_preflight_release.release }}"
  run_once: true # noqa: run-once[task] one release for all hosts

- name: release | Print the open advisories of {{ __minio_release }}
  ansible.builtin.debug:
    msg: "{{ __minio_preflight_advisories.lines + [__minio_preflight_advice] }}"
  run_once: true # noqa: run-once[task] one release for all hosts
  when: __minio_preflight_advisories.open | length > 0

- name: release | Print the open data integrity faults of {{ __minio_release }}
  ansible.builtin.debug:
    msg: "{{ __minio_preflight_faults.lines + [__minio_preflight_advice] }}"
  run_once: true # noqa: run-once[task] one release for all hosts
  when: __minio_preflight_faults.open | length > 0
