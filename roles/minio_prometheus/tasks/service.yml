---
# A service is reloaded if its files changed after it last loaded them, even in an earlier run. This catches a reload that an interrupted run missed.
- name: service | Install packages, files and units, and check which services need a reload
  oracle1.minio.host:
    packages: "{{ __minio.monitoring.plan.packages }}"
    owner: root
    group: root
    files:
      - {path: /usr/local/lib/oracle1-minio, state: directory}
      - {path: /usr/local/lib/oracle1-minio/response_times.py, src: ../../../plugins/module_utils/_node/response_times.py}
      - {path: /usr/local/lib/oracle1-minio/vrrp.py, src: ../../../plugins/module_utils/_node/vrrp.py}
      - {path: /usr/local/lib/oracle1-minio/collect.py, src: collect.py, mode: "0755"}
      - {path: /etc/oracle1-minio-collect.json, template: collect.json.j2}
      - {path: /etc/systemd/system/oracle1-minio-collect.service, template: collect.service.j2}
      - {path: /etc/systemd/system/oracle1-minio-collect.timer, template: collect.timer.j2}
      - {path: /etc/systemd/system/prometheus-node-exporter.service.d, state: directory}
      - {path: /etc/systemd/system/prometheus-node-exporter.service.d/oracle1_minio.conf, template: drop-in.conf.j2, vars: {__minio_service: exporter}}
      - only_with: is_monitor
        files:
          - {path: /etc/systemd/system/prometheus.service.d, state: directory}
          - {path: /etc/systemd/system/prometheus.service.d/oracle1_minio.conf, template: drop-in.conf.j2, vars: {__minio_service: prometheus}}
          - {path: /etc/systemd/system/prometheus-alertmanager.service.d, state: directory}
          - path: /etc/systemd/system/prometheus-alertmanager.service.d/oracle1_minio.conf
            template: drop-in.conf.j2
            vars: {__minio_service: alertmanager}
          # Prometheus serves these files below /user.
          - {path: /etc/prometheus/oracle1_minio_assets, state: directory}
          - {path: /etc/prometheus/oracle1_minio_assets/runbook.html, src: runbook.html}
          - {path: /etc/prometheus/oracle1_minio.rules.yml, template: rules.yml.j2, validate: "{{ __minio.monitoring.bin }}/promtool check rules %s"}
          # After the rules, because promtool requires the files that it refers to.
          - path: /etc/prometheus/prometheus.yml
            template: prometheus.yml.j2
            group: prometheus
            mode: "0640"
            validate: "{{ __minio.monitoring.bin }}/promtool check config %s"
          - unless: monitoring.has_secrets_inside
            files: ["{{ dict(__minio_prometheus_alertmanager_file, template='alertmanager.yml.j2') }}"]
    units: "{{ __minio.monitoring.plan.units }}"
  module_defaults:
    ansible.builtin.apt:
      install_recommends: false
      policy_rc_d: 101
  register: __minio_prometheus_kept
  notify: minio_prometheus services

- name: service | Reload or restart the services now if necessary
  ansible.builtin.meta: flush_handlers
