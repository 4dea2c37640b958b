---
- name: schedule | Validate the backup settings
  ansible.builtin.assert:
    that:
      - minio_backup_keep | int > 0
      - not minio_backup_offsite or (['endpoint', 'access_key', 'secret_key', 'bucket'] | difference(minio_backup_offsite.keys())) | length == 0
      - "'BEGIN CERTIFICATE' in minio_backup_recipient"
    fail_msg: >-
      Backups cannot be made, because one of these requirements is not met: minio_backup_keep ({{ minio_backup_keep }}) must be more than 0;
      minio_backup_offsite needs endpoint, access_key, secret_key and bucket; and minio_backup_recipient must be a certificate in PEM.
    quiet: true
  run_once: true

- name: schedule | Create the account for backups
  ansible.builtin.import_tasks: account.yml

- name: schedule | Install the backup script and timer
  ansible.builtin.include_tasks: install.yml
  when: inventory_hostname == __minio_backup_host

# Only after another host got the timer, so that a run with --limit cannot end the backups.
- name: schedule | Record the backup host, and remove the timer from the other nodes
  oracle1.minio.host:
    owner: root
    group: root
    units: "{{ [] if inventory_hostname == __minio_backup_host else __minio_backup_stopped }}"
    files: "{{ ([] if inventory_hostname == __minio_backup_host else __minio_backup_removed) + __minio_backup_records }}"
  when: __minio_backup_host in ansible_play_hosts or not __minio_backup_seen.member.backup.timer

- name: schedule | Remove the account of earlier releases
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: retire_account
    rolespec_validate: false
  vars:
    __minio_retired: {user: "{{ __minio_backup_former }}", policy: "{{ __minio_backup_former }}"}
  when: __minio_backup_host in ansible_play_hosts
