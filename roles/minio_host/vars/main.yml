---
# The services of this host, and their ports (plugins/plugin_utils/_host/plan.py).
__minio_host_services: "{{ __minio_host_inputs | oracle1.minio.host_services }}"
__minio_host_inputs:
  is_server: "{{ __minio_is_server }}"
  is_balancer: "{{ __minio_is_balancer }}"
  is_monitor: "{{ __minio_is_monitor }}"
  servers: "{{ __minio_servers }}"
  balancers: "{{ __minio_balancers }}"
  monitors: "{{ __minio_monitors }}"
  has_exporters: "{{ __minio_has_exporters }}"
  exporting: >-
    {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__minio_member.member.parts', 'defined')
    | selectattr('__minio_member.member.parts', 'contains', 'exporter') | map(attribute='inventory_hostname') }}
  watchdog: "{{ minio_watchdog_enabled | default(true) | bool }}"
  vpn: "{{ minio_vpn | bool }}"
  vip: "{{ minio_lb_address }}"
  open_ports: "{{ __minio_open_ports }}"
  ports:
    api: "{{ minio_server_api_port }}"
    console: "{{ minio_server_console_port }}"
    vote: "{{ minio_watchdog_vote_port }}"
    exporter: "{{ minio_prometheus_node_port }}"
    lb: "{{ minio_lb_port }}"
    lb_console: "{{ minio_lb_console_port }}"
    lb_status: "{{ __minio_lb_status_port }}"
    prometheus: "{{ minio_prometheus_port }}"
    alertmanager: "{{ minio_prometheus_alertmanager_port }}"
    gossip: "{{ __minio_gossip_port }}"
    grafana: "{{ minio_grafana_port }}"
    vpn: "{{ minio_vpn_port }}"

# The addresses at which this host must reach each host of the play. With the VPN, that is the VPN address alone.
__minio_host_probed: >-
  {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars) | map('oracle1.minio.peer_address') | batch(1)))
  if minio_vpn | bool else __minio_hosts | oracle1.minio.host_addresses(hostvars, only=ansible_play_hosts, sources=false, **__minio_address_inputs) }}
__minio_host_ports_remedy: >-
  Allow these connections in the firewalls of the hosts, of the network and of the cloud (docs/firewall.md), and run the playbook again.
  With firewalld, check minio_firewall_zones.

__minio_firewalld_service: oracle1-minio
__minio_firewalld_zones: "{{ minio_firewall_zones or __minio_firewalld_host.facts.firewalld_zones.needed }}"
__minio_ufw_application: /etc/ufw/applications.d/{{ __minio_firewalld_service }}

# Allow rules of the nftables firewall, and the hosts whose address is unknown.
__minio_firewall: >-
  {{ __minio_addresses | oracle1.minio.host_firewall(__minio_host_services, minio_lb_address, minio_server_networks, minio_admin_networks) }}
__minio_firewall_text: "{{ lookup('oracle1.minio.template', 'firewall.nft.j2') }}"
__minio_firewall_service: "{{ lookup('oracle1.minio.template', 'firewall.service.j2') }}"
__minio_firewall_name: "rules_{{ (__minio_firewall_text ~ __minio_firewall_service) | hash('sha1') }}"
__minio_firewall_file: /etc/minio-firewall.nft
__minio_firewall_unit: minio-firewall.service
__minio_firewall_drop_in: /etc/systemd/system/nftables.service.d/minio.conf
__minio_firewall_files:
  - path: "{{ __minio_firewall_file }}"
    # The rule set, plus an empty chain whose name contains a checksum of the rules. That name shows later runs which rules the kernel has loaded.
    content: "{{ __minio_firewall_text }}table inet oracle1_minio { chain {{ __minio_firewall_name }} { }; }\n"
    validate: nft --check --file %s
  - path: /etc/systemd/system/{{ __minio_firewall_unit }}
    content: "{{ __minio_firewall_service }}"
  - {path: "{{ __minio_firewall_drop_in | dirname }}", state: directory}
  # nftables.service flushes all tables when it starts, reloads or stops. This drop-in then loads our table again.
  - path: "{{ __minio_firewall_drop_in }}"
    content: |
      [Service]
      ExecStartPost=-/usr/bin/systemctl --no-block try-reload-or-restart {{ __minio_firewall_unit }}
      ExecReload=-/usr/bin/systemctl --no-block try-reload-or-restart {{ __minio_firewall_unit }}
      ExecStopPost=-/usr/bin/systemctl --no-block try-reload-or-restart {{ __minio_firewall_unit }}

# Name of the network interface of the WireGuard VPN between the hosts.
__minio_vpn_name: minio
__minio_vpn_secrets: "{{ query('oracle1.minio.secret', *__minio_hosts | map('regex_replace', '^', 'vpn:')) }}"
__minio_vpn_hosts: "{{ __minio_hosts | oracle1.minio.vpn_hosts(hostvars, __minio_vpn_secrets, __minio_addresses) }}"

# Local APT repository on each host, with the packages from `make bundle`.
__minio_packages_folder: /var/cache/oracle1-minio
__minio_packages_source: /etc/apt/sources.list.d/oracle1-minio.list

# Arguments for the module oracle1.minio.host_facts: the host names to resolve, and the facts from preflight that it need not gather again.
__minio_host_query: >-
  {{ __minio_hosts | oracle1.minio.host_facts_query(hostvars, __minio_preflight_host.facts | default({}), __minio_servers if __minio_is_server else []) }}

# File in which every host stores the list of the cluster's hosts, so that a later run can find hosts that were removed from the inventory.
__minio_host_record_file: /etc/oracle1-minio-members.json
# This file marks the hosts of a drill's test cluster.
__minio_host_drill_file: /etc/oracle1-minio-drill
__minio_host_record: "{{ __minio_run | oracle1.minio.members_record(hostvars, inventory_hostname, minio_cluster_name, __minio_addresses) }}"
# The components to uninstall from this host. Empty if the host is unreachable, or if another machine now has its address.
__minio_host_leaves: >-
  {{ __minio_leaves if __minio_leaver | oracle1.minio.host_is_member(inventory_hostname, minio_cluster_name, __minio_hosts, minio_drill | bool) else [] }}
# The role and task file that uninstall each component, in the order in which they run.
__minio_host_steps:
  - {part: load_balancer, role: minio_lb, tasks: remove}
  - {part: watchdog, role: minio_watchdog, tasks: remove}
  - {part: monitoring, role: minio_grafana, tasks: leave}
  - {part: monitoring, role: minio_prometheus, tasks: leave}
  - {part: exporter, role: minio_prometheus, tasks: leave_exporter}
  - {part: server, role: minio_backup, tasks: remove}
  - {part: server, role: minio_server, tasks: leave}
  - {part: host, role: minio_tls, tasks: remove}

# The desired state of this host. The filter host_due_tasks compares it with the host's facts, and returns the task files to run.
__minio_host_desired:
  services: "{{ __minio_host_services }}"
  record_outdated: "{{ __minio_member.member is defined and __minio_member.member.record != __minio_host_record }}"
  bundle: "{{ minio_packages }}"
  os_family: "{{ ansible_facts.os_family }}"
  check_mode: "{{ ansible_check_mode }}"
  vpn: "{{ minio_vpn | bool }}"
  firewall: "{{ '' if minio_firewall == 'none' else __minio_firewall_name }}"
