---
- name: unmount | Unmount the drive
  ansible.posix.mount:
    path: "{{ __minio_server_drive.path }}"
    state: unmounted

- name: unmount | Remove the immutable flag from the mount point
  # Use chattr, because the file module fails where the immutable flag is unsupported. Exit status 2 means that chattr is not installed.
  ansible.builtin.command:
    argv: [chattr, -i, "{{ __minio_server_drive.path }}"]
  environment:
    LC_ALL: C
  register: __minio_server_chattr
  changed_when: false
  failed_when:
    - __minio_server_chattr.rc | default(0) not in [0, 2]
    - __minio_server_chattr.stderr is not search('No such file|not permitted|not supported|Inappropriate ioctl')

- name: unmount | Remove the fstab entry and the mount point
  ansible.posix.mount:
    path: "{{ __minio_server_drive.line.point | default(__minio_server_drive.path) }}"
    state: absent
