---
- name: require | Fail if backups are turned off
  ansible.builtin.fail:
    msg: Nothing was changed. minio_backup_schedule is empty, which turns backups off. Remove that variable, or set it to a time such as "*-*-* 02:30:00".
  run_once: true
  when: __minio_backup_is_off

- name: require | Fail if the backup host is not in the play
  ansible.builtin.fail:
    msg: Nothing was changed. minio_backup_host ('{{ __minio_backup_host }}') must be a host of the play. Name a node, and do not exclude it with --limit.
  run_once: true
  when: __minio_backup_host not in ansible_play_hosts_all

- name: require | Fail if the backup host is down
  ansible.builtin.fail:
    msg: >-
      Nothing was changed. minio_backup_host ({{ __minio_backup_host }}) is down. Bring it back, or move the backups to a node that is up
      with -e minio_backup_host={{ ansible_play_hosts | first }}.
  run_once: true
  when: __minio_backup_host in __minio.down
