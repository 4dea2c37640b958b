---
- name: run | Make the backup of the cluster, where one is scheduled
  # The unit of the timer, so that what a person starts is what the schedule does; the module waits for its end.
  ansible.builtin.systemd_service:
    name: "{{ __minio_backup_unit }}.service"
    state: started
  register: __minio_backup_made
  failed_when:
    - __minio_backup_made is failed
    - __minio_backup_made.msg is not search('Could not find the requested service')
  when: inventory_hostname == __minio_backup_host
