---
# These tasks run on the controller, before any host is contacted. Only growth.yml reads from the nodes, and the run then fails.
- name: variables | Collect each host's inputs for the host checks
  ansible.builtin.set_fact:
    __minio_preflight_inputs: "{{ __minio.preflight.inputs }}"

- name: variables | Collect each host's variables
  ansible.builtin.set_fact:
    __minio_preflight_secrets:
      host: "{{ inventory_hostname }}"
      options: "{{ lookup('oracle1.minio.preflight_options') }}"
      certificate: "{{ lookup('oracle1.minio.certificate_files') }}"
  no_log: true

- name: variables | Check the variables
  # Store the result with set_fact, so that the variable checks run only once. Ansible would evaluate an ordinary variable again at each use.
  # Do not join the lists with `+`: its type error would hide a missing file or an undefined variable.
  ansible.builtin.set_fact:
    __minio_preflight_problems: >-
      {{ [__minio_duplicates.problems, __minio.preflight.variables.problems, __minio_preflight_manifest | oracle1.minio.manifest_problems] | flatten }}
  run_once: true # noqa: run-once[task] checks all hosts at once

- name: variables | Find the exact fix for drives that were added without a pool
  ansible.builtin.include_tasks: growth.yml
  when:
    - __minio_preflight_problems | length > 0
    - __minio.preflight.variables.may_grow
    - __minio_preflight_problems == __minio.preflight.variables.problems

- name: variables | Fail if a variable is invalid
  ansible.builtin.assert:
    that: __minio_preflight_problems | length == 0
    quiet: true
    success_msg: The variables of all hosts are valid.
    fail_msg: "{{ (['Nothing was changed. Correct these variables:'] + __minio_preflight_problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] checks all hosts at once
