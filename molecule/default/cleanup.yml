---
- name: Save the logs before the containers are removed
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Write each container's journal to build/reports
      ansible.builtin.command:
        argv: "{{ [ansible_playbook_python, playbook_dir ~ '/../../lab/lab.py', 'logs', playbook_dir ~ '/../../build/reports'] + groups.minio_server }}"
      changed_when: true
