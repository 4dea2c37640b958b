---
- name: format | Show which devices would be formatted
  ansible.builtin.debug:
    msg: XFS would be created on {{ __minio.server.drive_plan.drives | selectattr('make') | map(attribute='device') | join(', ') }}
  changed_when: true
  when: ansible_check_mode

- name: format | Install xfsprogs
  oracle1.minio.host:
    packages: [xfsprogs]

- name: format | Format empty devices with XFS
  community.general.filesystem:
    dev: "{{ __minio_server_drive.device }}"
    fstype: xfs
    force: false
  loop: "{{ __minio.server.drive_plan.drives | selectattr('make') }}"
  loop_control:
    loop_var: __minio_server_drive
    label: "{{ __minio_server_drive.device }}"
  when: not ansible_check_mode

- name: format | Check the drives again
  ansible.builtin.import_tasks: facts.yml
