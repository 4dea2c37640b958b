---
- name: remove | Check whether this collection installed MinIO
  oracle1.minio.host_facts:
    drives: "{{ minio_server_drives }}"
  register: __minio_server_seen

- name: remove | Skip a MinIO that this collection did not install
  ansible.builtin.meta: end_role
  when: not __minio_server_seen.facts.programs.minio.ours

- name: remove | Stop the server
  ansible.builtin.import_tasks: stop.yml

- name: remove | Delete everything on the mounted drives
  # Use find, because no Ansible module empties a directory without removing it. Paths with no mounted drive are skipped.
  ansible.builtin.command:
    argv: [find, "{{ __minio_server_drive.path }}", -mindepth, "1", -maxdepth, "1", -print, -exec, rm, -rf, --one-file-system, "{}", +]
  loop: "{{ __minio.server.drive_plan.drives | selectattr('mounted') if minio_server_destroy_data | bool else [] }}"
  loop_control:
    loop_var: __minio_server_drive
    label: "{{ __minio_server_drive.path }}"
  register: __minio_server_wiped
  changed_when: __minio_server_wiped.stdout | length > 0

- name: remove | Unmount the drives
  ansible.builtin.include_tasks: unmount.yml
  loop: "{{ __minio.server.drive_plan.drives | selectattr('mount') }}"
  loop_control:
    loop_var: __minio_server_drive
    label: "{{ __minio_server_drive.path }}"

- name: remove | Remove mc, sysctls, /etc/hosts entries, configuration and binaries
  oracle1.minio.host:
    sysctl: {}
    kernel_files: {}
    files: "{{ __minio_client_removed + __minio_healer_removed + __minio_server_removed }}"
