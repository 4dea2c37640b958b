---
- name: power | silences | Update the Alertmanager silences for stopped nodes
  no_log: true
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  ignore_unreachable: true
  any_errors_fatal: false
  module_defaults:
    ansible.builtin.uri:
      url_username: "{{ minio_prometheus_web_user }}"
      url_password: "{{ minio_prometheus_web_password }}"
      force_basic_auth: true
      ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
      # The request stays on its host, and Python 3.13 and later reject a user's CA that has no key usage.
      validate_certs: "{{ minio_tls_source != 'files' }}"
  block:
    - name: power | silences | List the existing silences
      ansible.builtin.uri:
        url: "{{ __minio_power_silences_url }}"
        use_proxy: false
      delegate_to: "{{ __minio_power_monitor }}"
      loop: "{{ __minio.monitors | reject('in', __minio.down) }}"
      loop_control:
        loop_var: __minio_power_monitor
        label: "{{ __minio_power_monitor }}"
      register: __minio_power_silences
      # Ignore an Alertmanager that is down (status -1): it sends no alerts.
      failed_when: __minio_power_silences.status | default(-1) not in [200, -1]
      check_mode: false

    - name: power | silences | Create or expire silences
      ansible.builtin.uri:
        url: "{{ __minio_power_silences_url }}"
        method: POST
        body_format: json
        body: "{{ __minio_power_silence.silence }}"
        use_proxy: false
      delegate_to: "{{ __minio_power_silence.monitor }}"
      vars:
        __minio_power_monitor: "{{ __minio_power_silence.monitor }}"
      loop: >-
        {{ __minio_power_silences.results | default([])
        | oracle1.minio.silences(minio_cluster_name, __minio_power_round, __minio_power_whole, __minio_power_silent_hours | float) }}
      loop_control:
        loop_var: __minio_power_silence
        label: "{{ __minio_power_silence.monitor }}"
