---
# Imported by site.yml and by every playbook that changes the cluster's hosts: the services that need a working cluster.
- name: Install monitoring
  ansible.builtin.import_playbook: monitoring.yml

# After monitoring.yml, which creates the directory for the backups' metrics.
- name: Keep the backups scheduled
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Apply the schedule, if backup.yml has ever run or there is a backup site
      ansible.builtin.import_role:
        name: oracle1.minio.minio_backup
        tasks_from: resume
        # Skip Ansible's argument validation task. It has the tag `always`, so it would run even when this play is not selected.
        rolespec_validate: false
      tags: [backup]

- name: Put OS updates into effect
  ansible.builtin.import_playbook: _refresh.yml
