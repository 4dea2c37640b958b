---
- name: Check the settings
  ansible.builtin.import_tasks: check.yml

- name: Configure SELinux for nginx
  ansible.builtin.include_tasks: selinux.yml
  when: __minio_lb_selinux

- name: Configure nginx, and keepalived if there is a VIP
  ansible.builtin.import_tasks: configure.yml

# This task is not in configure.yml, because that file also runs before a rolling restart. It would then resume nodes that an interrupted restart left drained
# and that are not ready.
- name: Drain the nodes in minio_lb_drained and resume all others
  oracle1.minio.lb_drain:
    nodes: "{{ minio_lb_drained }}"
    settings: "{{ __minio_lb_settings_file }}"
