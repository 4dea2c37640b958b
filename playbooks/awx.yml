---
# Set up AWX or Ansible Automation Platform: a project, the inventory, credentials, job templates with surveys, an upgrade workflow
# with an approval step, and schedules. Idempotent.
#   export CONTROLLER_HOST=https://awx.example.com CONTROLLER_OAUTH_TOKEN=...
#   ansible-playbook playbooks/awx.yml -i inventories/prod -e minio_awx_project_url=https://git.example.com/minio.git
#     -e minio_awx_image=registry.example.com/minio-ee:1 -e minio_awx_ssh_key_file=~/.ssh/id_ed25519
- name: Set up AWX
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_become: false
  tasks:
    - name: Set up AWX
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: awx
