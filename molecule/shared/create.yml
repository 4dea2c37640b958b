---
- name: Create
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Create the scenario's hosts with lab.py
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/lab/lab.py"
          - up
          - molecule-{{ lookup('env', 'MOLECULE_SCENARIO_NAME') }}
          - "{{ lookup('env', 'MOLECULE_SCENARIO_DIRECTORY') }}/lab.json"
      changed_when: true
