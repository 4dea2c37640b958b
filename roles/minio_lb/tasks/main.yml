---
- name: Check the settings
  ansible.builtin.import_tasks: check.yml

- name: Let nginx use its ports under SELinux
  ansible.builtin.include_tasks: selinux.yml
  when: __minio_lb_selinux

- name: Run nginx, and keepalived for a shared address
  ansible.builtin.import_tasks: configure.yml

# Not in configure.yml, which also runs before a rolling change: after an interrupted one, nodes that do not serve yet must stay drained.
- name: Drain the nodes that the inventory names
  oracle1.minio.lb_drain:
    nodes: "{{ minio_lb_drained }}"
    settings: "{{ __minio_lb_settings_file }}"
