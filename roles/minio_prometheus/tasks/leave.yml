---
# Packages, configuration and stored metrics stay, so the history survives if monitoring moves or returns to this host.
- name: leave | Stop Alertmanager, and remove the passwords, tokens and receivers
  oracle1.minio.host:
    files:
      - {path: /etc/prometheus/secrets, state: absent}
      - {path: /etc/prometheus/alertmanager.yml, state: absent}
    units:
      - {name: prometheus-alertmanager.service, state: stopped}

- name: leave | Stop Prometheus
  oracle1.minio.host:
    units:
      - {name: prometheus.service, state: stopped}
