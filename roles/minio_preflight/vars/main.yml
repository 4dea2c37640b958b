---
# Which hosts must be reachable: all, quorum, any or api (see meta/argument_specs.yml). Read-only playbooks leave __minio_needs unset.
__minio_preflight_needs: "{{ __minio_needs | default('all') }}"
# Whether to check which hosts are reachable. That happens once per run, and again if the earlier check was for a read-only or API-only playbook.
__minio_preflight_is_due: >-
  {{ __minio_run is not defined or (__minio_needs is defined and __minio_run.needs not in ['all', 'quorum', 'any', __minio_needs]) }}
# Whether this run can change hosts, and so must lock the cluster against concurrent runs.
__minio_preflight_changes: >-
  {{ __minio_needs is defined and not ansible_check_mode and ansible_run_tags | difference(['preflight', 'release', 'verify']) | length > 0 }}
# The VIP to check for conflicts. Empty while a load balancer is being removed, because it may still hold the VIP.
__minio_preflight_address: >-
  {{ '' if 'load_balancer' in __minio_run.leaving.values() | map(attribute='parts') | flatten else minio_lb_address }}

# The release names in the catalogue. The next variables hold the unpatched vulnerabilities and data integrity bugs of the chosen release.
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
  To hide an entry, add its ID to minio_preflight_accept_advisories. For mitigations, see docs/releases.md, "Known flaws".

# Per-host inputs and facts, in the order of the play's hosts.
__minio_preflight_all_inputs: "{{ ansible_play_hosts | map('extract', hostvars, '__minio_preflight_inputs') | list }}"
__minio_preflight_all_secrets: "{{ ansible_play_hosts | map('extract', hostvars, '__minio_preflight_secrets') | list }}"
__minio_preflight_all_hosts: "{{ ansible_play_hosts | map('extract', hostvars, '__minio_preflight_host') | list }}"

# Result of the variable checks: problems, warnings, the topology plan and the desired encryption.
__minio_preflight_variables: >-
  {{ __minio_preflight_all_inputs
  | oracle1.minio.preflight_variables(__minio_preflight_all_secrets, groups, minio_preflight_allow_node_loss_unsafe | bool) }}
# Names of the variables that contain parts of the manifest.
__minio_preflight_parts: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"

# Results of the host checks.
__minio_preflight_compared: >-
  {{ __minio_preflight_all_hosts | oracle1.minio.preflight(__minio_preflight_all_inputs, groups,
  __minio_preflight_variables.plan if __minio_pools == minio_server_pools else __minio_topology,
  __minio_preflight_options, lookup('oracle1.minio.preflight_options', role='minio_preflight')) }}
# Conflicts between the private CA and the certificates on the hosts. During a CA rotation, rotate_ca.yml sets __minio_tls_phase to the current step.
__minio_preflight_ca_problems: >-
  {{ lookup('oracle1.minio.authority', hosts=dict(ansible_play_hosts | zip(__minio_preflight_all_hosts | map(attribute='facts.certificates'))),
  phase=__minio_tls_phase | default('keep')).problems if minio_tls_source == 'private_ca' else [] }}

# The node addresses and ports that every host must reach.
__minio_preflight_peers: >-
  {{ groups['minio_server']
  | oracle1.minio.preflight_peers(hostvars, ansible_play_hosts, [minio_server_api_port, minio_watchdog_vote_port], minio_vpn | bool) }}
# The ports that must be free on this host. An existing Grafana may keep its port.
__minio_preflight_needed_ports: >-
  {{ __minio_open_ports | difference([] if minio_grafana_install | default(true) | bool else [minio_grafana_port | int])
  + ([__minio_lb_status_port, __minio_lb_hold_port] if __minio_is_balancer else []) }}

# Values from other roles and from playbooks that the host checks need. This role's own variables reach the checks without an entry here.
__minio_preflight_options:
  firewall: "{{ minio_firewall }}"
  manage_hosts_file: "{{ __minio_names_are_written }}"
  # Set by the playbooks that append or remove a pool, or replace drives (host:path).
  pools_change: "{{ __minio_preflight_pools_change | default('') }}"
  replaced_drives: "{{ __minio_preflight_replaced_drives | default([]) }}"
  encryption: "{{ __minio_preflight_variables.encryption }}"
  release: "{{ minio_release }}"
  # An empty catalogue turns off the downgrade and distribution checks, for migrate_to_silo.yml.
  releases: "{{ [] if __minio_upgrade_migrate | default(false) else __minio_release_entries }}"
  allow_downgrade: "{{ minio_upgrade_allow_downgrade | default(false) | bool }}"
  shared_address: "{{ __minio_preflight_address }}"
  renamed: "{{ __minio_run.renamed }}"
  allow_outage: "{{ minio_server_allow_outage | default(false) | bool }}"
  node_at: "{{ __minio_preflight_peers.node_at }}"
  router_id: "{{ hostvars[__minio_balancers[0]].minio_lb_router_id | default(51) | int if __minio_balancers else 0 }}"
  adopted: "{{ __minio_is_adopted }}"
  # hostvars excludes role defaults, so these are the names that the user has set.
  inventory_variables: "{{ hostvars[groups['minio_server'][0]] | list }}"
  grafana_install: "{{ __minio_monitors | map('extract', hostvars) | map(attribute='minio_grafana_install', default=true) }}"
  # Each port by its variable, so that the error about a port in use can name the variable to change.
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
