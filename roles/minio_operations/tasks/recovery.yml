---
- name: recovery | Run the step
  ansible.builtin.import_tasks: recovery/step.yml

- name: recovery | Restart the nodes to load the manifest's settings
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: restart
    apply:
      become: true
  vars:
    __minio_server_request: {restart_all: true}
  when: __minio_recovery.standby.restart_needed

- name: recovery | Continue after the restart
  ansible.builtin.include_tasks: recovery/step.yml
  when: __minio_recovery.standby.restart_needed

- name: recovery | Check that the settings are loaded
  ansible.builtin.assert:
    that: not __minio_recovery.standby.restart_needed
    quiet: true
    fail_msg: "Nothing was copied: a setting of the manifest changes in every run. Remove `update_secret: always` from it, and run rebuild.yml again."
  run_once: true

- name: recovery | Show the result
  ansible.builtin.debug:
    msg: "{{ __minio_recovery.standby.report }}"
  run_once: true
  when: __minio_recovery_step != 'recover'
