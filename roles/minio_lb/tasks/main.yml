---
- name: Check the settings
  ansible.builtin.import_tasks: check.yml

- name: Configure SELinux for nginx
  ansible.builtin.include_tasks: selinux.yml
  when: __minio_lb_selinux

- name: Configure nginx, and keepalived if there is a VIP
  ansible.builtin.import_tasks: configure.yml

# Keep this task out of configure.yml, which also runs before a rolling restart. There it would send requests to a node that an
# interrupted restart left drained and that is not ready yet.
- name: Drain the nodes in minio_lb_drained and resume all others
  oracle1.minio.lb_drain:
    nodes: "{{ minio_lb_drained }}"
    settings: "{{ __minio_lb_settings_file }}"
