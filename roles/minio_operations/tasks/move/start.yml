---
# Once the new cluster serves, clients may have written to it. From then on a failure resumes them, and rolls nothing back.
- name: move | start | Start and configure the new cluster
  block:
    - name: move | start | Start the new cluster
      ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: service

    - name: move | start | Note that the new cluster has served
      ansible.builtin.set_fact:
        __minio_move_started: true

    - name: move | start | Create the accounts of applications
      ansible.builtin.include_role:
        name: oracle1.minio.minio_configure
  rescue:
    - name: move | start | Check whether the new cluster serves
      oracle1.minio.cluster_info:
        gather: [buckets]
      module_defaults:
        group/oracle1.minio.minio: "{{ __minio_api }}"
      register: __minio_move_rescued
      # Either result is handled below.
      ignore_errors: true
      delegate_to: localhost
      run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
      vars:
        ansible_become: false
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: move | start | Return to the old cluster
      ansible.builtin.include_tasks: move/roll_back.yml
      when:
        - __minio_move_started is undefined
        - __minio_move_rescued is failed
        - not ansible_check_mode

- name: move | start | Run the resume step of minio_move_tasks
  ansible.builtin.include_tasks: "{{ __minio_move_tasks }}"
  vars:
    minio_move_step: resume
  when:
    - minio_move_tasks | length > 0
    - inventory_hostname == ansible_play_hosts[0]

- name: move | start | Report a failure after the start
  ansible.builtin.fail:
    msg: >-
      RESUMED. Clients use the new cluster, which has all data, but a step failed for the reason above. Remove the cause, and run site.yml.
      Do not start the old servers.
  when: __minio_move_rescued is defined
