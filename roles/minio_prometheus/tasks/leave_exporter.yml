---
- name: leave_exporter | Stop the collector and the node exporter
  oracle1.minio.host:
    units:
      - {name: oracle1-minio-collect.timer, state: stopped}
      - {name: prometheus-node-exporter.service, state: stopped}
