---
# Packages, settings and samples stay, so the history is still there when the monitoring moves or comes back.
- name: leave | Remove the passwords, tokens and receivers
  oracle1.minio.host:
    files:
      - {path: "{{ __minio_prometheus_secrets_dir }}", state: absent}
      - {path: "{{ __minio_prometheus_dir }}/alertmanager.yml", state: absent}
    units:
      - {name: prometheus-alertmanager.service, state: stopped}

- name: leave | Stop Prometheus
  oracle1.minio.host:
    units:
      - {name: prometheus.service, state: stopped}
