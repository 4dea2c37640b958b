---
__minio_healer_unit: minio-healer.service
__minio_healer_unit_file: /etc/systemd/system/{{ __minio_healer_unit }}
__minio_healer_program_dir: /usr/local/lib/minio_healer
__minio_healer_settings_file: /etc/minio/healer.json
# Whether to install the service minio-healer. Never with a single drive, which has no redundancy to heal from.
__minio_healer_wanted: "{{ __minio_topology.drives > 1 and (minio_server_auto_heal | bool or __minio_healer_scrub_days | int > 0) }}"
__minio_healer_scrub_days: "{{ minio_server_scrub_days if inventory_hostname == __minio_nodes[0] else 0 }}"
__minio_healer_settings:
  endpoint: "{{ inventory_hostname | oracle1.minio.url(__minio_scheme, minio_server_api_port) }}"
  peers: "{{ __minio_nodes | reject('eq', inventory_hostname) | map('oracle1.minio.url', __minio_scheme, minio_server_api_port) | list }}"
  ca_path: "{{ __minio_ca_file if __minio_tls else none }}"
  # The credentials that the service minio-healer tries in turn: the admin account, which might not exist yet, and root, which might be disabled.
  accounts: "{{ [[minio_api_access_key, minio_api_secret_key], [minio_server_root_user, minio_server_root_password]] | unique }}"
  repair: "{{ minio_server_auto_heal | bool }}"
  scrub_days: "{{ __minio_healer_scrub_days | int }}"
  scrub_mib_per_second: "{{ [minio_server_scrub_mib_per_second | int, 1] | max }}"
# The files from plugins/module_utils that are copied to each node as the code of the service minio-healer.
__minio_healer_sources:
  - _api/errors.py
  - _api/heals.py
  - _api/signature.py
  - _node/bucket_settings.py
  - _node/healer.py
  - _node/health.py
  - _node/inspection.py
  - _node/outages.py
  - _node/redundancy.py
  - _node/xl_meta.py
__minio_healer_package: "{{ __minio_healer_program_dir }}/module_utils"
# The files of the service minio-healer. The list is nested; the tasks flatten it.
__minio_healer_files:
  - {path: "{{ __minio_healer_package }}/_api", state: directory}
  - {path: "{{ __minio_healer_package }}/_node", state: directory}
  - {path: "{{ __minio_healer_settings_file | dirname }}", state: directory}
  - "{{ __minio_healer_sources | oracle1.minio.healer_files(__minio_healer_package) }}"
  - {path: "{{ __minio_healer_settings_file }}", secret: "{{ (__minio_healer_settings | to_nice_json ~ '\n') | string }}", mode: "0600"}
  - {path: "{{ __minio_healer_unit_file }}", content: "{{ lookup('oracle1.minio.template', 'minio-healer.service.j2') }}"}
# The files that the service minio-healer loads at startup. It is restarted when one of them changes.
__minio_healer_read: >-
  {{ [__minio_healer_settings_file, __minio_healer_unit_file] + [__minio_healer_package] | product(__minio_healer_sources) | map('join', '/') }}
__minio_healer_removed:
  - {path: "{{ __minio_healer_unit_file }}", state: absent}
  - {path: "{{ __minio_healer_settings_file }}", state: absent}
  - {path: "{{ __minio_healer_program_dir }}", state: absent}
  - {path: "{{ __minio_healer_state_dir }}", state: absent}
