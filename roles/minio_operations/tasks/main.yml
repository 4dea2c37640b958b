---
- name: Show the status
  ansible.builtin.import_role:
    name: oracle1.minio.minio_report
    tasks_from: status
    # Skip Ansible's argument validation task to save time: status.yml of the role takes no arguments.
    rolespec_validate: false
