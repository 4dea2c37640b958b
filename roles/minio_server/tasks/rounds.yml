---
- name: rounds | Install the Python library for restarts, once in a run
  ansible.builtin.include_tasks: library.yml
  when:
    - __minio_server_library is not defined
    - not __minio.restart.plan.rounds

- name: rounds | Start or restart nodes
  ansible.builtin.include_tasks: round.yml
  loop: "{{ __minio.restart.plan.rounds }}"
  loop_control:
    loop_var: __minio_server_round
    label: "{{ __minio_server_round.nodes | join(', ') }}"
