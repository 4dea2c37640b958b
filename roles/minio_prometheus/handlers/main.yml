---
- name: Restart or reload services whose files have changed
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: "{{ item.state }}"
  loop: "{{ __minio_prometheus_kept.stale }}"
  loop_control:
    label: "{{ item.unit }} {{ item.state }}"
  listen: minio_prometheus services

# If a service exits because of its new configuration, this task fails and shows the end of the service's log.
- name: Check that the monitoring services keep running
  oracle1.minio.host:
    units: "{{ __minio.monitoring.plan.units }}"
  when: __minio_prometheus_kept.stale | length > 0
  listen: minio_prometheus services

- name: Wait until Prometheus and Alertmanager are ready
  ansible.builtin.uri:
    url: "{{ __minio.monitoring.local_url(item, verified=false) }}/-/ready"
    url_username: "{{ minio_prometheus_web_user }}"
    url_password: "{{ minio_prometheus_web_password }}"
    force_basic_auth: true
    use_proxy: false
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    # The request stays on this host, and a user's certificate might not cover 127.0.0.1.
    validate_certs: "{{ minio_tls_source != 'files' }}"
  register: __minio_prometheus_answer
  until: __minio_prometheus_answer is not failed
  retries: 30
  delay: 1
  no_log: true
  loop: "{{ ['prometheus', 'alertmanager'] if __minio.is_monitor else [] }}"
  loop_control:
    label: "{{ item }}"
  when: not ansible_check_mode
  listen: minio_prometheus services

- name: Restart the metrics collector's timer
  ansible.builtin.systemd_service:
    name: oracle1-minio-collect.timer
    state: restarted
    daemon_reload: true
  when:
    - not ansible_check_mode
    - __minio_prometheus_kept.paths | intersect(__minio_prometheus_collector_units) | length > 0
  listen: minio_prometheus services
