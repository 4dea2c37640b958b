---
- name: pools | refuse_damage | Compare the objects on the drives with the S3 listing
  ansible.builtin.include_tasks: pools/list_objects.yml
  vars:
    __minio_topology_aside: false
    __minio_topology_only_drives: false

- name: pools | refuse_damage | Fail if moving would damage objects
  ansible.builtin.assert:
    that: __minio_topology_moving.problems | length == 0
    quiet: true
    fail_msg: "{{ (['Nothing was changed.'] + __minio_topology_moving.problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: pools | refuse_damage | Report unfinished uploads
  ansible.builtin.debug:
    msg: "{{ __minio_topology_moving.note }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  when: __minio_topology_moving.note | length > 0

# The next task replaces its own input while it loops over a node's pools.
- name: pools | refuse_damage | Note the superseded settings
  ansible.builtin.set_fact:
    __minio_topology_older: "{{ __minio_topology_moving.settings }}"

- name: pools | refuse_damage | Set superseded copies aside
  ansible.builtin.include_tasks: pools/list_objects.yml
  vars:
    __minio_topology_aside: true
    __minio_topology_only_drives: false
  when: __minio_topology_moving.due

- name: pools | refuse_damage | Repeat the comparison
  ansible.builtin.include_tasks: pools/list_objects.yml
  vars:
    __minio_topology_aside: false
    __minio_topology_only_drives: false
  when:
    - minio_topology_set_aside | bool
    - not ansible_check_mode

- name: pools | refuse_damage | Fail if superseded copies remain
  ansible.builtin.assert:
    that: not __minio_topology_moving.due or ansible_check_mode
    quiet: true
    fail_msg: >-
      Nothing was moved. The playbook set aside the outdated copies of objects that have a newer copy in another pool, but then found more such
      copies, so a client is still writing. Stop that client, and run the playbook again.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
