---
# Everything but the service: what runs is left alone.
- name: prepare | Mount the drives
  ansible.builtin.import_tasks: mount.yml

- name: prepare | Copy the release to the node
  ansible.builtin.import_tasks: stage.yml

- name: prepare | Keep the server's user, kernel settings, files and unit
  oracle1.minio.host:
    users: "{{ [__minio_server_account] }}"
    sysctl: "{{ __minio_server_sysctl if minio_server_tuning | bool else {} }}"
    kernel_files: "{{ __minio_server_kernel_files if minio_server_tuning | bool else {} }}"
    owner: root
    group: root
    files: "{{ __minio_server_files | flatten }}"
  register: __minio_server_kept

- name: prepare | Give new drives to a server that runs
  ansible.builtin.import_tasks: give_drives.yml
