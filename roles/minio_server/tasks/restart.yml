---
- name: restart | Do a rolling restart
  ansible.builtin.import_tasks: service.yml
  when: not __minio.is_frozen

- name: restart | Report that the restart is deferred
  ansible.builtin.debug:
    msg: "Pending: a new setting needs a rolling restart, which is postponed until all nodes are back online."
  run_once: true # noqa: run-once[task] one cluster for all hosts
  when: __minio.is_frozen
