---
# With --limit, preflight skips some nodes, but nginx's exploit-blocking rules depend on every
# node's MinIO release. An unknown release turns on all rules, and some reject legitimate requests.
- name: configure | Read the MinIO release of nodes that preflight skipped
  # Print the paths of the installed MinIO binary and of the running one, which contain the release name. Exit status 1 means that one of them is missing.
  ansible.builtin.command:
    argv: [sh, -c, 'readlink /usr/local/bin/minio "/proc/$(systemctl show --value --property MainPID minio)/exe"']
  delegate_to: "{{ __minio_lb_node }}"
  loop: "{{ __minio.lb.unchecked }}"
  loop_control:
    loop_var: __minio_lb_node
    label: "{{ __minio_lb_node }}"
  register: __minio_lb_asked
  run_once: true # noqa: run-once[task] one answer for all load balancers
  changed_when: false
  failed_when: __minio_lb_asked.rc | default(1) not in [0, 1]
  ignore_unreachable: true
  any_errors_fatal: false
  check_mode: false

# A service is reloaded if its files changed after it last loaded them, even in an earlier run. This catches a reload that an interrupted run missed.
- name: configure | Install the load balancer's packages, files and units
  oracle1.minio.host:
    packages: "{{ __minio.lb.packages }}"
    owner: root
    group: root
    files:
      - {path: /usr/local/lib/minio_lb_stop.py, src: minio_lb_stop.py}
      - {path: /etc/systemd/system/nginx.service.d, state: directory}
      - {path: /etc/systemd/system/nginx.service.d/minio_lb.conf, template: drop-in.conf.j2}
      # The socket keeps the ports open while nginx restarts.
      - {path: /etc/systemd/system/minio-lb.socket, template: minio-lb.socket.j2}
      # This service pauses new requests while all nodes restart at once.
      - {path: /usr/local/lib/minio_lb_hold.py, src: minio_lb_hold.py}
      - {path: /etc/systemd/system/minio-lb-hold.service, template: hold.service.j2}
      # This timer rotates oversized logs, and tells nginx when its disk is nearly full.
      - {path: /usr/local/lib/minio_lb_disk.py, src: minio_lb_disk.py}
      - {path: /etc/systemd/system/minio-lb-disk.service, template: disk.service.j2}
      - {path: /etc/systemd/system/minio-lb-disk.timer, template: disk.timer.j2}
      - {path: "{{ __minio_lb_drained_dir }}", state: directory}
      - {path: "{{ __minio_lb_settings_file }}", template: settings.json.j2}
      - {path: /etc/nginx/nginx.conf, template: nginx.conf.j2, validate: nginx -t -q -c %s}
      # keepalived has its own unit and configuration file, so that another one on this host is not affected.
      - only_with: lb.has_vip
        files:
          - {path: /etc/keepalived, state: directory}
          - path: /etc/keepalived/minio_lb.conf
            template: keepalived.conf.j2
            # keepalived --config-test has no useful exit status, so any output counts as an error.
            validate: sh -c '! keepalived --config-test --use-file %s 2>&1 | grep .'
          - {path: /usr/local/lib/minio_lb_leave.py, src: minio_lb_leave.py}
          - {path: /usr/local/lib/minio_lb_clients.py, src: minio_lb_clients.py}
          - {path: /usr/local/lib/minio-lb-watch, state: directory}
          - {path: /usr/local/lib/minio-lb-watch/vrrp.py, src: ../../../plugins/module_utils/_node/vrrp.py}
          - {path: /usr/local/lib/minio-lb-watch/minio_lb_watch.py, src: minio_lb_watch.py}
          - {path: /etc/systemd/system/minio-lb-watch.service, template: watch.service.j2}
          - {path: /etc/systemd/system/minio-lb-address.service, template: address.service.j2}
          - {path: /etc/systemd/system/minio-lb-clients.service, template: clients.service.j2}
      - only_with: lb.has_public_names
        files:
          - {path: "{{ __minio_lb_acme_dir }}", state: directory}
          - {path: "{{ __minio_lb_acme_dir }}/www", state: directory}
          - {path: "{{ __minio_lb_acme_dir }}/order.json", template: order.json.j2}
          - {path: /usr/local/lib/minio_lb_acme.py, src: minio_lb_acme.py}
          - {path: /etc/systemd/system/minio-lb-acme.service, template: acme.service.j2}
          - {path: /etc/systemd/system/minio-lb-acme.timer, template: acme.timer.j2}
      - only_with: lb.fears_needrestart
        files:
          - {path: /etc/needrestart/conf.d, state: directory}
          - {path: /etc/needrestart/conf.d/minio_lb.conf, src: needrestart.conf}
    units: "{{ __minio.lb.units }}"
  module_defaults:
    ansible.builtin.apt:
      install_recommends: false
      policy_rc_d: 101
  register: __minio_lb_kept
  notify: minio_lb reload

- name: configure | Reload nginx now if necessary
  ansible.builtin.meta: flush_handlers
