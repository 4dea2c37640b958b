---
minor_changes:
  - The playbook ``site.yml`` is faster, most of all when nothing has changed.
  - host - new module that keeps packages, files and units in one task. The names ``host_files``, ``host_packages`` and ``host_units`` lead to it.
  - roles - an account that is on a host already keeps its shell and its own group.
  - prepare.yml - opens the ports and installs certificates on all hosts. Other playbooks begin with it, whatever their tags.
  - minio_host - new role for what every host needs. It was a part of ``minio_tls``, which still brings it when a playbook has only that role.
