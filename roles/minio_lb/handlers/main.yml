---
# Use systemctl, which restarts the socket unit and nginx together. If the socket unit is inactive, the module systemd_service
# would only start it, and systemd rejects that while nginx runs.
- name: Reopen the load balancer's ports # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: [systemctl, restart, minio-lb.socket]
  listen: minio_lb reload
  when: "'minio-lb.socket' in __minio.lb.stale | map(attribute='unit')"
  register: __minio_lb_reopened
  changed_when: true
  # If nginx does not start, the check below fails with its log.
  failed_when: __minio_lb_reopened.rc not in [0, 1]

- name: Restart nginx
  ansible.builtin.systemd_service:
    name: nginx
    state: restarted
  listen: minio_lb reload
  when:
    - "{'unit': 'nginx.service', 'state': 'restarted'} in __minio.lb.stale"
    - "'minio-lb.socket' not in __minio.lb.stale | map(attribute='unit')"
  register: __minio_lb_restarted
  failed_when:
    - __minio_lb_restarted is failed
    - __minio_lb_restarted.msg is not match('Unable to restart')

- name: Check that nginx keeps running
  oracle1.minio.host:
    units: [{name: nginx.service}]
  listen: minio_lb reload
  when: __minio_lb_reopened is changed or __minio_lb_restarted is not skipped

- name: Reload nginx
  ansible.builtin.systemd_service:
    name: nginx
    state: reloaded
  listen: [minio_lb reload, minio_tls certificate]
  # Run only after this role has configured nginx. Plays that only drain nodes also load these handlers, on hosts that may have no nginx.
  when: __minio_lb_kept is defined
  register: __minio_lb_reloaded
  failed_when:
    - __minio_lb_reloaded is failed
    - not ansible_check_mode

# Check that nginx listens on its port. If it cannot bind a port during a reload, it keeps the old configuration and still reports success.
- name: Wait until the load balancer responds
  ansible.builtin.uri:
    url: "{{ __minio.scheme }}://127.0.0.1:{{ minio_lb_port }}{{ minio_lb_health_path }}"
    status_code: [200, 503]
    validate_certs: false
    follow_redirects: none
    use_proxy: false
  register: __minio_lb_answer
  until: __minio_lb_answer is not failed
  retries: 10
  delay: 1
  when:
    - __minio_lb_kept is defined
    - not ansible_check_mode
  listen: [minio_lb reload, minio_tls certificate]

- name: Reload keepalived and restart its helpers if their files changed
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: "{{ item.state }}"
  loop: "{{ __minio.lb.stale | rejectattr('unit', 'in', ['nginx.service', 'minio-lb.socket']) }}"
  loop_control:
    label: "{{ item.unit }}"
  listen: minio_lb reload
  register: __minio_lb_address_reloaded
  # Ignore a failure in check mode: on a new host, keepalived's systemd unit does not exist yet.
  failed_when:
    - __minio_lb_address_reloaded is failed
    - not ansible_check_mode

- name: Check that keepalived and its helpers keep running
  oracle1.minio.host:
    units: "{{ __minio.lb.vip_units }}"
  listen: minio_lb reload
  when:
    - __minio.lb.stale | map(attribute='unit') | intersect(__minio.lb.vip_units | map(attribute='name')) | length > 0
    - not ansible_check_mode
