---
- name: Check that a backup can be made now
  ansible.builtin.import_tasks: require.yml

- name: Read the state of the backups
  ansible.builtin.import_tasks: facts.yml

- name: Schedule the backups
  ansible.builtin.import_tasks: schedule.yml
