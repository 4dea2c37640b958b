---
- name: Check the settings
  ansible.builtin.import_tasks: check.yml

- name: Configure SELinux for nginx
  ansible.builtin.include_tasks: selinux.yml
  when: __minio_lb_selinux

- name: Configure nginx, and keepalived if there is a VIP
  ansible.builtin.import_tasks: configure.yml

# Do not move this task to configure.yml, which also runs before a rolling restart. If an
# interrupted restart has left a node drained, that node would get requests before it is ready.
- name: Drain the nodes in minio_lb_drained and resume all others
  oracle1.minio.lb_drain:
    nodes: "{{ minio_lb_drained }}"
    settings: "{{ __minio_lb_settings_file }}"

- name: Order the public certificate if it is missing
  ansible.builtin.include_tasks: acme.yml
  when: minio_lb_acme_names | length > 0
