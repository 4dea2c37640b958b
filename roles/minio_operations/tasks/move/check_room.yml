---
- name: move | check_room | Measure the data on the old drives
  ansible.builtin.command:
    argv: "{{ ['du', '--summarize', '--dereference-args', '--block-size=1'] + minio_move_from.drives.values() | list }}"
  delegate_to: "{{ minio_move_from.host }}"
  register: __minio_move_needed
  changed_when: false
  # du also fails for a file that a client deletes meanwhile.
  failed_when: __minio_move_needed.stdout_lines | length != minio_move_from.drives | length

- name: move | check_room | Measure the new drives
  ansible.builtin.command:
    argv: "{{ ['df', '--block-size=1', '--output=size'] + minio_move_from.drives | list }}"
  register: __minio_move_sizes
  changed_when: false

- name: move | check_room | Require room on each drive
  ansible.builtin.assert:
    that: __minio_move_drive.1 | split | first | int < __minio_move_drive.2 | int * __minio_move_fill
    quiet: true
    fail_msg: >-
      {{ __minio_move_drive.0 }} on {{ inventory_hostname }} has {{ __minio_move_drive.2 | int | human_readable }}, too little for the old drive's
      {{ __minio_move_drive.1 | split | first | int | human_readable }} and a reserve. Use a larger drive, or add room to minio_move_skip_checks.
  loop: "{{ minio_move_from.drives | zip(__minio_move_needed.stdout_lines, __minio_move_sizes.stdout_lines[1:]) | list }}"
  loop_control:
    loop_var: __minio_move_drive
    label: "{{ __minio_move_drive.0 }}"
