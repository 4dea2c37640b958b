---
# Where Ansible looks for a host's Python, unless ansible_python_interpreter or ansible.cfg say it. By itself it would take the newest,
# which lacks the distribution's packages.
ansible_interpreter_python_fallback: [/usr/bin/python3, python3]

# First comment of every file that a template makes. ansible_managed may hold a date, a user or a computer: then every run changes all files,
# and restarts what reads them.
__minio_managed: Ansible managed

# No file depends on the order of the inventory: groups are sorted, and the nodes of a cluster that exists keep their order.
__minio_servers: "{{ groups['minio_server'] | default([]) | sort }}"
__minio_balancers: "{{ groups['minio_lb'] | default([]) | sort }}"
__minio_monitors: "{{ groups['minio_monitoring'] | default([]) | sort }}"
__minio_hosts: "{{ (__minio_servers + __minio_balancers + __minio_monitors) | unique }}"
# __minio_run is what minio_preflight/tasks/members.yml has found.
__minio_pools: "{{ minio_server_pools | oracle1.minio.ordered_pools(__minio_run.order | default([])) }}"
__minio_down: "{{ __minio_run.down | default([]) }}"
# Whether the servers stay as they are, because a node is down.
__minio_is_frozen: "{{ __minio_run.frozen | default(false) and not minio_server_allow_down | default(false) | bool }}"
__minio_nodes: "{{ __minio_pools | map(attribute='hosts') | flatten | unique }}"
__minio_is_server: "{{ inventory_hostname in groups['minio_server'] | default([]) }}"
__minio_is_balancer: "{{ inventory_hostname in __minio_balancers }}"
__minio_is_monitor: "{{ inventory_hostname in __minio_monitors }}"
# Whether the role minio_server writes the names of the nodes into /etc/hosts.
__minio_names_are_written: "{{ minio_server_manage_hosts_file | default(minio_vpn | bool) | bool }}"
# Erasure sets, parity and quorum, as oracle1.minio.topology plans them.
__minio_topology: >-
  {{ __minio_pools | oracle1.minio.topology(scheme=__minio_scheme, port=minio_server_api_port | int, parity=minio_server_parity,
  allow_node_loss=true, set_drive_count=minio_server_settings.MINIO_ERASURE_SET_DRIVE_COUNT | default(none)) }}
# Whether playbooks/adopt.yml has read the MinIO that is on this host, and it stays there.
__minio_is_adopted: "{{ minio_configure_manifest_old_root is defined and groups['minio_old'] is not defined }}"

__minio_tls: "{{ minio_tls_source != 'none' }}"
# Who may read the key of a host's certificate: the server, Prometheus and Grafana are members.
__minio_tls_group: minio-tls
__minio_scheme: "{{ 'https' if __minio_tls else 'http' }}"
# What hosts, and clients on them, verify the cluster with.
__minio_ca_file: "{{ minio_tls_dir }}/CAs/ca.crt"
# The same as text, also for the controller; empty for the authorities that it trusts anyway.
__minio_ca: >-
  {{ __minio_tls_authority.bundle if minio_tls_source == 'private_ca'
  else lookup('ansible.builtin.file', minio_tls_ca_file | expanduser | realpath, rstrip=false) if __minio_tls and minio_tls_ca_file else '' }}
# The files of every host that this run or preflight has read. They say which generations of the CA are trusted, and which one signs.
__minio_tls_hosts: "{{ __minio_hosts | oracle1.minio.host_certificates(hostvars) }}"
# rotate_ca.yml sets the phase.
__minio_tls_authority: "{{ lookup('oracle1.minio.authority', hosts=__minio_tls_hosts, phase=__minio_tls_phase | default('keep')) }}"

# What every module that asks the cluster is given.
__minio_api:
  # Before anything is asked: playbooks without preflight end here, too.
  endpoint: "{{ undef(hint=__minio_refused) if __minio_refused else minio_api_endpoint }}"
  access_key: "{{ minio_api_access_key }}"
  secret_key: "{{ minio_api_secret_key }}"
  # Some modules ask other sites, too.
  ca_content: "{{ __minio_ca and __minio_ca ~ '\n' ~ minio_tls_extra_authorities | default('') }}"
  proxy_command: "{{ minio_api_proxy_command }}"
# Variables of release 0.1.0 that have no effect any more, in words.
__minio_refused: "{{ query('ansible.builtin.varnames', '^minio_') | oracle1.minio.refused_variables }}"
# The same for modules on the nodes. They know root themselves, with the password that the live process still has.
__minio_administrator: >-
  {{ {} if minio_api_access_key == minio_server_root_user else {'access_key': minio_api_access_key, 'secret_key': minio_api_secret_key} }}

# The file with more of the manifest: its content, by its path.
__minio_manifest_file: >-
  {{ {minio_configure_manifest_file: lookup('oracle1.minio.manifest_file', minio_configure_manifest_file)}
  if minio_configure_manifest_file | default('') else {} }}

# Where clients enter.
__minio_entry_hosts: "{{ __minio_balancers or __minio_servers }}"
__minio_entries: >-
  {{ [minio_lb_address] if minio_lb_address and __minio_balancers
  else __minio_entry_hosts | map('extract', hostvars) | map('oracle1.minio.peer_address', true) | list if minio_api_proxy_command
  else __minio_entry_hosts | map('extract', hostvars) | map('oracle1.minio.entry_address') | list }}
__minio_entry_port: "{{ minio_lb_port if __minio_balancers else minio_server_api_port }}"
# Seconds that a client may pause within an upload or a download.
__minio_client_timeout: 120
# Where nginx tells the collector what it counts, on loopback; by UDP, balancers with a shared address tell each other of their clients.
__minio_lb_status_port: 9145
# Where requests are held during maintenance, on loopback.
__minio_lb_hold_port: 9147

# What others reach on this host.
__minio_open_ports: >-
  {{ (([minio_server_api_port, minio_server_console_port] if __minio_is_server else [])
  + ([minio_watchdog_vote_port] if __minio_is_server else [])
  + ([minio_lb_port, minio_lb_console_port] if __minio_is_balancer else [])
  + ([minio_prometheus_node_port] if __minio_monitors else [])
  + ([minio_prometheus_port, minio_prometheus_alertmanager_port, minio_grafana_port] if __minio_is_monitor else [])) | map('int') | list }}

# Who may use the admin API. With the cluster's own hosts: they scrape and have mc.
__minio_admin_addresses: >-
  {{ (minio_admin_networks + ['127.0.0.1', '::1'] + ([minio_lb_address] if minio_lb_address else [])
  + (__minio_hosts | map('extract', hostvars) | map('oracle1.minio.peer_address') | select('match', '[0-9.]+$|.*:') | list)
  + (__minio_hosts | map('extract', hostvars) | map('oracle1.minio.peer_address', true) | select('match', '[0-9.]+$|.*:') | list)) | unique }}
# What no service of ours needs. Each unit adds its capabilities, its address families and the paths it writes to.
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

# What programs that fetch packages are told.
__minio_proxy: >-
  {{ {'http_proxy': minio_http_proxy, 'https_proxy': minio_http_proxy, 'no_proxy': (['localhost', '127.0.0.1'] + minio_no_proxy) | join(',')}
  if minio_http_proxy else {} }}

__minio_architecture: >-
  {{ {'x86_64': 'amd64', 'aarch64': 'arm64'}[ansible_facts.architecture] | default(ansible_facts.architecture) }}

# On nodes: releases side by side, one directory each, for going back.
__minio_server_install_dir: /opt/minio
# Where minio-healer keeps its state, and the collector reads its status.
__minio_healer_state_dir: /var/lib/minio-healer

# The catalogue of releases, from files/.
__minio_releases: "{{ 'releases.yml' | oracle1.minio.table }}"
__minio_release_entries: "{{ __minio_releases.catalogue + minio_release_extra }}"
# The same with the builds that have corrections, and the one that the nodes get.
__minio_release_builds: >-
  {{ __minio_release_entries | oracle1.minio.release_builds(minio_release, minio_release_corrections, minio_release_source | default('auto'),
  minio_release_files | default({})) }}
__minio_release: "{{ __minio_release_builds.release }}"
