---
# Which hosts the playbook needs to be reachable: `all`, `quorum`, `any` or `api` (see meta/argument_specs.yml). Playbooks that make changes set __minio_needs.
__minio_preflight_needs: "{{ __minio_needs | default('all') }}"
# Whether to check now which hosts are reachable. The first playbook of a run does this. If that
# playbook is read-only or only calls the API, a later playbook that changes hosts checks again. So does one that has changed the members.
__minio_preflight_is_due: >-
  {{ __minio_run is not defined or __minio_members_changed is defined
  or (__minio_needs is defined and __minio_run.needs not in ['all', 'quorum', 'any', __minio_needs]) }}
# Whether this run can change hosts, and so must lock the cluster against concurrent runs.
__minio_preflight_changes: >-
  {{ __minio_needs is defined and not ansible_check_mode and __minio_changing_tags | length > 0 }}
# The VIP, for the check that no other machine uses it. Empty (no check) while a load balancer is being removed, because that host might still hold the VIP.
__minio_preflight_address: >-
  {{ '' if 'load_balancer' in __minio_run.leaving.values() | map(attribute='parts') | flatten else minio_lb_address }}

# The names of all installable releases of the MinIO server and of the client mc.
__minio_preflight_known:
  server: "{{ __minio_release_builds.entries | selectattr('component', 'eq', 'server') | map(attribute='release') }}"
  client: "{{ __minio_release_entries | selectattr('component', 'eq', 'client') | map(attribute='release') }}"
__minio_preflight_advisories: >-
  {{ __minio_release_builds.entries
  | oracle1.minio.advisories('server', __minio_release, __minio_releases.advisories, minio_preflight_accept_advisories,
                             minio_lb_exceptions | default({}) | list, ansible_verbosity > 0) }}
__minio_preflight_faults: >-
  {{ __minio_release_builds.entries
  | oracle1.minio.integrity_faults(__minio_release, __minio_releases.integrity_faults, minio_preflight_accept_advisories, ansible_verbosity > 0) }}
__minio_preflight_lacking: >-
  {{ __minio_preflight_all_hosts
  | oracle1.minio.lacking_fixes(__minio_release_builds.entries, __minio_release, __minio_releases, minio_preflight_accept_advisories) }}
__minio_preflight_advice: >-
  To hide an entry, add its ID to minio_preflight_accept_advisories. For mitigations, see docs/patches.md, "Known vulnerabilities".

# The inventory variables, secrets and facts of all hosts. Each list follows the order of
# ansible_play_hosts.
__minio_preflight_all_inputs: "{{ ansible_play_hosts | map('extract', hostvars, '__minio_preflight_inputs') | list }}"
__minio_preflight_all_secrets: "{{ ansible_play_hosts | map('extract', hostvars, '__minio_preflight_secrets') | list }}"
__minio_preflight_all_hosts: "{{ ansible_play_hosts | map('extract', hostvars, '__minio_preflight_host') | list }}"

# Result of validating the inventory's variables: problems, warnings, the planned erasure sets and the encryption settings.
__minio_preflight_variables: >-
  {{ __minio_preflight_all_inputs
  | oracle1.minio.preflight_variables(__minio_preflight_all_secrets, groups, minio_preflight_allow_node_loss_unsafe | bool) }}
# Names of all minio_configure_manifest* variables, which together declare the buckets, users and policies.
__minio_preflight_parts: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"
__minio_preflight_manifest: >-
  {{ dict(__minio_preflight_parts | zip(query('ansible.builtin.vars', *__minio_preflight_parts))) | combine(__minio_manifest_file) }}
__minio_preflight_unheard: >-
  {{ [] if not __minio_monitors
  else ['alerts are sent to nobody; set minio_prometheus_receivers (docs/monitoring.md)']
  if not hostvars[__minio_monitors[0]].minio_prometheus_receivers | default([])
  else ['if ' ~ __minio_monitors[0] ~ ' fails, no alert is sent, because it is the only monitor; '
  ~ 'add a host to minio_monitoring, or set minio_prometheus_heartbeat (docs/monitoring.md)']
  if __minio_monitors | length == 1 and not hostvars[__minio_monitors[0]].minio_prometheus_heartbeat | default('') else [] }}

# Results of preflight's checks of the hosts, which compare each host's facts with the inventory.
__minio_preflight_compared: >-
  {{ __minio_preflight_all_hosts | oracle1.minio.preflight(__minio_preflight_all_inputs, groups,
  __minio_preflight_variables.plan if __minio_pools == minio_server_pools else __minio_topology,
  __minio_preflight_options, lookup('oracle1.minio.preflight_options', role='minio_preflight')) }}
# Conflicts between the private CA and the certificates on the hosts. During a CA rotation, rotate_ca.yml sets __minio_tls_phase to the current step.
__minio_preflight_ca_problems: >-
  {{ lookup('oracle1.minio.authority', hosts=dict(ansible_play_hosts | zip(__minio_preflight_all_hosts | map(attribute='facts.certificates'))),
  phase=__minio_tls_phase | default('keep'), may_replace=__minio_is_whole or __minio_needs is not defined).problems
  if minio_tls_source == 'private_ca' else [] }}

# Results of the checks of the VIP and of the hosts' addresses.
__minio_preflight_addresses: >-
  {{ groups | oracle1.minio.preflight_addresses(hostvars, minio_lb_address, __minio_names_are_written, __minio_addresses,
  dict(__minio_preflight_excluded | map(attribute='__minio_outsider') | zip(__minio_preflight_excluded | map(attribute='member', default={})))) }}
__minio_preflight_excluded: "{{ __minio_preflight_outside.results | default([]) }}"

# The node addresses and ports that every host must reach.
__minio_preflight_peers: >-
  {{ groups['minio_server']
  | oracle1.minio.preflight_peers(hostvars, ansible_play_hosts, [minio_server_api_port, minio_watchdog_vote_port], minio_vpn | bool) }}
# The ports that must be free on this host. Grafana's port is left out if the user runs their own Grafana (minio_grafana_install: false).
__minio_preflight_needed_ports: >-
  {{ __minio_open_ports | difference([] if minio_grafana_install | default(true) | bool else [minio_grafana_port | int])
  + ([__minio_lb_status_port, __minio_lb_hold_port] if __minio_is_balancer else []) }}

# Settings of other roles and of playbooks that preflight's host checks read. The minio_preflight_* variables are passed separately, by a lookup.
__minio_preflight_options:
  firewall: "{{ minio_firewall }}"
  os_families: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['ansible_facts', 'os_family']))) }}"
  manage_hosts_file: "{{ __minio_names_are_written }}"
  # The pool change that preflight should accept: `append`, `remove`, or '' for none.
  pools_change: "{{ __minio_preflight_pools_change | default('') }}"
  layout: "{{ __minio_preflight_variables.layout }}"
  stray: "{{ __minio_preflight_variables.stray }}"
  # The drives (host:path) whose replacement preflight should accept.
  replaced_drives: "{{ __minio_preflight_replaced_drives | default([]) }}"
  encryption: "{{ __minio_preflight_variables.encryption }}"
  reads_previous_keys: "{{ '.oracle1.' in __minio_release and 'ORACLE1-2027-032' not in __minio_open_advisories }}"
  release: "{{ minio_release }}"
  # Only the current patches switch any off.
  optional_apis: "{{ minio_server_optional_apis if 'all' in minio_release_corrections and '.oracle1.' in __minio_release else ['select', 'fanout', 'zip'] }}"
  # The known MinIO releases, for the checks that reject a downgrade or a switch to another distribution. migrate_to_silo.yml
  # turns those checks off with an empty list.
  releases: "{{ [] if __minio_upgrade_migrate | default(false) else __minio_release_entries }}"
  allow_downgrade: "{{ minio_upgrade_allow_downgrade | default(false) | bool }}"
  shared_address: "{{ __minio_preflight_address }}"
  renamed: "{{ __minio_run.renamed }}"
  unmarked: "{{ __minio_run.unmarked }}"
  vpn: "{{ minio_vpn | bool }}"
  down_names: "{{ (__minio_down | oracle1.minio.host_facts_query(hostvars, {}, __minio_down)).peers }}"
  controller: "{{ __minio_preflight_controller.controller }}"
  entries: "{{ __minio_entries }}"
  # Whether the controller must be able to use the API: for site.yml, and for preflight.yml on its own.
  uses_api: >-
    {{ (__minio_is_site is defined or __minio_needs is not defined)
    and ansible_run_tags | intersect(['all', 'preflight', 'configure', 'monitoring', 'verify']) | length > 0 }}
  allow_outage: "{{ minio_server_allow_outage | default(false) | bool }}"
  node_at: "{{ __minio_preflight_peers.node_at }}"
  router_id: "{{ hostvars[__minio_balancers[0]].minio_lb_router_id | default(51) | int if __minio_balancers else 0 }}"
  adopted: "{{ __minio_is_adopted }}"
  # The names of the variables that the user has set for the first node. hostvars does not include role defaults.
  inventory_variables: "{{ hostvars[groups['minio_server'][0]] | list }}"
  grafana_install: "{{ __minio_monitors | map('extract', hostvars) | map(attribute='minio_grafana_install', default=true) }}"
  # Port numbers by variable name, so that the error about a port in use can say which variable to change.
  ports:
    minio_server_api_port: "{{ minio_server_api_port }}"
    minio_server_console_port: "{{ minio_server_console_port }}"
    minio_lb_port: "{{ minio_lb_port }}"
    minio_lb_console_port: "{{ minio_lb_console_port }}"
    minio_watchdog_vote_port: "{{ minio_watchdog_vote_port }}"
    minio_prometheus_port: "{{ minio_prometheus_port }}"
    minio_prometheus_alertmanager_port: "{{ minio_prometheus_alertmanager_port }}"
    minio_prometheus_node_port: "{{ minio_prometheus_node_port }}"
    minio_grafana_port: "{{ minio_grafana_port }}"
