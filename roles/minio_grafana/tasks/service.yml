---
# Grafana needs a restart if its configuration files are newer than its process. This also catches a restart that an interrupted run missed.
- name: service | Start Grafana, and check whether it needs a restart
  oracle1.minio.host:
    units: "{{ __minio_grafana_units }}"
  when: minio_grafana_service | length > 0
  register: __minio_grafana_kept
  notify: minio_grafana restart

- name: service | Restart Grafana now if necessary
  ansible.builtin.meta: flush_handlers

- name: service | Wait until Grafana responds (if it does not, see journalctl --unit grafana-server)
  ansible.builtin.uri:
    url: "{{ __minio_grafana_api }}/health"
    validate_certs: false
    use_proxy: false
  register: __minio_grafana_answer
  until: __minio_grafana_answer is success
  retries: 60
  delay: 1
  when:
    - minio_grafana_install | bool and not ansible_check_mode
    # source.yml checks a Grafana that this run has not started.
    - __minio_grafana_kept is changed or __minio_grafana_same.rc | default(1) != 0
