---
- name: Verify
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run the scenario's pytest suite
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - pytest
          - -v
          - -p
          - no:cacheprovider
          - --junitxml={{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/reports/molecule-{{ lookup('env', 'MOLECULE_SCENARIO_NAME') }}.xml
          - "{{ __molecule_own_tests if __molecule_own_tests is directory else lookup('env', 'MOLECULE_PROJECT_DIRECTORY') ~ '/molecule/shared/tests' }}"
      vars:
        # A scenario with its own tests folder runs those tests instead of the shared ones.
        __molecule_own_tests: "{{ lookup('env', 'MOLECULE_SCENARIO_DIRECTORY') }}/tests"
      changed_when: false
