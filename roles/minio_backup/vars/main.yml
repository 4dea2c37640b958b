---
# The host that makes the backups. Unless the user sets minio_backup_host, it is the first node that is up,
# in the order of the installation, so reordering the inventory does not move the backups. hostvars
# shows whether the user set the variable, because it omits role defaults.
__minio_backup_host: >-
  {{ minio_backup_host if 'minio_backup_host' in hostvars[inventory_hostname] or minio_backup_host != minio_server_hosts | first
  else __minio.nodes | select('in', minio_server_hosts) | reject('in', __minio.down) | first | default(minio_backup_host) }}

# A drill has the real cluster's name, so its copies would join the real ones.
__minio_backup_copies_offsite: "{{ minio_backup_offsite | length > 0 and not minio_drill | bool }}"
__minio_backup_to_site: "{{ minio_backup_site.endpoint | default('') is truthy and not minio_drill | bool }}"
__minio_backup_copies: >-
  {{ ({'offsite': minio_backup_offsite} if __minio_backup_copies_offsite else {})
  | combine({'site': __minio_backup_site_account | combine({'ca': minio_backup_site.ca | default('')})} if __minio_backup_to_site else {}) }}
__minio_backup_is_off: "{{ not minio_backup_schedule }}"
# The two traces of an earlier backup.yml: a timer or a record on any node, and the account with this cluster's secret key.
__minio_backup_is_recorded: "{{ __minio.has_backup_record }}"
__minio_backup_has_account: "{{ 'unchanged' in __minio_backup_lookup.results | default([]) | map(attribute='action') }}"

__minio_backup_packages: {Debian: [openssl], RedHat: [openssl]}
__minio_backup_program_dir: /usr/local/lib/oracle1-minio-backup
__minio_backup_settings_file: /etc/minio/backup/settings.json
__minio_backup_unit: oracle1-minio-backup
__minio_backup_timer_file: /etc/systemd/system/{{ __minio_backup_unit }}.timer
__minio_backup_files:
  - {path: "{{ __minio_backup_program_dir }}", state: directory}
  - {path: "{{ __minio_backup_settings_file | dirname }}", state: directory, mode: "0700"}
  - {path: "{{ minio_backup_dir }}", state: directory, mode: "0700"}
  - path: "{{ __minio_backup_program_dir }}/backup.py"
    src: backup.py
  - path: "{{ __minio_backup_program_dir }}/signature.py"
    content: "{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_api/signature.py', rstrip=false) }}"
  - path: "{{ __minio_backup_settings_file | dirname }}/recipient.crt"
    content: "{{ minio_backup_recipient }}"
  - path: "{{ __minio_backup_settings_file }}"
    secret: "{{ __minio_backup_settings | combine(__minio_backup_copies) | to_nice_json }}\n"
    mode: "0600"
  - path: /etc/systemd/system/{{ __minio_backup_unit }}.service
    template: service.j2
  - path: "{{ __minio_backup_timer_file }}"
    template: timer.j2
__minio_backup_stopped: [{name: "{{ __minio_backup_unit }}.timer", state: stopped}]
__minio_backup_removed:
  - {path: "{{ __minio_backup_program_dir }}", state: absent}
  - {path: "{{ __minio_backup_settings_file | dirname }}", state: absent}
  - {path: "/etc/systemd/system/{{ __minio_backup_unit }}.service", state: absent}
  - {path: "{{ __minio_backup_timer_file }}", state: absent}
  - {path: "{{ __minio_backup_metrics_dir }}/oracle1_minio_backup.prom", state: absent}
# Every node records the schedule, so that it outlives the backup host: a file with that host's name, and a metric for MinioBackupMissing.
__minio_backup_record_file: /etc/oracle1-minio-backup-host
__minio_backup_schedule_metric: "{{ __minio_backup_metrics_dir }}/oracle1_minio_backup_schedule.prom"
__minio_backup_records: "{{ [__minio_backup_record] + ([__minio_backup_metric] if __minio_backup_seen.member.backup.metrics else []) }}"
__minio_backup_record:
  path: "{{ __minio_backup_record_file }}"
  state: "{{ 'absent' if __minio_backup_is_off else 'file' }}"
  content: "{{ __minio_backup_host }}\n"
__minio_backup_metric:
  path: "{{ __minio_backup_schedule_metric }}"
  content: |
    # HELP oracle1_minio_backup_scheduled Whether the cluster should make backups.
    # TYPE oracle1_minio_backup_scheduled gauge
    oracle1_minio_backup_scheduled{cluster="{{ minio_cluster_name }}"} {{ 0 if __minio_backup_is_off else 1 }}
# Directory of node_exporter's textfile collector. No metrics are written if it does not exist.
__minio_backup_metrics_dir: /var/lib/prometheus/node-exporter
# The manifest variables, as {name: value}.
__minio_backup_variables: "{{ dict(__minio_manifest_names | zip(query('ansible.builtin.vars', *__minio_manifest_names))) }}"
# Where a restore puts the backup on the controller, still encrypted.
__minio_backup_cache: "{{ minio_release_cache_dir | default('~/.cache/oracle1.minio') }}/backups/{{ minio_cluster_name }}"
__minio_backup_fetched: "{{ __minio_backup_cache }}/{{ minio_backup_restore_archive | basename }}"

# The MinIO user that makes the backups, and its policy. The policy includes admin:ConfigUpdate, because MinIO has no read-only
# permission for its configuration. Linked sites share their users, so both have the cluster's name.
__minio_backup_account: oracle1-backup-{{ minio_cluster_name }}
# Given in the manifest, so that it is not refused as retired when the backups are turned on again.
__minio_backup_secret: "{{ lookup('oracle1.minio.secret', 'user:oracle1-backup') }}"
__minio_backup_policy:
  Version: "2012-10-17"
  Statement:
    - Effect: Allow
      Action: [admin:ConfigUpdate, admin:ExportBucketMetadata, admin:ExportIAM, admin:ServerInfo]
__minio_backup_manifest:
  policies: [{name: "{{ __minio_backup_account }}", policy: "{{ __minio_backup_policy }}"}]
  users: [{name: "{{ __minio_backup_account }}", secret_key: "{{ __minio_backup_secret }}", policies: ["{{ __minio_backup_account }}"]}]
# Up to 1.5.0, the user and its policy had this name.
__minio_backup_former: oracle1-backup

__minio_backup_settings:
  name: cluster
  cluster: "{{ minio_cluster_name }}"
  keep: "{{ minio_backup_keep | int }}"
  keep_days: "{{ minio_backup_keep_days | int }}"
  directory: "{{ minio_backup_dir }}"
  recipient: "{{ __minio_backup_settings_file | dirname }}/recipient.crt"
  endpoints: "{{ ([inventory_hostname] + __minio.nodes) | unique | map('oracle1.minio.url', __minio.scheme, minio_server_api_port) }}"
  ca_file: "{{ __minio.ca_file if __minio.tls else '' }}"
  access_key: "{{ __minio_backup_account }}"
  secret_key: "{{ __minio_backup_secret }}"
  paths: "{{ minio_backup_paths }}"
  metrics: "{{ __minio_backup_metrics_dir }}/oracle1_minio_backup.prom"
