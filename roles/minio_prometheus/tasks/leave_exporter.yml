---
- name: leave_exporter | Remove the collector, and stop the node exporter
  oracle1.minio.host:
    units:
      - {name: oracle1-minio-collect.timer, state: stopped}
      - {name: prometheus-node-exporter.service, state: stopped}
    # A disabled timer would count as configuration drift if the host joins again.
    files:
      - {path: /etc/systemd/system/oracle1-minio-collect.service, state: absent}
      - {path: /etc/systemd/system/oracle1-minio-collect.timer, state: absent}
