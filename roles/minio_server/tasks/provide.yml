---
- name: provide | Format and mount the drives that need it
  ansible.builtin.include_tasks: mount_drives.yml
  when: __minio.server.must_mount

- name: provide | Never enable encryption by default on an installed node
  # Preflight checks this earlier, but a run can skip it.
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} was installed without encryption at rest, which cannot be turned off again. Set minio_server_encryption
      to buckets or none in group_vars/all (docs/encryption.md#switch-it-on-in-an-existing-cluster).
  when: __minio.server.would_encrypt_by_default

- name: provide | Copy the release, unless all nodes have the same intact binary
  ansible.builtin.include_tasks: stage.yml
  when: not __minio.server.is_staged
