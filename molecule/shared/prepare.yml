---
# The monitoring host serves its own apt repository with a mock Grafana, so the tests need no internet access.
- name: Serve stand-in Grafana packages
  hosts: minio_monitoring
  gather_facts: false
  tasks:
    - name: Build a signed apt repository
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/../../tests/grafana/repository.py", "{{ __molecule_packages }}"]
      delegate_to: localhost
      changed_when: true

    - name: Unpack the repository
      ansible.builtin.unarchive:
        src: "{{ __molecule_packages }}"
        dest: /srv

    - name: Serve the repository over HTTP
      ansible.builtin.command:
        argv: [systemd-run, --unit=grafana-packages, python3, -m, http.server, "8099", --bind, 127.0.0.1, --directory, /srv/grafana]
      changed_when: true
  vars:
    __molecule_packages: "{{ __molecule_state }}/grafana.tar"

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
      # Run this check-mode test only in nightly runs. `make test` passes "not nightly" to pytest.
      when: "'not nightly' not in lookup('ansible.builtin.env', 'PYTEST_ADDOPTS')"
      changed_when: false
