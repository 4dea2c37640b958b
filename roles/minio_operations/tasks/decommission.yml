---
- name: decommission | Read the cluster state
  ansible.builtin.import_tasks: pools/state.yml

- name: decommission | Require servers that move objects safely
  ansible.builtin.include_tasks: pools/require_patches.yml
  when: not __minio_topology_stopping

- name: decommission | Check that the other pools have enough free space
  ansible.builtin.assert:
    that: __minio_topology_room.problems | length == 0 or (__minio_topology_stopping and __minio_topology_room.state != '')
    quiet: true
    success_msg: "{{ __minio_topology_room.note }}"
    fail_msg: "{{ (['Nothing was changed.'] + __minio_topology_room.problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: decommission | Show the pool's hosts and drives, and how much data will move
  ansible.builtin.debug:
    msg: "{{ __minio_topology_room.note }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: decommission | Start or cancel the decommission
  ansible.builtin.include_tasks: pools/move_objects.yml
  vars:
    __minio_topology_again: false

- name: decommission | Move objects that were written during the decommission
  ansible.builtin.include_tasks: pools/move_rest.yml
  when:
    - not __minio_topology_stopping
    - not ansible_check_mode
    - __minio_topology_remains.left

- name: decommission | Check that no upload still needs the pool
  ansible.builtin.assert:
    that: __minio_topology_remains.uploads == 0
    quiet: true
    fail_msg: >-
      All objects have left pool {{ minio_topology_pool }}, but {{ __minio_topology_remains.uploads }} multipart uploads are still open there, and would fail
      without it. Run decommission.yml again when they have finished. MinIO removes abandoned uploads after about a day.
      To give them up now, add -e minio_topology_writes_stopped=true
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  when: not (__minio_topology_stopping or minio_topology_writes_stopped | bool or ansible_check_mode)
