---
- name: Make the checks that this run has not made
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: start
    public: false
    rolespec_validate: false
  vars:
    __minio_role: minio_configure
  tags: [always]

- name: Check the key versions
  ansible.builtin.import_tasks: generations.yml

- name: Check the replication targets
  ansible.builtin.import_tasks: claim.yml

- name: Reconcile the manifest
  ansible.builtin.import_tasks: reconcile.yml

- name: End if there is no plan to write, and no setting needs a restart
  ansible.builtin.meta: end_role
  when: not minio_configure_plan and not __minio_configure_restart

- name: Write the plan as Markdown
  ansible.builtin.copy:
    content: "{{ __minio.report.plan }}"
    dest: "{{ minio_configure_plan | expanduser | realpath }}"
    mode: "0644"
  check_mode: false
  changed_when: false
  diff: false
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when: minio_configure_plan is truthy

- name: End if no setting needs a restart
  ansible.builtin.meta: end_role
  when: not __minio_configure_restart

# MinIO reads some settings only at startup, such as LDAP and notification targets. Objects that depend on them are applied after the restart.
- name: Restart the nodes to load the new settings
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: restart
    apply:
      become: true
  vars:
    __minio_server_request: {restart_all: true}

- name: Apply the objects that needed the restart
  # A skipped import would overwrite the registered result, which later roles read.
  ansible.builtin.include_tasks: reconcile.yml
  when: not ansible_check_mode
