---
# Three virtual machines, for tests that need a real kernel, clock or boot process. They use a sudo user and cloud-init, and differ:
# minio1 has XFS on NVMe, minio2 has the user's own ext4 on LVM, and minio3 has SELinux. minio1 and minio2 have a bond.
ansible:
  playbooks:
    prepare: prepare.yml
scenario:
  # Skip Molecule's check and idempotence steps, because other scenarios run them.
  test_sequence: [destroy, create, prepare, converge, verify, destroy]
