---
- name: Restart the watchdog
  ansible.builtin.systemd_service:
    name: "{{ __minio_watchdog_unit }}"
    daemon_reload: true
    state: restarted
  listen: minio_watchdog unit
  when:
    - not ansible_check_mode
    - __minio_watchdog_unit_file in __minio_watchdog_kept.paths
  register: __minio_watchdog_restarted

- name: Check that the watchdog keeps running
  oracle1.minio.host:
    units: [{name: "{{ __minio_watchdog_unit }}"}]
  listen: minio_watchdog unit
  when: __minio_watchdog_restarted is changed
