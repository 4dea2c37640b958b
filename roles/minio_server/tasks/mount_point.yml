---
- name: mount_point | Create the parent directory
  ansible.builtin.file:
    path: "{{ __minio_server_drive.path | dirname }}"
    state: directory
    mode: u=rwX,go+rX

- name: mount_point | Remove all permissions from the mount point
  ansible.builtin.file:
    path: "{{ __minio_server_drive.path }}"
    state: directory
    owner: root
    group: root
    mode: "0000"

- name: mount_point | Make the directory immutable if the file system allows it
  # Use chattr, because the file module fails where the immutable flag is unsupported, as in some containers. The flag is optional: mode 0000 already keeps
  # MinIO from writing into the bare mount point. Exit status 2 means that chattr is not installed.
  ansible.builtin.command:
    argv: [chattr, +i, "{{ __minio_server_drive.path }}"]
  environment:
    LC_ALL: C
  register: __minio_server_chattr
  changed_when: __minio_server_chattr.rc == 0
  failed_when:
    - __minio_server_chattr.rc not in [0, 2]
    - __minio_server_chattr.stderr is not search('not permitted|not supported|Inappropriate ioctl')
