---
# With --limit, preflight skips some nodes, but nginx's exploit-blocking rules depend on every
# node's MinIO release. An unknown release turns on all rules, and some reject legitimate requests.
- name: configure | Read the MinIO release of nodes that preflight skipped
  # Print the paths of the installed MinIO binary and of the running one, which contain the release name. Exit status 1 means that one of them is missing.
  ansible.builtin.command:
    argv: [sh, -c, 'readlink /usr/local/bin/minio "/proc/$(systemctl show --value --property MainPID minio)/exe"']
  delegate_to: "{{ __minio_lb_node }}"
  loop: "{{ __minio_lb_node_status.unchecked }}"
  loop_control:
    loop_var: __minio_lb_node
    label: "{{ __minio_lb_node }}"
  register: __minio_lb_asked
  changed_when: false
  failed_when: __minio_lb_asked.rc | default(1) not in [0, 1]
  ignore_unreachable: true
  any_errors_fatal: false
  check_mode: false

# A service is reloaded if its files changed after it last loaded them, even in an earlier run. This catches a reload that an interrupted run missed.
- name: configure | Install the load balancer's packages, files and units
  oracle1.minio.host:
    packages: >-
      {{ __minio_lb_packages[ansible_facts.os_family] + (__minio_lb_address_packages if minio_lb_address else [])
      + (['certbot'] if minio_lb_acme_names else []) }}
    owner: root
    group: root
    files: >-
      {{ __minio_lb_files + (__minio_lb_address_files if minio_lb_address else []) + (__minio_lb_acme_files if minio_lb_acme_names else [])
      + (__minio_lb_needrestart_files if minio_lb_address and ansible_facts.os_family == 'Debian' else []) }}
    units: >-
      {{ [__minio_lb_nginx, __minio_lb_disk_timer, __minio_lb_acme_timer] + (__minio_lb_address_units if minio_lb_address else __minio_lb_address_stopped) }}
  module_defaults:
    ansible.builtin.apt:
      install_recommends: false
      policy_rc_d: 101
  register: __minio_lb_kept
  notify: minio_lb reload

- name: configure | Reload nginx now if necessary
  ansible.builtin.meta: flush_handlers
