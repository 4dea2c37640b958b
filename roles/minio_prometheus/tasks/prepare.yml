---
- name: prepare | Check the settings
  ansible.builtin.import_tasks: check.yml

- name: prepare | Install the upstream archives if the distribution has no packages
  ansible.builtin.include_tasks: archives.yml
  when: not __minio.monitoring.is_packaged

- name: prepare | Prepare the credentials for Prometheus and Alertmanager
  ansible.builtin.include_tasks: "{{ 'monitor' if __minio.is_monitor else 'export' }}.yml"
  when: __minio.is_monitor or not __minio.monitors

- name: prepare | Remove the account of earlier releases
  ansible.builtin.include_role:
    name: oracle1.minio.minio_cluster
    tasks_from: retire_account
    rolespec_validate: false
  vars:
    __minio_retired: {user: prometheus}
  when:
    - "'prometheus' in __minio.possible_accounts"
    # A monitor that this run leaves out still has the token of that account.
    - __minio.monitors is subset(ansible_play_hosts)
