---
# Prefer the system Python, unless ansible_python_interpreter or ansible.cfg names another. Ansible would otherwise pick the newest Python on the
# host, which lacks the distribution's packages.
ansible_interpreter_python_fallback: [/usr/bin/python3, python3]

# Header of every templated file. We avoid ansible_managed, because it may contain a date, user or host name, which would change all files and restart
# their services on every run.
__minio_managed: Ansible managed

# The tags of this run, without those whose steps change neither a host nor the cluster.
__minio_changing_tags: "{{ ansible_run_tags | difference(['preflight', 'release', 'verify']) }}"
# Whether this run updates services, and therefore ports and certificates. The tag `configure` only calls the API.
__minio_prepares: "{{ __minio_changing_tags not in [[], ['configure']] }}"

# The hosts of each inventory group, sorted so that reordering the inventory changes no generated file.
__minio_servers: "{{ groups['minio_server'] | default([]) | sort }}"
__minio_balancers: "{{ groups['minio_lb'] | default([]) | sort }}"
__minio_monitors: "{{ groups['minio_monitoring'] | default([]) | sort }}"
__minio_has_exporters: "{{ (__minio_monitors + groups['minio_exporters'] | default([])) | length > 0 }}"
__minio_hosts: "{{ (__minio_servers + __minio_balancers + __minio_monitors) | unique }}"
# minio_server_pools, with the hosts in the order of the first installation, even if the inventory was reordered since. Preflight
# reads that order from the hosts.
__minio_pools: "{{ minio_server_pools | oracle1.minio.ordered_pools(__minio_run.order | default([])) }}"
# Whether no earlier play has queried and locked the hosts of this one. The first host answers for all, so that they run the same tasks.
__minio_is_alone: >-
  {% set run = hostvars[ansible_play_hosts[0]].__minio_run | default({'hosts': []}) -%}
  {{ __minio_prepares and (ansible_play_hosts is not subset(run.hosts) or run.needs in ['', 'api']) }}
# Whether no earlier play has resolved the hosts' names.
__minio_lacks_addresses: >-
  {% set first = hostvars[ansible_play_hosts[0]] -%}
  {{ __minio_prepares and first.__minio_preflight_host.facts is not defined and first.__minio_host_state.facts is not defined }}
__minio_down: "{{ __minio_run.down | default([]) }}"
# Whether changes to MinIO's configuration are postponed on all nodes because a node is down. minio_server_allow_down overrides this.
__minio_is_frozen: "{{ __minio_run.frozen | default(false) and not minio_server_allow_down | default(false) | bool }}"
__minio_nodes: "{{ __minio_pools | map(attribute='hosts') | flatten | unique }}"
__minio_is_server: "{{ inventory_hostname in groups['minio_server'] | default([]) }}"
__minio_is_balancer: "{{ inventory_hostname in __minio_balancers }}"
__minio_is_monitor: "{{ inventory_hostname in __minio_monitors }}"
# Whether the role minio_server writes the names of the nodes into /etc/hosts.
__minio_names_are_written: "{{ minio_server_manage_hosts_file | default(minio_vpn | bool) | bool }}"
# Erasure sets, parity and quorum of the pools.
__minio_topology: >-
  {{ __minio_pools | oracle1.minio.topology(scheme=__minio_scheme, port=minio_server_api_port | int, parity=minio_server_parity,
  allow_node_loss=true, set_drive_count=minio_server_settings.MINIO_ERASURE_SET_DRIVE_COUNT | default(none)) }}
# Whether playbooks/adopt.yml is taking over an existing MinIO in place, on the same hosts.
__minio_is_adopted: "{{ minio_configure_manifest_old_root is defined and groups['minio_old'] is not defined }}"

__minio_tls: "{{ minio_tls_source != 'none' }}"
# Group that may read the host's TLS key. MinIO, Prometheus and Grafana are members.
__minio_tls_group: minio-tls
__minio_scheme: "{{ 'https' if __minio_tls else 'http' }}"
# The arguments with which this node times the responses of others (plugins/module_utils/_node/response_times.py).
__minio_timed:
  own: "{{ inventory_hostname }}"
  urls: "{{ dict(__minio_nodes | zip(__minio_nodes | map('oracle1.minio.url', __minio_scheme, minio_server_api_port))) }}"
# CA bundle on each host for verifying the cluster's certificates.
__minio_ca_file: "{{ minio_tls_dir }}/CAs/ca.crt"
# The PEM text of the cluster's CA bundle, for the hosts and the controller. Empty means the system trust store.
__minio_ca: >-
  {{ __minio_tls_ca.bundle if minio_tls_source == 'private_ca'
  else lookup('ansible.builtin.file', minio_tls_ca_file | expanduser | realpath, rstrip=false) if __minio_tls and minio_tls_ca_file else '' }}
# The TLS certificates that this run has read from each host. During a CA rotation, they show which CAs a host trusts and which CA signed its certificate.
__minio_tls_hosts: "{{ __minio_hosts | oracle1.minio.host_certificates(hostvars) }}"
# The private CA: its key, its certificate and the bundle to trust. During a CA rotation, rotate_ca.yml sets __minio_tls_phase to the current step.
__minio_tls_ca: "{{ lookup('oracle1.minio.authority', hosts=__minio_tls_hosts, phase=__minio_tls_phase | default('keep'), may_replace=__minio_is_whole) }}"
# Whether this run deploys all services on all hosts that answer, and then applies the manifest.
__minio_is_whole: >-
  {{ __minio_is_site is defined and ansible_limit is not defined and 'all' in ansible_run_tags and not __minio_is_frozen
  and not ansible_skip_tags | intersect(['server', 'minio_server_service', 'lb', 'tls']) }}

# Removes the digest that playbooks/_end.yml records. A run does this before it gives a host other credentials.
__minio_undeployed: [{path: /run/oracle1-minio-deployed, state: absent}]

# The monitoring and backup accounts and their policies, also those of linked sites. Roles manage them, so they are never pruned.
__minio_own_accounts: [prometheus, oracle1-prometheus, oracle1-prometheus-*, oracle1-backup, oracle1-backup-*]
# The users among them that may exist. If the role minio_configure has just read all users, no other role needs to look for a missing one.
__minio_possible_accounts: >-
  {{ hostvars[__minio_servers[0]].__minio_configure_applied.kept_users | default(['prometheus', 'oracle1-backup']) }}

# Connection options for all modules that call the S3 or admin API.
__minio_api:
  endpoint: "{{ minio_api_endpoint }}"
  access_key: "{{ minio_api_access_key }}"
  secret_key: "{{ minio_api_secret_key }}"
  # The CA bundle for API calls. It includes minio_tls_extra_authorities, because some modules also connect to replication peers.
  ca_content: "{{ __minio_ca and __minio_ca ~ '\n' ~ minio_tls_extra_authorities | default('') }}"
  proxy_command: "{{ minio_api_proxy_command }}"
  drill: "{{ minio_drill | bool }}"
# The account with which the cluster reaches minio_backup_site.
__minio_backup_site_account:
  endpoint: "{{ minio_backup_site.endpoint }}"
  access_key: "{{ minio_backup_site.access_key | default('replicator') }}"
  secret_key: "{{ minio_backup_site.secret_key }}"
# MinIO admin credentials for modules that run on the nodes. Empty if the admin is MinIO's root user: the modules then read the
# root credentials from the running MinIO process.
__minio_administrator: >-
  {{ {} if minio_api_access_key == minio_server_root_user else {'access_key': minio_api_access_key, 'secret_key': minio_api_secret_key} }}

# The names of the variables that are merged into one manifest.
__minio_manifest_names: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"
# Problems and warnings about variables that one level of the inventory defines twice.
__minio_duplicates: "{{ lookup('oracle1.minio.preflight_options', duplicates=true) }}"
# The content of minio_configure_manifest_file as {path: content}. Empty if that variable is not set.
__minio_manifest_file: >-
  {{ {minio_configure_manifest_file: lookup('oracle1.minio.manifest_file', minio_configure_manifest_file)}
  if minio_configure_manifest_file | default('') else {} }}

# The hosts, addresses and port that clients connect to.
__minio_entry_hosts: "{{ __minio_balancers or __minio_servers }}"
__minio_entries: >-
  {{ [minio_lb_address] if minio_lb_address and __minio_balancers
  else __minio_entry_hosts | map('extract', hostvars) | map('oracle1.minio.peer_address', true) | list if minio_api_proxy_command
  else __minio_entry_hosts | map('extract', hostvars) | map('oracle1.minio.entry_address') | list }}
__minio_entry_port: "{{ minio_lb_port if __minio_balancers else minio_server_api_port }}"
# Seconds that a client can be idle during an upload or a download before its connection is closed.
__minio_client_timeout: 120
# This port has two uses. TCP, on loopback: nginx's status page, for the metrics collector.
# UDP: load balancers exchange lists of client connections, to reset them after a VIP failover.
__minio_lb_status_port: 9145
# Loopback port of the helper service that makes nginx pause client requests while all nodes restart at once.
__minio_lb_hold_port: 9147
# The public certificate and its challenges. SELinux lets nginx read this directory.
__minio_lb_acme_dir: /etc/nginx/minio_lb_acme
# TCP and UDP port on which several Alertmanagers share their silences, and the log of sent messages.
__minio_gossip_port: 9148
__minio_gossips: "{{ __minio_is_monitor and __minio_monitors | length > 1 }}"

# Ports of this host that other hosts connect to.
__minio_open_ports: >-
  {{ (([minio_server_api_port, minio_server_console_port] if __minio_is_server else [])
  + ([minio_watchdog_vote_port] if __minio_is_server else [])
  + ([minio_lb_port, minio_lb_console_port] if __minio_is_balancer else [])
  + ([80] if __minio_is_balancer and minio_lb_acme_names else [])
  + ([minio_prometheus_node_port] if __minio_has_exporters else [])
  + ([__minio_gossip_port] if __minio_gossips else [])
  + ([minio_prometheus_port, minio_prometheus_alertmanager_port, minio_grafana_port] if __minio_is_monitor else [])) | map('int') | list }}

# The names that this host resolves, and the addresses that it connects to. Each task that registers __minio_host_state must ask for them.
__minio_peer_query: "{{ __minio_hosts | oracle1.minio.host_facts_query(hostvars, {}, __minio_servers if __minio_is_server else []) }}"
# The IP addresses of each host (plugins/plugin_utils/_network/addresses.py), from the facts and the DNS results of all hosts.
__minio_addresses: "{{ __minio_hosts | oracle1.minio.host_addresses(hostvars, **__minio_address_inputs) }}"
__minio_address_inputs:
  registered: "{{ '__minio_preflight_host' if __minio_preflight_host is defined else '__minio_host_state' }}"
  # Only the nodes need to have minio_server_manage_hosts_file.
  written: >-
    {{ __minio_servers if __minio_names_are_written or hostvars[__minio_servers | first].minio_server_manage_hosts_file | default(false) | bool else [] }}
  vip: "{{ minio_lb_address if __minio_balancers else '' }}"
  recorded: "{{ __minio_member.member.record.members | default({}) }}"
# Addresses that may use the admin API. The cluster's own hosts are included, because they scrape metrics and run mc.
__minio_admin_addresses: >-
  {{ (minio_admin_networks + ['127.0.0.1', '::1'] + ([minio_lb_address] if minio_lb_address else []) + __minio_addresses.values() | flatten) | unique }}
# Whom the nodes believe about a client's address. The default build reads the file each second, so a change needs no restart.
__minio_trusted_proxies: >-
  {{ ((__minio_servers + __minio_balancers) | map('extract', __minio_addresses) | flatten
  + ([minio_lb_address] if minio_lb_address and __minio_balancers else [])
  + (__minio_servers + __minio_balancers) | map('extract', hostvars) | map(attribute='minio_lb_trusted_proxies', default=[]) | flatten
  + minio_lb_trusted_proxies | default([])) | oracle1.minio.by_family }}
__minio_trusted_proxy_files:
  - {path: /etc/minio, state: directory}
  - path: /etc/minio/trusted-proxies
    content: "{{ (['# ' ~ __minio_managed] + __minio_trusted_proxies.values() | flatten + ['']) | join('\n') }}"
    mode: "0644"
# systemd hardening that all our units share. Each unit adds its own capabilities, address families and writable paths.
__minio_sandbox: |-
  ProtectSystem=strict
  ProtectHome=true
  PrivateDevices=true
  PrivateMounts=true
  PrivateTmp=true
  ProtectClock=true
  ProtectControlGroups=true
  ProtectHostname=true
  ProtectKernelLogs=true
  ProtectKernelModules=true
  ProtectKernelTunables=true
  LockPersonality=true
  MemoryDenyWriteExecute=true
  RestrictNamespaces=true
  RestrictRealtime=true
  RestrictSUIDSGID=true
  SystemCallArchitectures=native
  SystemCallFilter=@system-service
  SystemCallErrorNumber=EPERM

# Proxy environment for package managers.
__minio_proxy: >-
  {{ {'http_proxy': minio_http_proxy, 'https_proxy': minio_http_proxy, 'no_proxy': (['localhost', '127.0.0.1'] + minio_no_proxy) | join(',')}
  if minio_http_proxy else {} }}

__minio_architecture: >-
  {{ {'x86_64': 'amd64', 'aarch64': 'arm64'}[ansible_facts.architecture] | default(ansible_facts.architecture) }}

# Directory of the MinIO binaries on the nodes. Each release has its own subdirectory, which allows a rollback.
__minio_server_install_dir: /opt/minio
# Directory of the log of writes and deletes on each node.
__minio_change_log: /var/log/minio-changes
# State directory of minio-healer, the service that heals objects after an outage. The metrics collector reads the healer's status there.
__minio_healer_state_dir: /var/lib/minio-healer

# The MinIO releases that the collection can install, with their known vulnerabilities and bugs (files/releases.yml).
__minio_releases: "{{ 'releases.yml' | oracle1.minio.table }}"
__minio_release_entries: "{{ __minio_releases.catalogue + minio_release_extra }}"
# `entries`: the installable MinIO releases, including patched builds. `release`: the name of the build to install on the nodes.
__minio_release_builds: >-
  {{ __minio_release_entries | oracle1.minio.release_builds(minio_release, minio_release_corrections, minio_release_source | default('auto'),
  minio_release_files | default({})) }}
__minio_release: "{{ __minio_release_builds.release }}"
__minio_open_advisories: >-
  {{ (__minio_release_builds.entries | selectattr('component', 'eq', 'server')
  | selectattr('release', 'eq', __minio_release) | last).advisories | default([]) }}
# Whether to look for Deny statements in bucket policies that the running server ignores, and that this build will enforce.
__minio_checks_denies: "{{ not minio_enforce_bucket_deny | bool and '.oracle1.' in __minio_release and 'ORACLE1-2026-030' not in __minio_open_advisories }}"
__minio_lockout_advice: >-
  The running server applies a Deny in a bucket policy only to anonymous requests. The new one applies it to everybody, also to root.
  Change the statements below in the manifest and on the running cluster (docs/update.md, "A Deny in a bucket policy"),
  or run again with -e minio_enforce_bucket_deny=true to have them enforced.
