---
# The names of the minio_configure_manifest* variables that are merged into one manifest.
__minio_configure_names: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"
# The manifest variables, as {name: value}.
__minio_configure_parts: "{{ dict(__minio_configure_names | zip(query('ansible.builtin.vars', *__minio_configure_names))) }}"

# An error for each name in minio_secret_generations that is no credential.
__minio_configure_unknown: >-
  {{ query('oracle1.minio.unknown_generations', *(__minio_configure_accounts | list
  + minio_accounts | default([]) | map(attribute='successor', default='') | map('regex_replace', '^', 'service_account:'))) }}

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
__minio_configure_credential: >-
  {{ __minio_configure_logins[minio_credentials] if minio_credentials in __minio_configure_logins else
  {'endpoint': minio_api_endpoint, 'access_key': __minio_configure_accounts[minio_credentials].access_key, 'ca': __minio_ca,
  'secret_key': __minio_configure_accounts[minio_credentials].secret_key or lookup('oracle1.minio.secret', minio_credentials)} }}
__minio_configure_region: "{{ minio_server_settings | oracle1.minio.site_region(__minio_configure_parts | combine(__minio_manifest_file)) }}"
__minio_configure_folder: >-
  {{ __minio_configure_credential | oracle1.minio.client_files(name=minio_credentials, path=minio_credentials_dir,
  endpoint=minio_credentials_endpoint or [minio_api_endpoint] | flatten | first, region=__minio_configure_region, ca=__minio_ca,
  install_dir=minio_credentials_install_dir,
  encrypted=minio_server_settings.MINIO_KMS_AUTO_ENCRYPTION | default(minio_server_encryption == 'all') in [true, 'on']) }}
