---
__minio_server_unit: minio.service
__minio_server_unit_file: /etc/systemd/system/{{ __minio_server_unit }}
__minio_server_environment_file: /etc/default/minio
__minio_server_config_file: /etc/minio/config.yml
__minio_server_binary: /usr/local/bin/minio
__minio_server_account:
  name: "{{ minio_server_user }}"
  group: "{{ minio_server_group }}"
  groups: "{{ [__minio_tls_group] if __minio_tls else [] }}"
# Seconds the server may take to become ready and to stop, before systemd ends it. In an upgrade the first node waits for the second,
# which is touched only when the first is healed; ended there, its drives would be missing while the second restarts.
__minio_server_start_timeout: "{{ [2 * minio_server_heal_timeout | int, 600] | max }}"
__minio_server_stop_timeout: 120

# A node that is healthy may still lack a peer's drive, and looks again every 15 seconds. So before another node is touched, and
# before a run is green, every node is asked whether it uses all drives; where that is refused, it must have been ready for
# this many seconds, or for 2 with the patched server. 0 neither asks nor waits.
__minio_server_settle_seconds: 17
# Seconds to wait for the cluster's leave to restart a node.
__minio_server_guard_timeout: 120

# Those of the nodes whose facts are known, else the controller's own.
__minio_release_architectures: "{{ groups['minio_server'] | default([]) | map('extract', hostvars, ['ansible_facts', 'architecture']) | select('defined') }}"
__minio_release_wanted:
  - {component: server, release: "{{ __minio_release }}", architectures: "{{ __minio_release_architectures }}"}
  - {component: client, release: "{{ minio_release_client }}", architectures: "{{ __minio_release_architectures }}"}
# Paths on the controller, by component and architecture.
__minio_artifacts: "{{ (__minio_release_found | default({})).artifacts | default({}) }}"

__minio_server_artifact: "{{ (__minio_artifacts.server | default({}))[__minio_architecture] | default({}) }}"
__minio_server_release_dir: "{{ __minio_server_install_dir }}/{{ __minio_server_artifact.release | default('', true) or __minio_release }}"
__minio_server_release_binary: "{{ __minio_server_release_dir }}/minio"

# The build that most nodes have. Its `checksum` and `holders` are empty if no node has the release.
__minio_server_majority: "{{ ansible_play_hosts | oracle1.minio.server_binary(hostvars) }}"
# A line of sha256sum: that of the majority, else that of the controller's binary, which may not exist yet in check mode.
__minio_server_checksum: >-
  {{ __minio_server_majority.checksum or (__minio_server_artifact.sha256 | default('', true)) ~ '  ' ~ __minio_server_release_binary }}
__minio_server_lacks_binary: "{{ __minio_server_found.results[0].stdout | default('') != __minio_server_checksum }}"
__minio_server_fetched: "{{ minio_release_cache_dir }}/nodes/{{ __minio_server_checksum | split | first }}"

__minio_server_judged: "{{ minio_server_drives | oracle1.minio.server_drives(__minio_server_seen.facts.drives) }}"
__minio_server_paths: "{{ minio_server_drives | map(attribute='path') | map('regex_replace', '/+$', '') }}"
__minio_server_drives_program: "{{ __minio_server_install_dir }}/minio_drives.py"
__minio_server_empty_drives: >-
  {{ __minio_server_seen.facts.drives | oracle1.minio.server_empty_drives(minio_server_pools, inventory_hostname, hostvars) }}

# Certificates on an http address are fatal for the server, so there it looks into an empty directory.
__minio_server_served_certs_dir: "{{ minio_tls_dir if __minio_tls else '/run/minio/certs' }}"

__minio_server_config:
  version: v2
  pools: "{{ __minio_topology.config_pools }}"
__minio_server_uses_config: "{{ __minio_topology.style == 'file' }}"

# Checksums of the files; in check mode that of ca.crt is the one that would be there.
__minio_server_trusted: >-
  {{ (__minio_server_seen.facts.certificates.authorities
  or ([__minio_ca | hash('sha1')] if ansible_check_mode and __minio_ca else [])) if __minio_tls else [] }}

# The built-in key, unless the operator's settings name another or a key service.
__minio_server_key_file: /etc/minio/encryption.key
__minio_server_has_key: >-
  {{ minio_server_encryption != 'none'
  and minio_server_settings.keys() | select('match', 'MINIO_KMS_(SECRET_KEY|SECRET_KEY_FILE|KES_ENDPOINT|SERVER)$') | length == 0 }}

# MINIO_OPTS may differ between nodes, everything else must be the same: the server compares it at boot.
__minio_server_opts:
  - --address {{ minio_server_listen_address }}:{{ minio_server_api_port }}
  - --console-address {{ minio_server_listen_address }}:{{ minio_server_console_port }}
  - --certs-dir {{ __minio_server_served_certs_dir }}
  # One JSON object per line in the journal, whose errors would otherwise be blocks of many lines.
  - --json
  - "{{ '--config ' ~ __minio_server_config_file if __minio_server_uses_config else '' }}"
__minio_server_own:
  MINIO_ROOT_USER: "{{ minio_server_root_user }}"
  MINIO_ROOT_PASSWORD: "{{ minio_server_root_password }}"
  MINIO_VOLUMES: "{{ none if __minio_server_uses_config else __minio_topology.volumes | join(' ') }}"
  MINIO_OPTS: "{{ __minio_server_opts | select | join(' ') }}"
  # Always set: the environment overrides `mc admin config set storage_class`.
  MINIO_STORAGE_CLASS_STANDARD: "{{ 'EC:' ~ __minio_topology.parity if __minio_topology.drives > 1 else none }}"
  MINIO_STORAGE_CLASS_INLINE_BLOCK: "{{ none if minio_server_inline_objects is not none and minio_server_inline_objects | bool else '0' }}"
  # Only builds with the fix of DATA-5 read it, and then ignore that 0. So a rollback switches inline data off by itself.
  ORACLE1_INLINE_OBJECTS: "{{ 'on' if minio_server_inline_objects is none or minio_server_inline_objects | bool else 'off' }}"
  MINIO_KMS_SECRET_KEY_FILE: "{{ __minio_server_key_file if __minio_server_has_key else none }}"
  MINIO_KMS_AUTO_ENCRYPTION: >-
    {{ 'on' if minio_server_encryption == 'all' and 'MINIO_KMS_AUTO_ENCRYPTION' not in minio_server_settings else none }}
  MINIO_DOMAIN: "{{ minio_domain if minio_domain and 'MINIO_DOMAIN' not in minio_server_settings else none }}"
  # Longer than nginx waits for a client, so that nginx alone ends a pause. The server's default is 30 seconds.
  MINIO_IDLE_TIMEOUT: "{{ none if 'MINIO_IDLE_TIMEOUT' in minio_server_settings else (__minio_client_timeout | int + 30) ~ 's' }}"
  MINIO_UPDATE: "off"
  # Not read by the server: shows in the process which configuration file it was started with.
  ORACLE1_CONFIG_REVISION: "{{ __minio_server_config | to_json | hash('sha256') if __minio_server_uses_config else none }}"
  # Not read either: the server reads its authorities when it starts, and here the process shows which.
  ORACLE1_CA_REVISION: "{{ __minio_server_trusted | join | hash('sha256') if __minio_server_trusted else none }}"

# What check mode has not written, so that it shows the plan that the run will make.
__minio_server_foreseen: "{{ (__minio_server_kept | default({})).paths | default([]) if ansible_check_mode else [] }}"
__minio_server_pending: >-
  {{ (['binary'] if __minio_server_binary in __minio_server_foreseen or __minio_server_copy | default({}) is changed else [])
  + (['unit'] if __minio_server_unit_file in __minio_server_foreseen else []) }}
__minio_server_pending_environment: >-
  {{ lookup('oracle1.minio.template', 'environment.j2') if __minio_server_environment_file in __minio_server_foreseen else '' }}

__minio_server_play_nodes: "{{ __minio_nodes | select('in', __minio_server_present | default(ansible_play_hosts)) | list }}"
__minio_server_plan: >-
  {{ dict(__minio_server_play_nodes | zip(__minio_server_play_nodes | map('extract', hostvars, '__minio_server_state')))
  | oracle1.minio.server_plan(__minio_nodes, __minio_topology,
  added=__minio_server_added | default(none) if __minio_balancers else none, drained=__minio_server_drained,
  restart_all=__minio_server_restart_all | default(false), together=__minio_server_together | default(''),
  allow_down=minio_server_allow_down | bool, defer=__minio_is_frozen,
  allow_outage=not __minio_server_restart_all | default(false) or minio_server_allow_outage | bool) }}
__minio_server_blocked: "{{ __minio_server_state.reasons | oracle1.minio.blocking_changes }}"
__minio_server_checks: >-
  {{ __minio_server_round | default({}) | oracle1.minio.server_checks(__minio_server_action, repeated=__minio_server_again is defined) }}
__minio_server_drained: "{{ hostvars[(__minio_balancers + __minio_nodes)[0]].minio_lb_drained | default([]) }}"

# Only what still helps on kernels since 5.10; docs/hosts.md says what is left out of the vendor's list, and why.
__minio_server_sysctl:
  vm.swappiness: 1
  vm.vfs_cache_pressure: 50
  vm.dirty_background_ratio: 3
  vm.dirty_ratio: 10
  net.core.somaxconn: 16384
  net.core.netdev_max_backlog: 16384
  net.core.rmem_max: 4194304
  net.core.wmem_max: 4194304
  net.ipv4.tcp_max_syn_backlog: 16384
  net.ipv4.tcp_slow_start_after_idle: 0
  net.ipv4.tcp_mtu_probing: 1
__minio_server_kernel_files:
  /sys/kernel/mm/transparent_hugepage/enabled: madvise
  /sys/kernel/mm/transparent_hugepage/defrag: defer+madvise
  /sys/kernel/mm/transparent_hugepage/khugepaged/max_ptes_none: 0

__minio_server_verbs:
  started: Start the server where it is down
  spared: Wait until the others can do without the server
  restarted: Restart the server when the others can do without it
  serving: Wait until the server serves and sees all drives

# The files of a node, in the order in which they are written. Tasks flatten the list.
__minio_server_files:
  - "{{ __minio_server_names }}"
  - "{{ __minio_server_drive_files }}"
  - {path: "{{ __minio_server_binary }}", state: link, target: "{{ __minio_server_release_binary }}"}
  - "{{ __minio_server_config_files if __minio_server_uses_config else [] }}"
  - "{{ __minio_server_key_files if __minio_server_has_key else [] }}"
  - path: "{{ __minio_server_environment_file }}"
    secret: "{{ lookup('oracle1.minio.template', 'environment.j2') }}"
    group: "{{ minio_server_group }}"
    mode: "0640"
  - path: "{{ __minio_server_unit_file }}"
    content: "{{ lookup('oracle1.minio.template', 'minio.service.j2') }}"
    validate: >-
      sh -c 'd=$(mktemp -d) && cp %s $d/{{ __minio_server_unit }} && systemd-analyze verify $d/{{ __minio_server_unit }};
      r=$?; rm -r $d; exit $r'
# The server opens it without updating its access time, which only the owner may. The unit makes /etc read-only.
__minio_server_config_files:
  - {path: "{{ __minio_server_config_file | dirname }}", state: directory}
  - path: "{{ __minio_server_config_file }}"
    content: "{{ lookup('oracle1.minio.template', 'config.yml.j2') }}"
    owner: "{{ minio_server_user }}"
    group: "{{ minio_server_group }}"
    mode: "0400"
__minio_server_key_files:
  - {path: "{{ __minio_server_key_file | dirname }}", state: directory}
  - path: "{{ __minio_server_key_file }}"
    secret: "{{ minio_server_encryption_key ~ '\n' }}"
    owner: "{{ minio_server_user }}"
    group: "{{ minio_server_group }}"
    mode: "0400"
    # Never replaced: nothing else opens what is encrypted.
    validate: test ! -e {{ __minio_server_key_file }}
# Names of the nodes in /etc/hosts.
__minio_server_name_block:
  path: /etc/hosts
  state: block
  marker: MinIO nodes of {{ minio_cluster_name }}
__minio_server_names: >-
  {{ [__minio_server_name_block | combine({'content': lookup('oracle1.minio.template', 'hosts.j2')})]
  if minio_server_manage_hosts_file | bool else [__minio_server_name_block | combine({'content': ''})] if __minio_server_block_is_unused else [] }}
# Switched off, the block goes as soon as every node's name resolves without it.
__minio_server_block_is_unused: "{{ __minio_preflight_host.facts.only_in_block | default(none) == [] }}"
# What destroy.yml removes. The mark of whose MinIO it is goes last, so that a run that was interrupted is finished by the next.
__minio_server_removed:
  - "{{ __minio_server_name_block | combine({'content': ''}) }}"
  - {path: "{{ __minio_server_environment_file }}", state: absent}
  - {path: "{{ __minio_server_config_file | dirname }}", state: absent}
  - {path: "{{ __minio_server_binary }}", state: absent}
  # Somebody may have had something there before.
  - {path: "{{ __minio_server_install_dir }}", state: "{{ 'directory' if __minio_server_seen.facts.programs.minio.before else 'absent' }}"}
  - {path: /var/lib/minio-queue, state: absent}
  - {path: "{{ __minio_server_unit_file }}", state: absent}

__minio_server_drive_files:
  - {path: "{{ __minio_server_install_dir }}", state: directory}
  - {path: "{{ __minio_server_drives_program }}", content: "{{ lookup('ansible.builtin.file', 'minio_drives.py', rstrip=false) }}"}
  # The marker of stop.yml is still there if the server was started by hand afterwards.
  - {path: "{{ __minio_server_install_dir }}/stopped", state: absent}
  - >-
    {{ __minio_server_empty_drives | oracle1.minio.server_drive_files(__minio_server_install_dir ~ '/new-drives',
    buckets=__minio_server_new_drive_buckets | default([]), owner=minio_server_user, group=minio_server_group) }}

# --- The healer --------------------------------------------------------------------------------------------------------

__minio_healer_unit: minio-healer.service
__minio_healer_unit_file: /etc/systemd/system/{{ __minio_healer_unit }}
__minio_healer_program_dir: /usr/local/lib/minio_healer
__minio_healer_settings_file: /etc/minio/healer.json
# A single drive has nothing to heal from.
__minio_healer_wanted: "{{ __minio_topology.drives > 1 and (minio_server_auto_heal | bool or __minio_healer_scrub_days | int > 0) }}"
__minio_healer_scrub_days: "{{ minio_server_scrub_days if inventory_hostname == __minio_nodes[0] else 0 }}"
__minio_healer_settings:
  endpoint: "{{ inventory_hostname | oracle1.minio.url(__minio_scheme, minio_server_api_port) }}"
  peers: "{{ __minio_nodes | reject('eq', inventory_hostname) | map('oracle1.minio.url', __minio_scheme, minio_server_api_port) | list }}"
  ca_path: "{{ __minio_ca_file if __minio_tls else none }}"
  # Root may have no access, and the other administrator may not exist yet.
  accounts: "{{ [[minio_api_access_key, minio_api_secret_key], [minio_server_root_user, minio_server_root_password]] | unique }}"
  repair: "{{ minio_server_auto_heal | bool }}"
  scrub_days: "{{ __minio_healer_scrub_days | int }}"
  scrub_mib_per_second: "{{ [minio_server_scrub_mib_per_second | int, 1] | max }}"
# The program is these files of plugins/module_utils.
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
# Tasks flatten the list.
__minio_healer_files:
  - {path: "{{ __minio_healer_package }}/_api", state: directory}
  - {path: "{{ __minio_healer_package }}/_node", state: directory}
  - {path: "{{ __minio_healer_settings_file | dirname }}", state: directory}
  - "{{ __minio_healer_sources | oracle1.minio.healer_files(__minio_healer_package) }}"
  - {path: "{{ __minio_healer_settings_file }}", secret: "{{ (__minio_healer_settings | to_nice_json ~ '\n') | string }}", mode: "0600"}
  - {path: "{{ __minio_healer_unit_file }}", content: "{{ lookup('oracle1.minio.template', 'minio-healer.service.j2') }}"}
# The healer restarts when one of these files changes.
__minio_healer_read: >-
  {{ [__minio_healer_settings_file, __minio_healer_unit_file] + [__minio_healer_package] | product(__minio_healer_sources) | map('join', '/') }}
__minio_healer_removed:
  - {path: "{{ __minio_healer_unit_file }}", state: absent}
  - {path: "{{ __minio_healer_settings_file }}", state: absent}
  - {path: "{{ __minio_healer_program_dir }}", state: absent}
  - {path: "{{ __minio_healer_state_dir }}", state: absent}

# --- The client mc -----------------------------------------------------------------------------------------------------

# Releases in one directory each, the link that selects one, and the configuration that only root reads.
__minio_client_install_dir: /opt/minio/client
__minio_client_link: /usr/local/bin/mc
__minio_client_config_dir: /root/.mc
__minio_client_binary: "{{ ((__minio_artifacts.client | default({}))[__minio_architecture] | default({})).path | default('', true) }}"
__minio_client_release_dir: "{{ __minio_client_install_dir }}/{{ minio_release_client }}"

# The floating address, the balancer on this node, another balancer, or the node itself.
__minio_client_host: >-
  {{ inventory_hostname if __minio_is_balancer or not __minio_balancers else __minio_balancers | first }}
__minio_client_url: >-
  {{ (minio_lb_address if minio_lb_address and __minio_balancers else hostvars[__minio_client_host] | oracle1.minio.peer_address)
  | oracle1.minio.url(__minio_scheme, __minio_entry_port) }}

__minio_client_alias:
  url: "{{ __minio_client_url }}"
  accessKey: "{{ minio_api_access_key }}"
  secretKey: "{{ minio_api_secret_key }}"
  api: S3v4
  path: auto

__minio_client_ca_file: "{{ __minio_client_config_dir }}/certs/CAs/{{ minio_cluster_name }}.crt"
# Tasks flatten the list.
__minio_client_files:
  - {path: "{{ __minio_client_link }}", state: link, target: "{{ __minio_client_release_dir }}/mc"}
  - {path: "{{ __minio_client_ca_file | dirname }}", state: directory, mode: "0700"}
  - "{{ [{'path': __minio_client_ca_file, 'content': __minio_ca}] if __minio_ca else [] }}"
  - path: "{{ __minio_client_config_dir }}/config.json"
    state: json
    mode: "0600"
    secret: "{{ {'version': '10', 'aliases': {minio_cluster_name: __minio_client_alias}} | to_json }}"
__minio_client_removed:
  - {path: "{{ __minio_client_link }}", state: absent}
  - {path: "{{ __minio_client_install_dir }}", state: absent}
  - {path: "{{ __minio_client_ca_file }}", state: absent}
  - path: "{{ __minio_client_config_dir }}/config.json"
    state: json
    mode: "0600"
    content: "{{ {'aliases': {minio_cluster_name: none}} | to_json }}"
