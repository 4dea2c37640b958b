---
- name: export | Create the MinIO user that Prometheus scrapes as
  ansible.builtin.import_tasks: account.yml

- name: export | Write the files for another Prometheus
  delegate_to: localhost
  run_once: true # noqa: run-once[task] one folder for the cluster
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when: minio_prometheus_export_dir | length > 0 and not ansible_check_mode
  block:
    - name: export | Write scrape configuration, rules and CA
      oracle1.minio.host:
        files:
          - {path: "{{ __minio_prometheus_export }}", state: directory, mode: "0750"}
          - {path: "{{ __minio_prometheus_export }}/ca.crt", content: "{{ __minio_ca }}"}
          - {path: "{{ __minio_prometheus_export }}/runbook.html", content: "{{ lookup('ansible.builtin.file', 'runbook.html') }}"}
          - path: "{{ __minio_prometheus_export }}/scrape.yml"
            content: "{{ __minio.monitoring.scrape_config | to_nice_yaml(indent=2, sort_keys=false) }}"
          # That Prometheus has other targets, perhaps with the same job names.
          - path: "{{ __minio_prometheus_export }}/rules.yml"
            content: "{{ __minio.template('rules.yml.j2') | replace('{job', '{cluster=' ~ minio_cluster_name | string | to_json ~ ', job') }}"

    - name: export | Write the bearer token
      oracle1.minio.prometheus_token:
        account_access_key: "{{ __minio_prometheus_account }}"
        account_secret_key: "{{ __minio_prometheus_account_secret }}"
        path: "{{ __minio_prometheus_export }}/token"
        renew_before_days: 1830
        mode: "0640"
