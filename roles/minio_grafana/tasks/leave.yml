---
# When a host leaves the group minio_monitoring, Grafana's package and database stay, because users may have created their own dashboards.
- name: leave | Check whether this role installed Grafana
  ansible.builtin.stat:
    path: "{{ __minio_grafana_password_file }}"
    get_checksum: false
  register: __minio_grafana_mark

- name: leave | Find the data source
  ansible.builtin.import_tasks: clusters.yml

- name: leave | Remove the data source, and stop Grafana if this role installed it
  oracle1.minio.host:
    files:
      - {path: "{{ __minio_grafana_sources }}", state: absent}
    units: "{{ [{'name': 'grafana-server.service', 'state': 'stopped'}] if __minio_grafana_mark.stat.exists else [] }}"
