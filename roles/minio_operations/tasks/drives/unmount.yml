---
- name: drives | unmount | Unmount the file system
  ansible.posix.mount:
    path: "{{ minio_topology_drive }}"
    state: unmounted
  environment:
    LC_ALL: C
  register: __minio_topology_unmounted
  failed_when:
    - __minio_topology_unmounted is failed
    - __minio_topology_unmounted.msg is not search('busy')

- name: drives | unmount | Unmount lazily if MinIO still has open files on the drive
  # Use the umount command, because ansible.posix.mount cannot unmount lazily.
  ansible.builtin.command:
    argv: [umount, --lazy, "{{ minio_topology_drive }}"]
  changed_when: true
  when: "'busy' in __minio_topology_unmounted.msg | default('')"
