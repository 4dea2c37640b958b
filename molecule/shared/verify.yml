---
- name: Verify
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run the scenario's pytest suite
      ansible.builtin.command:
        argv: "{{ __molecule_pytest + __molecule_tests | default(['molecule/' ~ __molecule_scenario]) }}"
        chdir: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      vars:
        __molecule_scenario: "{{ lookup('env', 'MOLECULE_SCENARIO_NAME') }}"
        __molecule_pytest:
          - "{{ ansible_playbook_python }}"
          - -m
          - pytest
          - -v
          - -p
          - no:cacheprovider
          - --junitxml=build/reports/molecule-{{ __molecule_scenario }}.xml
      changed_when: false
