---
- name: keep | Create the directory
  ansible.builtin.file:
    path: "{{ minio_report_keep_dir }}"
    state: directory
    owner: root
    group: root
    mode: "0750"
  when: not __minio_report_seen.unreachable | default(false)

- name: keep | Copy the file to each reachable host
  ansible.builtin.copy:
    src: "{{ __minio_report_file }}"
    dest: "{{ minio_report_keep_dir }}/{{ __minio_report_file | basename }}"
    owner: root
    group: root
    mode: "0600"
  # Show no diff, because the diagnostic archive is large and differs on every run.
  diff: false
  when: not __minio_report_seen.unreachable | default(false)
