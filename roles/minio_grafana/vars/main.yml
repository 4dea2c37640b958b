---
# URL of the signing key of Grafana's package repository. It is probed to check that the repository is reachable. The grafana_* variables select a mirror.
__minio_grafana_repository_key:
  Debian: "{{ grafana_apt_key | default('https://apt.grafana.com/gpg.key') }}"
  RedHat: "{{ grafana_yum_key | default('https://rpm.grafana.com/gpg.key') }}"
# Where the role grafana.grafana.grafana stores that key for APT. The second path is for Ubuntu 22.04.
__minio_grafana_key_files: [/etc/apt/keyrings/grafana.asc, /usr/share/keyrings/grafana.asc]
__minio_grafana_binary: /usr/sbin/grafana
# The checksum of each file that find.yml has found, by path.
__minio_grafana_checksums: "{{ dict(__minio_grafana_found.stdout_lines | default([]) | map('split') | map('reverse') | map('list')) }}"
__minio_grafana_is_installed: "{{ __minio_grafana_binary in __minio_grafana_checksums }}"
__minio_grafana_keys: "{{ __minio_grafana_key_files | select('in', __minio_grafana_checksums) }}"
# Whether Grafana is installed or can be installed from its package repository. Later tasks are skipped if not (plugins/plugin_utils/_monitoring/grafana.py).
__minio_grafana_state: >-
  {{ minio_grafana_install | bool
  | oracle1.minio.grafana_state({'stat': {'exists': __minio_grafana_is_installed}}, __minio_grafana_repository | default({}), ansible_check_mode) }}

__minio_grafana_is_pinned: "{{ grafana_version | default('latest') != 'latest' }}"
# Marks the hold on the package as this role's, so that an operator's own hold is never lifted.
__minio_grafana_hold_file: /etc/grafana/minio_version_hold
__minio_grafana_is_held: "{{ __minio_grafana_hold_file in __minio_grafana_checksums }}"
# Whether the role may override a hold on the package.
__minio_grafana_sets_version: "{{ __minio_grafana_is_pinned or __minio_grafana_is_held }}"
# The role's entries in the list of dnf's versionlock plugin.
__minio_grafana_versionlock: {path: /etc/dnf/plugins/versionlock.list, state: block, marker: oracle1.minio grafana_version}
# Matches the APT source on Ubuntu 22.04. Its file is named after the repository's URL, and can hold other sources too.
__minio_grafana_source_line: '^deb .*signed-by=/usr/share/keyrings/grafana\.asc'

# Grafana's files and directories to delete on uninstall. The APT source and key are listed twice,
# because their paths differ on Ubuntu 22.04.
__minio_grafana_places:
  - {path: /etc/apt/sources.list.d/grafana.sources, state: absent}
  - {path: /etc/apt/sources.list.d/apt_grafana_com.list, state: absent}
  - {path: /etc/apt/keyrings/grafana.asc, state: absent}
  - {path: /usr/share/keyrings/grafana.asc, state: absent}
  - {path: /etc/yum.repos.d/grafana.repo, state: absent}
  - {path: /var/lib/grafana, state: absent}
  - {path: /var/log/grafana, state: absent}
  - {path: "{{ __minio_grafana_stamp }}", state: absent}
  - {path: /etc/grafana, state: absent}

__minio_grafana_weak_passwords: [admin, admin123, administrator, grafana, grafana123, password, password123, changeme, secret]
__minio_grafana_password_file: /etc/grafana/minio_admin_password
__minio_grafana_known:
  found: "{{ __minio_grafana_clusters.stdout_lines | default([]) }}"
  cluster: "{{ minio_cluster_name }}"
  prometheus: "{{ minio_grafana_prometheus_url }}"
__minio_grafana_names: "{{ (false | oracle1.minio.grafana_state({}, {}, false, __minio_grafana_known)).names }}"
__minio_grafana_sources: "{{ minio_grafana_provisioning_dir }}/datasources/{{ __minio_grafana_names.file }}"
__minio_grafana_provider: "{{ minio_grafana_provisioning_dir }}/dashboards/minio.yml"

# The files that this role writes for Grafana. They have the modes that Grafana's package sets on each upgrade, so that an upgrade causes no drift.
__minio_grafana_own_files:
  - {path: "{{ __minio_grafana_sources | dirname }}", state: directory}
  - {path: "{{ __minio_grafana_provider | dirname }}", state: directory}
  - {path: "{{ __minio_grafana_password_file }}", secret: "{{ minio_grafana_admin_password | string }}", mode: "0640"}
__minio_grafana_files:
  - {path: "{{ minio_grafana_dashboards_dir }}", state: directory}
  - "{{ __minio_grafana_own_files if minio_grafana_install | bool else [] }}"
  - "{{ (role_path ~ '/files/dashboards') | oracle1.minio.grafana_dashboards | oracle1.minio.files_in(minio_grafana_dashboards_dir, 'content', '0640') }}"
  - {path: "{{ __minio_grafana_provider }}", template: provider.yml.j2, mode: "0640"}
  - {path: "{{ __minio_grafana_sources }}", secret_template: source.yml.j2, mode: "0640"}
__minio_grafana_account:
  name: grafana
  group: "{{ minio_grafana_group }}"
  groups: ["{{ __minio_tls_group }}"]
  home: /usr/share/grafana
# Grafana's systemd unit, and the files whose change restarts it. Grafana reads them only at startup.
__minio_grafana_units:
  - name: "{{ minio_grafana_service }}"
    reads:
      - files: "{{ [__minio_grafana_sources, __minio_grafana_provider] + ([minio_tls_dir ~ '/public.crt'] if __minio.tls else [])
          + (['/etc/grafana/grafana.ini'] if minio_grafana_install | bool else []) }}"

# Whether the fingerprint covers all that grafana.grafana.grafana reads and writes. Its own variables, and some settings, make it write other files.
__minio_grafana_is_standard: >-
  {{ minio_grafana_service == 'grafana-server' and not query('ansible.builtin.varnames', '^grafana_(?!apt_|yum_)')
  and not minio_grafana_settings | select('match', 'paths|auth|server') | list }}
__minio_grafana_inputs: >-
  {{ [__minio_grafana_ini, minio_grafana_settings | oracle1.minio.quoted('grafana'), lookup('community.general.collection_version', 'grafana.grafana')]
  | to_json | hash('sha256') }}
# Prints one checksum of standard input, the change times of Grafana's configuration, and the permissions of its data directories.
__minio_grafana_fingerprint: >-
  { cat; find -L /etc/grafana -printf '%p %C@ '; stat -Lc '%U %G %a' /var/log/grafana /var/lib/grafana /var/lib/grafana/dashboards /var/lib/grafana/plugins; }
  | sha256sum
__minio_grafana_stamp: /run/oracle1-minio-grafana.sha256

# URL of Grafana's API on this host. It respects an address, port or protocol set in minio_grafana_settings.
__minio_grafana_api: "{{ __minio_grafana_ini.server | combine(minio_grafana_settings.server | default({})) | oracle1.minio.grafana_api_url }}"
# HTTP statuses that mean the admin login no longer works: password changed in Grafana, SSO only, or a redirect to another domain.
__minio_grafana_no_login: [301, 302, 401, 403]
# Attempts of the data source's health check, two seconds apart. Many are needed, because a restarted Prometheus first replays its write-ahead log.
__minio_grafana_source_retries: 60

# Our settings for grafana.ini. Grafana expands $__file{} itself, so the admin password never passes through the tasks of grafana.grafana.grafana.
__minio_grafana_ini:
  server:
    http_addr: "{{ minio_grafana_listen_address }}"
    http_port: "{{ minio_grafana_port }}"
    protocol: "{{ __minio.scheme }}"
    cert_file: "{{ minio_tls_dir ~ '/public.crt' if __minio.tls else '' }}"
    cert_key: "{{ minio_tls_dir ~ '/private.key' if __minio.tls else '' }}"
    root_url: "{{ __minio.scheme }}://{{ ansible_facts.fqdn | default(inventory_hostname) }}:{{ minio_grafana_port }}"
  security:
    admin_user: "{{ minio_grafana_admin_user }}"
    admin_password: "$__file{{ '{' }}{{ __minio_grafana_password_file }}{{ '}' }}"
    disable_gravatar: true
    cookie_secure: "{{ __minio.tls }}"
  users:
    allow_sign_up: false
  analytics:
    reporting_enabled: false
    check_for_updates: false
    check_for_plugin_updates: false
  # Grafana would download plugins at each start, and a failed update can unload the Prometheus plugin.
  plugins:
    preinstall_auto_update: false
    preinstall_disabled: "{{ not minio_grafana_settings.plugins | default({}) | intersect(['preinstall', 'preinstall_sync']) }}"
  dashboards:
    default_home_dashboard_path: "{{ minio_grafana_dashboards_dir }}/minio-overview.json"
