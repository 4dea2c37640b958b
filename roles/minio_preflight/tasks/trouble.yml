---
- name: trouble | Query the hosts again after waiting for another run's lock
  ansible.builtin.include_tasks: survey.yml
  when: __minio.preflight.has_waited

- name: trouble | Fail if a required host is unreachable or cannot be removed safely
  ansible.builtin.fail:
    msg: "{{ (['Nothing was changed.'] + __minio_preflight_members.problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] one cluster for all hosts
  when: __minio_preflight_members.problems | length > 0

- name: trouble | Continue without the hosts that are down
  # This ping fails on purpose: Ansible then excludes the unreachable host from later plays, and exits with status 4.
  ansible.builtin.ping:
  any_errors_fatal: false
  when:
    - inventory_hostname in __minio_preflight_members.down
    - __minio.preflight.needs != 'api'
