---
- name: Restart Grafana
  ansible.builtin.systemd_service:
    name: "{{ minio_grafana_service }}"
    state: restarted
  listen: minio_grafana restart

# This check is needed because, with an unreadable or invalid configuration file, Grafana exits shortly after systemd reports it as started.
- name: Check that Grafana keeps running
  oracle1.minio.host:
    units: "{{ __minio_grafana_units }}"
  listen: minio_grafana restart
