---
- name: mount_drives | Reject unusable drives
  ansible.builtin.assert:
    that: __minio.server.drive_plan.problems | length == 0
    fail_msg: "{{ __minio.server.drive_plan.problems | join('; ') }}"
    quiet: true

- name: mount_drives | Create file systems
  ansible.builtin.include_tasks: format.yml
  when: __minio.server.drive_plan.drives | selectattr('make') | length > 0

- name: mount_drives | Write-protect the mount points
  ansible.builtin.include_tasks: mount_point.yml
  loop: "{{ __minio.server.drive_plan.drives | rejectattr('mounted') }}"
  loop_control:
    loop_var: __minio_server_drive
    label: "{{ __minio_server_drive.path }}"

- name: mount_drives | Write the drives into fstab
  ansible.posix.mount:
    <<: &line
      path: "{{ __minio_server_drive.line.point }}"
      src: "{{ __minio_server_drive.line.source }}"
      fstype: "{{ __minio_server_drive.line.type }}"
      opts: "{{ __minio_server_drive.line.options }}"
      dump: "{{ __minio_server_drive.line.dump }}"
      passno: "{{ __minio_server_drive.line.passno }}"
    state: present
  loop: "{{ __minio.server.drive_plan.drives | selectattr('due') }}"
  loop_control:
    loop_var: __minio_server_drive
    label: "{{ __minio_server_drive.path }}"

# With the unit of the old line, systemd could unmount a new drive at once, because the old device is gone.
- name: mount_drives | Let systemd read fstab
  ansible.builtin.systemd_service:
    daemon_reload: true

- name: mount_drives | Mount the drives
  ansible.posix.mount:
    <<: *line
    state: mounted
  loop: "{{ __minio.server.drive_plan.drives | rejectattr('mounted') }}"
  loop_control:
    loop_var: __minio_server_drive
    label: "{{ __minio_server_drive.path }}"

- name: mount_drives | Check the mounted drives
  ansible.builtin.include_tasks: facts.yml
  when: __minio.server.drive_plan.drives | rejectattr('mounted') | length > 0
