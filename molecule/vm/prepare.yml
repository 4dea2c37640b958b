---
- name: Mount a drive as a user would
  hosts: minio2
  gather_facts: false
  become: true
  tasks:
    - name: Make ext4 on a logical volume, and mount it with options of its own
      ansible.builtin.shell:
        cmd: |
          set -e
          vgcreate data /dev/vdb
          lvcreate --name minio --extents 100%FREE data
          mkfs.ext4 -q /dev/data/minio
          mkdir -p /mnt/minio/drive1
          echo '/dev/mapper/data-minio /mnt/minio/drive1 ext4 noatime,discard,commit=15 0 2' >> /etc/fstab
          mount /mnt/minio/drive1
        creates: /dev/data/minio
