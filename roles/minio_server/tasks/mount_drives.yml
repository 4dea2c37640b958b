---
- name: mount_drives | Reject unusable drives
  ansible.builtin.assert:
    that: __minio_server_drive_plan.problems | length == 0
    fail_msg: "{{ __minio_server_drive_plan.problems | join('; ') }}"
    quiet: true

- name: mount_drives | Create file systems
  ansible.builtin.include_tasks: format.yml
  when: __minio_server_drive_plan.drives | selectattr('make') | length > 0

- name: mount_drives | Write-protect the mount points
  ansible.builtin.include_tasks: mount_point.yml
  loop: "{{ __minio_server_drive_plan.drives | rejectattr('mounted') }}"
  loop_control:
    loop_var: __minio_server_drive
    label: "{{ __minio_server_drive.path }}"

- name: mount_drives | Mount the drives
  ansible.posix.mount:
    path: "{{ __minio_server_drive.path }}"
    src: "{{ __minio_server_drive.src or 'UUID=unknown-before-it-is-made' }}"
    fstype: xfs
    opts: "{{ __minio_server_drive.options }}"
    state: mounted
  loop: "{{ __minio_server_drive_plan.drives | selectattr('due') }}"
  loop_control:
    loop_var: __minio_server_drive
    label: "{{ __minio_server_drive.path }}"

- name: mount_drives | Check the mounted drives
  ansible.builtin.include_tasks: facts.yml
  when: __minio_server_drive_plan.drives | rejectattr('mounted') | length > 0
