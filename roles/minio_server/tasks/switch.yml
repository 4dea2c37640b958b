---
- name: switch | Activate the release
  ansible.builtin.import_tasks: select.yml

- name: switch | Restart the nodes
  ansible.builtin.import_tasks: service.yml
