---
- name: clusters | Find the clusters that have a data source in this Grafana
  # No module reads chosen lines of several files. Exit status 1 means none, and 2 that the directory is missing.
  ansible.builtin.command:
    argv: [grep, -rE, "--include=minio*.yml", "^(# Cluster|    url): ", "{{ minio_grafana_provisioning_dir }}/datasources"]
  register: __minio_grafana_clusters
  changed_when: false
  failed_when: __minio_grafana_clusters.rc not in [0, 1, 2]
  check_mode: false
  no_log: true
  when: not minio_grafana_install | bool
