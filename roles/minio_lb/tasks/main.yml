---
- name: Run preflight if the role runs on its own
  ansible.builtin.include_role:
    name: oracle1.minio.minio_preflight
    tasks_from: alone
  when: __minio_is_alone or __minio_lacks_addresses
  tags: [always]

- name: Check the settings
  ansible.builtin.import_tasks: check.yml

- name: Configure SELinux for nginx
  ansible.builtin.include_tasks: selinux.yml
  when: __minio_lb_selinux

# The role minio_server does this, too, but not for nodes outside --limit, with --tags lb, or while a node is down.
- name: Name the load balancers to the nodes as trusted proxies
  oracle1.minio.host:
    owner: root
    group: root
    files: "{{ __minio_trusted_proxy_files }}"
  delegate_to: "{{ __minio_lb_node }}"
  loop: "{{ __minio_servers | reject('in', __minio_down) | list }}"
  loop_control:
    loop_var: __minio_lb_node
    label: "{{ __minio_lb_node }}"
  ignore_unreachable: true
  run_once: true # noqa: run-once[task] one list for all load balancers
  when: hostvars[__minio_lb_node].__minio_server_kept.paths is not defined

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
