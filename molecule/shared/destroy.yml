---
- name: Destroy
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Save the hosts' logs, and remove the hosts and drives
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/lab/lab.py"
          - down
          - --logs={{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/reports
          - molecule-{{ lookup('env', 'MOLECULE_SCENARIO_NAME') }}
      changed_when: true
