---
# Which hosts the playbook cannot do without; oracle1.minio.members explains the values. A playbook that does not say it only reads.
__minio_preflight_needs: "{{ __minio_needs | default('all') }}"
# Once in a run, unless an earlier playbook of that run needed less.
__minio_preflight_is_due: >-
  {{ __minio_run is not defined or (__minio_needs is defined and __minio_run.needs not in ['all', 'quorum', 'any', __minio_needs]) }}
__minio_preflight_changes: >-
  {{ __minio_needs is defined and not ansible_check_mode and ansible_run_tags | difference(['preflight', 'release', 'verify']) | length > 0 }}
__minio_preflight_surveyed: >-
  {{ ansible_play_hosts | oracle1.minio.members(hostvars, groups, __minio_preflight_outside.results | default([]), cluster=minio_cluster_name,
  needs=__minio_preflight_needs, survives=__minio_topology.survives_nodes if __minio_preflight_needs == 'quorum' else 0,
  forget=minio_forget_hosts, allow_outage=__minio_destroys is defined or minio_server_allow_outage | default(false) | bool) }}
# A load balancer that is about to leave may still hold the VIP.
__minio_preflight_address: >-
  {{ '' if 'load_balancer' in __minio_run.leaving.values() | map(attribute='parts') | flatten else minio_lb_address }}

__minio_preflight_known:
  server: "{{ __minio_release_builds.entries | selectattr('component', 'eq', 'server') | map(attribute='release') }}"
  client: "{{ __minio_release_entries | selectattr('component', 'eq', 'client') | map(attribute='release') }}"
__minio_preflight_advisories: >-
  {{ __minio_release_builds.entries
  | oracle1.minio.advisories('server', __minio_release, __minio_releases.advisories, minio_preflight_accept_advisories,
                             minio_lb_exceptions | default({}) | list) }}
__minio_preflight_faults: >-
  {{ __minio_release_builds.entries
  | oracle1.minio.integrity_faults(__minio_release, __minio_releases.integrity_faults, minio_preflight_accept_advisories) }}
__minio_preflight_advice: >-
  Silence by id with minio_preflight_accept_advisories; docs/releases.md, "Known flaws", says what to do about them.

# Why the private CA must not be touched. rotate_ca.yml sets the phase.
__minio_preflight_certificates: >-
  {{ dict(ansible_play_hosts | zip(__minio_preflight_all_hosts | map(attribute='facts.certificates'))) }}
__minio_preflight_ca_problems: >-
  {{ lookup('oracle1.minio.authority', hosts=__minio_preflight_certificates, phase=__minio_tls_phase | default('keep')).problems
  if minio_tls_source == 'private_ca' else [] }}

# What each host was told and what was found on it, in the order of the play's hosts.
__minio_preflight_all_inputs: "{{ ansible_play_hosts | map('extract', hostvars, '__minio_preflight_inputs') | list }}"
__minio_preflight_all_secrets: "{{ ansible_play_hosts | map('extract', hostvars, '__minio_preflight_secrets') | list }}"
__minio_preflight_all_hosts: "{{ ansible_play_hosts | map('extract', hostvars, '__minio_preflight_host') | list }}"

__minio_preflight_variables: >-
  {{ __minio_preflight_all_inputs
  | oracle1.minio.preflight_variables(__minio_preflight_all_secrets, groups, minio_preflight_allow_node_loss_unsafe | bool) }}
# The manifest's parts: every variable whose name begins so, and the content of the file.
__minio_preflight_parts: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"
__minio_preflight_found: >-
  {{ [__minio_preflight_variables.problems, dict(__minio_preflight_parts | zip(query('ansible.builtin.vars', *__minio_preflight_parts)))
  | combine(__minio_manifest_file) | oracle1.minio.manifest_problems] | flatten }}
__minio_preflight_plan: "{{ __minio_preflight_variables.plan if __minio_pools == minio_server_pools else __minio_topology }}"
__minio_preflight_compared: >-
  {{ __minio_preflight_all_hosts
  | oracle1.minio.preflight(__minio_preflight_all_inputs, groups, __minio_preflight_plan, __minio_preflight_options) }}
__minio_preflight_certified: "{{ 'certified.yml' | oracle1.minio.table }}"
__minio_preflight_untried: >-
  {{ [] if minio_release in __minio_preflight_certified else
  ['nobody has tried this collection with ' ~ minio_release ~ '; `make certify RELEASE=' ~ minio_release ~ '` in a clone does'] }}
__minio_preflight_places: "{{ groups | oracle1.minio.preflight_addresses(hostvars, minio_lb_address, __minio_names_are_written) }}"
__minio_preflight_unfit: "{{ __minio_preflight_result.problems + __minio_preflight_places.problems + __minio_preflight_ca_problems }}"
__minio_preflight_notes: >-
  {{ (__minio_preflight_variables.warnings + __minio_preflight_result.warnings + __minio_preflight_places.warnings + __minio_preflight_untried
  + __minio_preflight_faults.warnings) | map('regex_replace', '^', 'warning: ') | list }}
# What listens on a host, and the variables that say where.
__minio_preflight_grafana: "{{ minio_grafana_install | default(true) | bool }}"
__minio_preflight_needed_ports: >-
  {{ __minio_open_ports | difference([] if __minio_preflight_grafana else [minio_grafana_port | int])
  + ([__minio_lb_status_port, __minio_lb_hold_port] if __minio_is_balancer else []) }}
__minio_preflight_ports:
  minio_server_api_port: "{{ minio_server_api_port }}"
  minio_server_console_port: "{{ minio_server_console_port }}"
  minio_lb_port: "{{ minio_lb_port }}"
  minio_lb_console_port: "{{ minio_lb_console_port }}"
  minio_watchdog_vote_port: "{{ minio_watchdog_vote_port }}"
  minio_prometheus_port: "{{ minio_prometheus_port }}"
  minio_prometheus_alertmanager_port: "{{ minio_prometheus_alertmanager_port }}"
  minio_prometheus_node_port: "{{ minio_prometheus_node_port }}"
  minio_grafana_port: "{{ minio_grafana_port }}"
# Where the other hosts reach each node. Through a VPN nothing else need be open.
__minio_preflight_nodes: "{{ [] if minio_vpn | bool else groups['minio_server'] | intersect(ansible_play_hosts) }}"
__minio_preflight_node_at: >-
  {{ dict(__minio_preflight_nodes | map('extract', hostvars) | map('oracle1.minio.peer_address', true) | zip(__minio_preflight_nodes)) }}

__minio_preflight_options:
  resources: "{{ minio_preflight_resources }}"
  min_cores: "{{ minio_preflight_min_cores | int }}"
  min_memory: "{{ minio_preflight_min_memory | float }}"
  min_capacity: "{{ minio_preflight_min_capacity | float }}"
  # Percent by which the drives of a pool may differ; the server uses the smallest size of all.
  drive_size_tolerance: 5
  clock_skew: "{{ minio_preflight_clock_skew | float }}"
  firewall: "{{ minio_firewall }}"
  manage_hosts_file: "{{ __minio_names_are_written }}"
  # What the run is about to do, said by the playbooks that do it: append or remove a pool, replace drives (host:path).
  pools_change: "{{ __minio_preflight_pools_change | default('') }}"
  replaced_drives: "{{ __minio_preflight_replaced_drives | default([]) }}"
  encryption: "{{ __minio_preflight_variables.encryption }}"
  key_moved: "{{ minio_preflight_key_moved | bool }}"
  release: "{{ minio_release }}"
  # migrate_to_silo.yml may go from any to any.
  releases: "{{ [] if __minio_upgrade_migrate | default(false) else __minio_release_entries }}"
  allow_downgrade: "{{ minio_upgrade_allow_downgrade | default(false) | bool }}"
  ports: "{{ __minio_preflight_ports }}"
  shared_address: "{{ __minio_preflight_address }}"
  renamed: "{{ __minio_run.renamed }}"
  allow_outage: "{{ minio_server_allow_outage | default(false) | bool }}"
  node_at: "{{ __minio_preflight_node_at }}"
  router_id: "{{ __minio_balancers[:1] | map('extract', hostvars) | map(attribute='minio_lb_router_id', default=51) | first | default(0) | int }}"
  adopted: "{{ __minio_is_adopted }}"
  # What no inventory says: there roles' defaults are not seen.
  unset: >-
    {{ ['minio_server_api_port', 'minio_server_console_port', 'minio_lb_console_port', 'minio_grafana_port', 'minio_firewall']
    | reject('in', hostvars[groups['minio_server'][0]]) | list }}
  grafana: "{{ __minio_monitors | map('extract', hostvars) | map(attribute='minio_grafana_install', default=true) | map('bool') | select | length > 0 }}"
