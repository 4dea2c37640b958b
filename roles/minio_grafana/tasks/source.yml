---
- name: source | Check that Grafana can query Prometheus
  block:
    # A rejected login is not retried: Grafana would lock the account.
    - name: source | Run Grafana's health check of the data source
      ansible.builtin.uri:
        url: "{{ __minio_grafana_api }}/datasources/uid/minio-prometheus/health"
        url_username: "{{ minio_grafana_admin_user }}"
        url_password: "{{ minio_grafana_admin_password }}"
        force_basic_auth: true
        follow_redirects: none
        status_code: "{{ [200] + __minio_grafana_no_login }}"
        validate_certs: false
        use_proxy: false
      register: __minio_grafana_source
      until: __minio_grafana_source is success
      retries: "{{ __minio_grafana_source_retries }}"
      delay: 2
  rescue:
    - name: source | Report why the data source fails
      ansible.builtin.fail:
        msg: >-
          Grafana on {{ inventory_hostname }} cannot query Prometheus, so its dashboards are empty:
          {{ __minio_grafana_source.json.message | default(__minio_grafana_source.msg) }}.
          Check minio_grafana_prometheus_url ({{ minio_grafana_prometheus_url | regex_replace('//[^/@]*@', '//') }}) and its CA certificate,
          minio_grafana_prometheus_authority. If Grafana lacks its Prometheus plugin, as 13.2.0 does on air-gapped hosts, choose another
          release with grafana_version.

- name: source | Report that the data source was not checked
  ansible.builtin.debug:
    msg: >-
      The data source was not checked: Grafana responded with {{ __minio_grafana_source.status }} to the login of minio_grafana_admin_user
      ({{ minio_grafana_admin_user }}) with minio_grafana_admin_password. Test the Prometheus data source in Grafana, under Connections.
  when: __minio_grafana_source.status in __minio_grafana_no_login
