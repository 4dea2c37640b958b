---
- name: Reconcile the manifest
  ansible.builtin.import_tasks: reconcile.yml

# Some settings are read only when a server starts, such as LDAP and notification targets. Objects that need them wait.
- name: Restart the nodes for their new settings
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: restart
    apply:
      become: true
  when: __minio_configure_waits

- name: Reconcile what has waited for the restart
  ansible.builtin.import_tasks: reconcile.yml
  when:
    - not ansible_check_mode
    - __minio_configure_waits
