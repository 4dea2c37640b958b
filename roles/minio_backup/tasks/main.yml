---
- name: Check that a backup can be made now
  ansible.builtin.import_tasks: require.yml

- name: Read the state of the backups
  ansible.builtin.import_tasks: facts.yml

# On its own, this role runs no preflight, which would do this.
- name: Remove the digest of the deployed variables
  oracle1.minio.host:
    files: "{{ __minio_undeployed }}"
  changed_when: false
  diff: false
  when: __minio_backup_seen.member.deployed | length > 0

- name: Schedule the backups
  ansible.builtin.import_tasks: schedule.yml
