---
# Install, configure and verify the whole cluster:  ansible-playbook site.yml -i inventories/prod
- name: Deploy, configure and verify the cluster
  ansible.builtin.import_playbook: playbooks/site.yml
