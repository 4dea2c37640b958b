---
- name: mount | Check the drives
  ansible.builtin.import_tasks: facts.yml
  vars:
    __minio_server_known: "{{ __minio_server_read | default({}) }}"

- name: mount | Format and mount the drives that need it
  ansible.builtin.include_tasks: mount_drives.yml
  when: __minio.server.must_mount
