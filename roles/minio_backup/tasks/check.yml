---
- name: check | Validate the backup settings
  ansible.builtin.assert:
    that:
      - __minio_backup_host in ansible_play_hosts_all
      - minio_backup_keep | int > 0
      - not minio_backup_offsite or (['endpoint', 'access_key', 'secret_key', 'bucket'] | difference(minio_backup_offsite.keys())) | length == 0
      - "'BEGIN CERTIFICATE' in minio_backup_recipient"
    fail_msg: >-
      Backups cannot be made, because one of these requirements is not met: minio_backup_host ('{{ minio_backup_host }}') must be a host of the play;
      minio_backup_keep ({{ minio_backup_keep }}) must be more than 0; minio_backup_offsite needs endpoint, access_key, secret_key and bucket;
      and minio_backup_recipient must be a certificate in PEM.
    quiet: true
  run_once: true

- name: check | Fail if the backup host is down
  ansible.builtin.fail:
    msg: >-
      Nothing was changed. minio_backup_host ({{ __minio_backup_host }}) is down. Bring it back, or move the backups to a node that is up
      with -e minio_backup_host={{ ansible_play_hosts | first }}.
  run_once: true
  when: __minio_backup_host in __minio_down
