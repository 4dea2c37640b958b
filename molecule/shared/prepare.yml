---
- name: Serve stand-in Grafana packages
  ansible.builtin.import_playbook: grafana.yml

- name: Test check mode on fresh hosts
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run the check mode test
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - pytest
          - -v
          - -p
          - no:cacheprovider
          - --junitxml={{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/reports/molecule-{{ lookup('env', 'MOLECULE_SCENARIO_NAME') }}-bare.xml
          - "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/shared/tests/bare.py"
      changed_when: false
