---
- name: Make the checks that this run has not made
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: start
    public: false
    rolespec_validate: false
  vars:
    __minio_role: minio_lb
  tags: [always]

- name: Refuse unusable settings, or configure SELinux for nginx
  ansible.builtin.include_tasks: "{{ 'check' if __minio.lb.is_unusable else 'selinux' }}.yml"
  when: __minio.lb.is_unusable or __minio.lb.has_selinux

# The role minio_server does this, too, but not for nodes outside --limit, with --tags lb, or while a node is down.
- name: Name the load balancers to the nodes as trusted proxies
  oracle1.minio.host:
    owner: root
    group: root
    files: "{{ __minio_trusted_proxy_files }}"
  delegate_to: "{{ __minio_lb_node }}"
  loop: "{{ __minio.lb.nodes_without_proxies }}"
  loop_control:
    loop_var: __minio_lb_node
    label: "{{ __minio_lb_node }}"
  ignore_unreachable: true
  run_once: true # noqa: run-once[task] one list for all load balancers

- name: Configure nginx, and keepalived if there is a VIP
  ansible.builtin.import_tasks: configure.yml

# Do not move this task to configure.yml, which also runs before a rolling restart. If an
# interrupted restart has left a node drained, that node would get requests before it is ready.
- name: Drain the nodes in minio_lb_drained and resume all others
  oracle1.minio.lb_drain:
    nodes: "{{ minio_lb_drained }}"
    settings: "{{ __minio_lb_settings_file }}"

- name: End without public names
  ansible.builtin.meta: end_role
  when: not minio_lb_acme_names

- name: Order the public certificate if it is missing
  ansible.builtin.include_tasks: acme.yml
