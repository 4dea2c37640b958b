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
# systemd's start timeout for MinIO, in seconds. It must outlast a heal: in a rolling upgrade, node
# 1 becomes ready only after node 2 restarts, and node 2 first waits for node 1 to heal.
__minio_server_start_timeout: "{{ [2 * minio_server_heal_timeout | int, 600] | max }}"
# systemd's stop timeout for MinIO, in seconds.
__minio_server_stop_timeout: 120

# After a node starts, the role asks the admin API whether the drives are connected again. If the
# API refuses the query, the role waits this many seconds instead. MinIO tries to reconnect every 15
# seconds (a patched build every 2). 0 disables both the query and the wait.
__minio_server_settle_seconds: 17
# Seconds to wait until the node can stop without losing quorum.
__minio_server_guard_timeout: 120

# The CPU architectures for which MinIO binaries are needed: those of the nodes whose facts are known. If it is empty, the controller's architecture is used.
__minio_release_architectures: "{{ groups['minio_server'] | default([]) | map('extract', hostvars, ['ansible_facts', 'architecture']) | select('defined') }}"
__minio_release_wanted:
  - {component: server, release: "{{ __minio_release }}", architectures: "{{ __minio_release_architectures }}"}
  - {component: client, release: "{{ minio_release_client }}", architectures: "{{ __minio_release_architectures }}"}
# Paths of the binaries on the controller, by component and architecture.
__minio_artifacts: "{{ (__minio_release_found | default({})).artifacts | default({}) }}"

__minio_server_artifact: "{{ (__minio_artifacts.server | default({}))[__minio_architecture] | default({}) }}"
__minio_server_release_dir: "{{ __minio_server_install_dir }}/{{ __minio_server_artifact.release | default('', true) or __minio_release }}"
__minio_server_release_binary: "{{ __minio_server_release_dir }}/minio"

# The different binaries that the nodes have selected, as lines of sha256sum. '' stands for a damaged binary, or a node that this run has not read.
__minio_server_binaries: "{{ __minio_nodes | map('extract', hostvars) | map(attribute='__minio_server_seen.facts.binary', default='') | unique }}"
# The MinIO binary that most nodes have: its `checksum`, and those nodes as `holders`. Both are empty if no node has the release.
__minio_server_majority: "{{ ansible_play_hosts | oracle1.minio.server_binary(hostvars) }}"
# The expected checksum of the MinIO binary, as a line of sha256sum. It is taken from the binary that most nodes have, or else from the controller's binary.
__minio_server_checksum: >-
  {{ __minio_server_majority.checksum or (__minio_server_artifact.sha256 | default('', true)) ~ '  ' ~ __minio_server_release_binary }}
__minio_server_lacks_binary: "{{ __minio_server_found.results[0].stdout | default('') != __minio_server_checksum }}"
__minio_server_fetched: "{{ minio_release_cache_dir }}/nodes/{{ __minio_server_checksum | split | first }}"

__minio_server_drive_plan: "{{ minio_server_drives | oracle1.minio.server_drives(__minio_server_seen.facts.drives) }}"
__minio_server_paths: "{{ minio_server_drives | map(attribute='path') | map('regex_replace', '/+$', '') }}"
__minio_server_drives_program: "{{ __minio_server_install_dir }}/minio_drives.py"
__minio_server_drive_rules: /etc/udev/rules.d/99-minio-drives.rules
__minio_server_drive_unit_file: /etc/systemd/system/minio-drive@.service
__minio_server_dead_drives_file: /etc/systemd/system/minio-dead-drives.service
__minio_server_empty_drives: >-
  {{ __minio_server_seen.facts.drives | oracle1.minio.server_empty_drives(minio_server_pools, inventory_hostname, hostvars) }}

# The directory for MinIO's --certs-dir. Without TLS it is an empty one, because MinIO exits if it finds certificates while its endpoints use http.
__minio_server_served_certs_dir: "{{ minio_tls_dir if __minio_tls else '/run/minio/certs' }}"

__minio_server_config:
  version: v2
  pools: "{{ __minio_topology.config_pools }}"
__minio_server_uses_config: "{{ __minio_topology.style == 'file' }}"

# Checksums of the CA files that MinIO trusts on this node. In check mode on a new host, this is the checksum that ca.crt would have.
__minio_server_trusted: >-
  {{ (__minio_server_seen.facts.certificates.authorities
  or ([__minio_ca | hash('sha1')] if ansible_check_mode and __minio_ca else [])) if __minio_tls else [] }}

# File with the key for encryption at rest. It is used unless minio_server_settings configures another key or a KMS.
__minio_server_key_file: "{{ __minio_server_key_dir }}/{{ lookup('oracle1.minio.encryption_keys').file }}"
__minio_server_key_dir: /etc/minio
__minio_server_has_key: >-
  {{ minio_server_encryption != 'none'
  and minio_server_settings.keys() | select('match', 'MINIO_KMS_(SECRET_KEY|SECRET_KEY_FILE|KES_ENDPOINT|SERVER)$') | length == 0 }}

# MinIO's command line options (MINIO_OPTS). Only these are allowed to differ between nodes: MinIO compares all other settings with its peers at startup.
__minio_server_opts:
  - --address {{ minio_server_listen_address }}:{{ minio_server_api_port }}
  - --console-address {{ minio_server_listen_address }}:{{ minio_server_console_port }}
  - --certs-dir {{ __minio_server_served_certs_dir }}
  # Log one JSON object per line. Errors would otherwise span many lines of the journal.
  - --json
  - "{{ '--config ' ~ __minio_server_config_file if __minio_server_uses_config else '' }}"
# A drill sends nothing to the real cluster's receivers, and does not share its etcd.
__minio_server_settings: >-
  {{ minio_server_settings | dict2items | rejectattr('key', 'match', 'MINIO_(NOTIFY|AUDIT|LOGGER|ETCD)_(?!.*_(?i:drill)$)') | items2dict
  if minio_drill | bool else minio_server_settings }}
__minio_server_own:
  MINIO_ROOT_USER: "{{ minio_server_root_user }}"
  MINIO_ROOT_PASSWORD: "{{ minio_server_root_password }}"
  MINIO_VOLUMES: "{{ none if __minio_server_uses_config else __minio_topology.volumes | join(' ') }}"
  MINIO_OPTS: "{{ __minio_server_opts | select | join(' ') }}"
  # Always set the parity here, because the environment overrides `mc admin config set storage_class`.
  MINIO_STORAGE_CLASS_STANDARD: "{{ 'EC:' ~ __minio_topology.parity if __minio_topology.drives > 1 else none }}"
  # '0' stops MinIO from storing small objects inline (inside their metadata file). Inline storage
  # is unsafe without this collection's patches (bug DATA-5 in docs/patches.md).
  MINIO_STORAGE_CLASS_INLINE_BLOCK: "{{ none if minio_server_inline_objects is not none and minio_server_inline_objects | bool else '0' }}"
  # The value 'on' enables inline storage despite MINIO_STORAGE_CLASS_INLINE_BLOCK=0. Only patched
  # builds read this variable, so it can stay set after a rollback to an unpatched build.
  ORACLE1_INLINE_OBJECTS: "{{ 'on' if minio_server_inline_objects is none or minio_server_inline_objects | bool else 'off' }}"
  ORACLE1_CHANGE_LOG: "{{ __minio_change_log }}"
  ORACLE1_CHANGE_LOG_MIB: "{{ minio_server_change_log_mib | int }}"
  # Without the default, so that a cluster on a pinned build needs no restart for it.
  ORACLE1_SET_ASIDE_DAYS: "{{ none if minio_server_set_aside_days | int == 7 else minio_server_set_aside_days | int }}"
  ORACLE1_OPTIONAL_APIS: "{{ minio_server_optional_apis | sort | join(',') or none }}"
  MINIO_KMS_SECRET_KEY_FILE: "{{ __minio_server_key_file if __minio_server_has_key else none }}"
  MINIO_KMS_AUTO_ENCRYPTION: >-
    {{ 'on' if minio_server_encryption == 'all' and 'MINIO_KMS_AUTO_ENCRYPTION' not in minio_server_settings else none }}
  MINIO_DOMAIN: "{{ minio_domain if minio_domain and 'MINIO_DOMAIN' not in minio_server_settings else none }}"
  # MinIO's idle timeout (30 seconds by default) is set above nginx's client timeout, so that only nginx ends an idle transfer.
  MINIO_IDLE_TIMEOUT: "{{ none if 'MINIO_IDLE_TIMEOUT' in minio_server_settings else (__minio_client_timeout | int + 30) ~ 's' }}"
  MINIO_UPDATE: "off"
  # The mark of a test cluster. The admin API shows it, and the modules of a drill refuse a server without it.
  MINIO_DRILL: "{{ 'on' if minio_drill | bool else none }}"
  # Checksum of MinIO's configuration file. MinIO ignores this variable; the role reads it from the running process to see whether a restart is needed.
  ORACLE1_CONFIG_REVISION: "{{ __minio_server_config | to_json | hash('sha256') if __minio_server_uses_config else none }}"
  # Checksum of the trusted CA certificates, which MinIO loads only at startup. The role reads it from the running process to see whether a restart is needed.
  ORACLE1_CA_REVISION: "{{ __minio_server_trusted | join | hash('sha256') if __minio_server_trusted else none }}"

# In check mode, the paths of MinIO's files that a real run would change. They let check mode show the restarts that a real run would make.
__minio_server_pending_paths: "{{ (__minio_server_kept | default({})).paths | default([]) if ansible_check_mode else [] }}"
__minio_server_pending: >-
  {{ (['binary'] if __minio_server_binary in __minio_server_pending_paths or __minio_server_copy | default({}) is changed else [])
  + (['unit'] if __minio_server_unit_file in __minio_server_pending_paths else []) }}
__minio_server_pending_environment: >-
  {{ lookup('oracle1.minio.template', 'environment.j2') if __minio_server_environment_file in __minio_server_pending_paths else '' }}

__minio_server_play_nodes: "{{ __minio_nodes | select('in', __minio_server_present | default(ansible_play_hosts)) | list }}"
__minio_server_plan: >-
  {{ dict(__minio_server_play_nodes | zip(__minio_server_play_nodes | map('extract', hostvars, '__minio_server_state')))
  | oracle1.minio.server_plan(__minio_nodes, __minio_topology,
  added=__minio_server_added | default(none) if __minio_balancers else none, drained=__minio_server_drained,
  restart_all=__minio_server_restart_all | default(false), together=__minio_server_together | default(''),
  allow_down=minio_server_allow_down | bool, defer=__minio_is_frozen,
  excluded=__minio_nodes | difference(ansible_play_hosts_all + __minio_down), is_maintenance=__minio_server_is_maintenance is defined,
  allow_outage=not __minio_server_restart_all | default(false) or minio_server_allow_outage | bool) }}
__minio_server_blocked: "{{ __minio_server_state.reasons | oracle1.minio.blocking_changes }}"
__minio_server_checks: >-
  {{ __minio_server_round | default({}) | oracle1.minio.server_checks(__minio_server_action, repeated=__minio_server_again is defined) }}
__minio_server_drained: "{{ hostvars[(__minio_balancers + __minio_nodes)[0]].minio_lb_drained | default([]) }}"

# Kernel settings for the nodes: only those that still help on kernel 5.10 and later. docs/hosts.md explains which of MinIO's recommendations are left out.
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
  started: Start MinIO if it is stopped
  spared: Wait until the node is safe to stop
  held: Hold the requests of direct clients if the server is unpatched
  restarted: Restart MinIO once the node is safe to stop
  serving: Wait until MinIO is healthy and sees all drives

# The files that this role writes on a node, in the order in which they are written. The list is
# nested; the tasks flatten it.
__minio_server_files:
  - "{{ __minio_server_names }}"
  - "{{ __minio_server_drive_files }}"
  - {path: "{{ __minio_server_binary }}", state: link, target: "{{ __minio_server_release_binary }}"}
  - "{{ __minio_server_config_files if __minio_server_uses_config else [] }}"
  - "{{ __minio_server_key_files if __minio_server_has_key else [] }}"
  - "{{ __minio_trusted_proxy_files }}"
  - "{{ __minio_server_graph_files if __minio_monitors else [{'path': __minio_server_graph_file, 'state': 'absent'}] }}"
  - path: "{{ __minio_server_environment_file }}"
    secret: "{{ lookup('oracle1.minio.template', 'environment.j2') }}"
    group: "{{ minio_server_group }}"
    mode: "0640"
  - path: "{{ __minio_server_unit_file }}"
    content: "{{ lookup('oracle1.minio.template', 'minio.service.j2') }}"
    # systemd only warns of a line that it cannot read. It names the line, so a warning from the user's directives on is an error.
    validate: >-
      sh -c 'd=$(mktemp -d) && u=$d/{{ __minio_server_unit }} && cp %s $u && systemd-analyze verify $u 2>$d/said; r=$?; sed "s|$d/||" $d/said;
      n=$(sed -n "/^# minio_server_directives$/=" $u); for l in $(sed -n "s|^$u:\([0-9]*\):.*|\1|p" $d/said); do [ $l -gt ${n:-$l} ] && r=1; done;
      rm -r $d; exit $r'
# MinIO's configuration file. The MinIO user must own the file, because the server opens it with O_NOATIME. The systemd unit still makes /etc read-only.
__minio_server_config_files:
  - {path: "{{ __minio_server_config_file | dirname }}", state: directory}
  - path: "{{ __minio_server_config_file }}"
    content: "{{ lookup('oracle1.minio.template', 'config.yml.j2') }}"
    owner: "{{ minio_server_user }}"
    group: "{{ minio_server_group }}"
    mode: "0400"
__minio_server_key_files:
  - {path: "{{ __minio_server_key_dir }}", state: directory}
  - path: "{{ __minio_server_key_file }}"
    secret: "{{ lookup('oracle1.minio.encryption_keys').text }}"
    owner: "{{ minio_server_user }}"
    group: "{{ minio_server_group }}"
    mode: "0400"
    # Never overwrite the only copy of a key, or the encrypted objects become unreadable.
    validate: sh -c 'test ! -e $0 || grep -qxFf $0 {{ __minio_server_key_dir }}/encryption-*.keys' {{ __minio_server_key_file }}
# The Prometheus servers for the console's graphs. The default build reads this file for each graph, so a change needs no restart.
__minio_server_graph_file: /etc/minio/console-prometheus.json
__minio_server_graph_files:
  - {path: "{{ __minio_server_graph_file | dirname }}", state: directory}
  - path: "{{ __minio_server_graph_file }}"
    secret: "{{ lookup('oracle1.minio.template', 'console-prometheus.json.j2') | string }}"
    group: "{{ minio_server_group }}"
    mode: "0640"
# The block in /etc/hosts that lists the names of the nodes.
__minio_server_name_block:
  path: /etc/hosts
  state: block
  marker: MinIO nodes of {{ minio_cluster_name }}
__minio_server_names: >-
  {{ [__minio_server_name_block | combine({'content': lookup('oracle1.minio.template', 'hosts.j2')})]
  if minio_server_manage_hosts_file | bool else [__minio_server_name_block | combine({'content': ''})] if __minio_server_block_is_unused else [] }}
# Whether our block in /etc/hosts can be removed, because every node name also resolves without it. Used only with minio_server_manage_hosts_file off.
__minio_server_block_is_unused: "{{ __minio_preflight_host.facts.only_in_block | default(none) == [] }}"
# Files that destroy.yml removes. The systemd unit marks MinIO as installed by this collection. It is removed last, so that the
# next run can finish an interrupted removal.
__minio_server_removed:
  - "{{ __minio_server_name_block | combine({'content': ''}) }}"
  - {path: "{{ __minio_server_environment_file }}", state: absent}
  - {path: "{{ __minio_server_config_file | dirname }}", state: absent}
  - {path: "{{ __minio_server_binary }}", state: absent}
  # Keep the installation directory if MinIO was on this host before the collection managed it.
  - {path: "{{ __minio_server_install_dir }}", state: "{{ 'directory' if __minio_server_seen.facts.programs.minio.before else 'absent' }}"}
  - {path: /var/lib/minio-queue, state: absent}
  - {path: "{{ __minio_server_drive_rules }}", state: absent}
  - {path: "{{ __minio_server_dead_drives_file }}", state: absent}
  - {path: "{{ __minio_server_drive_unit_file }}", state: absent}
  - {path: "{{ __minio_change_log }}", state: absent}
  - {path: "{{ __minio_server_unit_file }}", state: absent}

__minio_server_drive_files:
  - {path: "{{ __minio_server_install_dir }}", state: directory}
  - {path: "{{ __minio_server_drives_program }}", content: "{{ lookup('ansible.builtin.file', 'minio_drives.py', rstrip=false) }}"}
  - {path: "{{ __minio_server_drive_unit_file }}", content: "{{ lookup('oracle1.minio.template', 'minio-drive.service.j2') }}"}
  - {path: "{{ __minio_server_dead_drives_file }}", content: "{{ lookup('oracle1.minio.template', 'minio-dead-drives.service.j2') }}"}
  - {path: "{{ __minio_server_drive_rules | dirname }}", state: directory}
  - {path: "{{ __minio_server_drive_rules }}", content: "{{ lookup('oracle1.minio.template', 'drives.rules.j2') }}"}
  # Remove the marker file of stop.yml. It is left over if the server was started by hand instead of by start.yml.
  - {path: "{{ __minio_server_install_dir }}/stopped", state: absent}
  - >-
    {{ __minio_server_empty_drives | oracle1.minio.server_drive_files(__minio_server_install_dir ~ '/new-drives',
    buckets=__minio_server_new_drive_buckets | default([]), owner=minio_server_user, group=minio_server_group) }}
