---
# The names of the minio_configure_manifest* variables that are merged into one manifest.
__minio_configure_names: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"
# The manifest variables, as {name: value}.
__minio_configure_parts: "{{ dict(__minio_configure_names | zip(query('ansible.builtin.vars', *__minio_configure_names))) }}"

# An error for each name in minio_secret_generations that is no credential.
__minio_configure_unknown: >-
  {{ query('oracle1.minio.unknown_generations', *(__minio_configure_accounts | list
  + minio_accounts | default([]) | map(attribute='successor', default='') | map('regex_replace', '^', 'service_account:'))) }}

# The secret keys of the accounts of the monitoring and the backups.
__minio_configure_own: >-
  {{ {'oracle1-prometheus-' ~ minio_cluster_name: lookup('oracle1.minio.secret', 'user:prometheus'),
  'oracle1-backup-' ~ minio_cluster_name: lookup('oracle1.minio.secret', 'user:oracle1-backup')} }}

# Whether the run changed a setting that MinIO reads only at startup.
__minio_configure_restart: "{{ __minio_configure_applied.results | selectattr('restart_needed', 'defined') | selectattr('restart_needed') | length > 0 }}"

# The credentials that credentials.yml can show. A secret key that is set from a vault is printed as $REDACTED$.
__minio_configure_accounts: "{{ __minio_configure_parts | combine(__minio_manifest_file) | oracle1.minio.manifest_accounts }}"
__minio_configure_logins:
  ca: "{{ __minio_ca }}"
  encryption: "{{ minio_server_encryption_key }}"
  root: {access_key: "{{ minio_server_root_user }}", secret_key: "{{ minio_server_root_password }}"}
  prometheus: {user: "{{ minio_prometheus_web_user }}", password: "{{ minio_prometheus_web_password }}"}
  grafana: {user: "{{ minio_grafana_admin_user | default('admin') }}", password: "{{ __minio_configure_grafana }}"}
__minio_configure_grafana: "{{ minio_grafana_admin_password | default(lookup('oracle1.minio.secret', 'grafana')) }}"
__minio_configure_requested: "{{ minio_credentials | split(',') | map('trim') | select | unique }}"
__minio_configure_selected: >-
  {{ dict(__minio_configure_requested | zip(query('oracle1.minio.secret', *__minio_configure_requested)))
  | oracle1.minio.credentials(__minio_configure_logins, __minio_configure_accounts, {'endpoint': minio_api_endpoint, 'ca': __minio_ca}) }}
# One credential, or several by name.
__minio_configure_credential: >-
  {{ __minio_configure_selected.credentials if __minio_configure_requested | length > 1 else __minio_configure_selected.credentials.values() | first }}
__minio_configure_region: "{{ minio_server_settings | oracle1.minio.site_region(__minio_configure_parts | combine(__minio_manifest_file)) }}"
__minio_configure_folder: >-
  {{ __minio_configure_selected.credentials | oracle1.minio.client_files(path=minio_credentials_dir,
  endpoint=minio_credentials_endpoint or [minio_api_endpoint] | flatten | first, region=__minio_configure_region, ca=__minio_ca,
  install_dir=minio_credentials_install_dir,
  encrypted=minio_server_settings.MINIO_KMS_AUTO_ENCRYPTION | default(minio_server_encryption == 'all') in [true, 'on']) }}
__minio_configure_places: >-
  {{ (__minio_configure_folder.places if minio_credentials_dir else [])
  + ([__minio_configure_requested | join(', ') ~ ' in ' ~ minio_credentials_file | expanduser | realpath] if minio_credentials_file else []) }}
