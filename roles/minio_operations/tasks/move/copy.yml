---
# rsync stops after ten minutes and this file includes itself again, so that a long copy reports its progress.
- name: move | copy | Copy new and changed files
  ansible.builtin.command:
    argv: "{{ __minio_move_rsync[:-2] + ['--stop-after=10'] + __minio_move_rsync[-2:] }}"
  loop: "{{ minio_move_from.drives | dict2items }}"
  loop_control:
    loop_var: __minio_move_drive
    label: "{{ __minio_move_drive.key }}"
  register: __minio_move_copied
  changed_when: true
  # rsync exit codes: 24 means that a source file vanished, 30 that the time limit was reached.
  failed_when: __minio_move_copied.rc not in [0, 24, 30]

- name: move | copy | Check how much was copied
  ansible.builtin.command:
    argv: "{{ ['df', '--human-readable', '--output=used,target'] + minio_move_from.drives.keys() | list }}"
  changed_when: false
  register: __minio_move_used

- name: move | copy | Show the progress
  ansible.builtin.debug:
    msg: >-
      Space used on the new drives: {{ __minio_move_used.stdout_lines[1:] | map('trim') | join('; ') }}.
      {{ 'The copy continues.' if __minio_move_again else 'The copy is up to date.' }}

- name: move | copy | Continue an unfinished copy
  ansible.builtin.include_tasks: move/copy.yml
  when: __minio_move_again
