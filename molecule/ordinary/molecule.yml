---
# Three hosts that are already in use: firewalls, websites, Docker, an HTTP proxy, a German locale, a second Python, and
# sudo with a password. Shared settings are in .config/molecule/config.yml.
ansible:
  playbooks:
    prepare: prepare.yml
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/build/lab/molecule-${MOLECULE_SCENARIO_NAME}/hosts.json
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/hosts.yml
        - --extra-vars=@${MOLECULE_SCENARIO_DIRECTORY}/vars.yml
scenario:
  # No converge step: the tests run site.yml.
  test_sequence: [destroy, create, prepare, verify, destroy]
