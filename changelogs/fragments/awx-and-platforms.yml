---
minor_changes:
  - >-
    ``minio_awx_vault_credential`` gives AWX jobs a Vault credential, for example for encrypted TLS keys.
  - >-
    ``make execution-environment`` includes MinIO for x86-64 and ARM, and the further releases that you name in ``RELEASES``.
  - >-
    The AWX guide names the API prefix of Ansible Automation Platform 2.5 and later.
bugfixes:
  - >-
    AWX jobs read the inventory files of their project. AWX's copy kept variables that were deleted from ``group_vars/all``, reordered hosts,
    and broke paths with ``inventory_dir``. Run ``awx.yml`` again. If you have your own ``ansible.cfg``, it names the line to add. Move
    inventory variables that you entered in AWX to Git, or to the extra variables of the templates.
  - >-
    ``awx.yml`` refuses a second cluster with the same ``minio_cluster_name``, which took over the first one's templates.
  - >-
    ``awx.yml`` refuses to create templates whose jobs cannot run, for lack of an execution environment or an SSH credential.
  - >-
    ``awx.yml`` shows why AWX cannot import an inventory, accepts nodes in several inventory files, and works in check mode after a failed run.
  - >-
    Ansible Galaxy accepts the archive. It rejected the roles with former names, which had no README.
  - >-
    The encryption guide says that the secret keys of existing users stay readable on the drives until you rotate them.
  - >-
    ``make demo`` explains that Ubuntu 22.04 needs a newer ``debian-archive-keyring``, instead of blaming the mirror.
