---
# The existing project of docs/getting_started.md: DNS names in an INI file, three networks, and the collection from its archive.
# Its hosts are already in use: firewalls, websites, Docker, an HTTP proxy, a German locale, a second Python, and
# sudo with a password. Shared settings are in .config/molecule/config.yml.
ansible:
  playbooks:
    prepare: prepare.yml
scenario:
  # No converge step: the tests run site.yml.
  test_sequence: [destroy, create, prepare, verify, destroy]
