---
# Settings that all Molecule scenarios share. Each scenario sets only its own hosts and variables (molecule/NAME/lab.json and vars.yml).
prerun: false
dependency:
  name: galaxy
  enabled: false
driver:
  name: default
platforms: []
ansible:
  cfg:
    defaults:
      collections_path: ${MOLECULE_PROJECT_DIRECTORY}/collections
  executor:
    backend: ansible-playbook
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/build/lab/molecule-${MOLECULE_SCENARIO_NAME}/hosts.json
        - --extra-vars=@${MOLECULE_SCENARIO_DIRECTORY}/vars.yml
  env:
    ANSIBLE_CONFIG: ${MOLECULE_PROJECT_DIRECTORY}/ansible.cfg
  playbooks:
    create: ../shared/create.yml
    prepare: ../shared/prepare.yml
    converge: ../shared/converge.yml
    verify: ../shared/verify.yml
    destroy: ../shared/destroy.yml
scenario:
  create_sequence: [create, prepare]
  converge_sequence: [create, prepare, converge]
  destroy_sequence: [destroy]
  test_sequence: [destroy, create, prepare, converge, idempotence, verify, destroy]
verifier:
  name: ansible
