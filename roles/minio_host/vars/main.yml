---
# What others may have on this host, too (oracle1.minio.host_programs).
__minio_programs: >-
  {{ (['minio'] if __minio_is_server else []) + (['nginx'] if __minio_is_balancer else [])
  + (['prometheus-node-exporter'] if __minio_monitors else []) + (['prometheus', 'prometheus-alertmanager'] if __minio_is_monitor else []) }}

__minio_firewalld_service: oracle1-minio
__minio_firewalld_udp: >-
  {{ ([minio_vpn_port | int] if minio_vpn | bool else []) + ([__minio_lb_status_port] if minio_lb_address and __minio_is_balancer else []) }}
# The same in the words of ufw.
__minio_ufw_ports: >-
  {{ (__minio_open_ports | map('regex_replace', '$', '/tcp') + __minio_firewalld_udp | map('regex_replace', '$', '/udp')) | unique | sort }}
__minio_ufw_application: /etc/ufw/applications.d/{{ __minio_firewalld_service }}

# Who may connect to what on this host. S3 is for everybody: at the balancers, or at the nodes where there are none.
__minio_firewall_rules: >-
  {{ [{'ports': __minio_node_ports, 'from': __minio_peers + minio_server_networks},
      {'ports': __minio_admin_ports, 'from': __minio_peers + minio_admin_networks}] | selectattr('ports') | list }}
__minio_node_ports: >-
  {{ (([minio_server_api_port, minio_server_console_port] if __minio_is_server and __minio_balancers else [])
  + ([minio_watchdog_vote_port] if __minio_is_server else []) + ([minio_prometheus_node_port] if __minio_monitors else [])) | map('int') | list }}
__minio_admin_ports: >-
  {{ (([minio_lb_console_port] if __minio_is_balancer else []) + ([minio_server_console_port] if __minio_is_server and not __minio_balancers else [])
  + ([minio_prometheus_port, minio_prometheus_alertmanager_port, minio_grafana_port] if __minio_is_monitor else [])) | map('int') | list }}
# Nodes whose names the role minio_server writes into /etc/hosts, after the firewall is up.
__minio_firewall_written: "{{ groups['minio_server'] | default([]) if __minio_names_are_written else [] }}"
__minio_firewall_addresses: "{{ __minio_hosts | oracle1.minio.host_addresses(hostvars, __minio_host_state.facts.peers, __minio_firewall_written) }}"
__minio_firewall_unknown: "{{ __minio_firewall_addresses | dict2items | rejectattr('value') | map(attribute='key') | list }}"
__minio_peers: "{{ __minio_firewall_addresses.values() | flatten + ([minio_lb_address] if minio_lb_address else []) }}"
__minio_firewall_text: "{{ lookup('oracle1.minio.template', 'firewall.nft.j2') }}"
__minio_firewall_service: "{{ lookup('oracle1.minio.template', 'firewall.service.j2') }}"
__minio_firewall_name: "rules_{{ (__minio_firewall_text ~ __minio_firewall_service) | hash('sha1') }}"
__minio_firewall_file: /etc/minio-firewall.nft
__minio_firewall_unit: minio-firewall.service
__minio_firewall_drop_in: /etc/systemd/system/nftables.service.d/minio.conf
__minio_firewall_files:
  - path: "{{ __minio_firewall_file }}"
    # The empty chain says which rules are loaded.
    content: "{{ __minio_firewall_text }}table inet oracle1_minio { chain {{ __minio_firewall_name }} { }; }\n"
    validate: nft --check --file %s
  - path: /etc/systemd/system/{{ __minio_firewall_unit }}
    content: "{{ __minio_firewall_service }}"
  - {path: "{{ __minio_firewall_drop_in | dirname }}", state: directory}
  # Its start, reload and stop remove the tables of everybody.
  - path: "{{ __minio_firewall_drop_in }}"
    content: |
      [Service]
      ExecStartPost=-/usr/bin/systemctl --no-block try-reload-or-restart {{ __minio_firewall_unit }}
      ExecReload=-/usr/bin/systemctl --no-block try-reload-or-restart {{ __minio_firewall_unit }}
      ExecStopPost=-/usr/bin/systemctl --no-block try-reload-or-restart {{ __minio_firewall_unit }}

# The VPN between the hosts.
__minio_vpn_name: minio
__minio_vpn_secrets: "{{ query('oracle1.minio.secret', *__minio_hosts | map('regex_replace', '^', 'vpn:')) }}"
__minio_vpn_hosts: "{{ __minio_hosts | oracle1.minio.vpn_hosts(hostvars, __minio_vpn_secrets) }}"

# What `make bundle` has fetched, on each host.
__minio_packages_folder: /var/cache/oracle1-minio
__minio_packages_source: /etc/apt/sources.list.d/oracle1-minio.list

# Names that the host must find an address for.
__minio_host_peers: >-
  {{ __minio_hosts | map('extract', hostvars) | map('oracle1.minio.peer_address', true) | reject('search', '^[0-9.]+$|:') | list }}
# Preflight has just read all that, but for names that only this role needs.
__minio_host_known: >-
  {{ __minio_preflight_host.facts if __minio_preflight_host.facts is defined
  and __minio_host_peers | difference(__minio_preflight_host.facts.peers | map(attribute='name')) | length == 0 else {} }}

# Every host knows the members, so that a later run finds those that the inventory no longer names.
__minio_host_record_file: /etc/oracle1-minio-members.json
__minio_host_record: "{{ __minio_run | oracle1.minio.members_record(hostvars, inventory_hostname, minio_cluster_name) }}"
# The address of a former member may belong to another machine by now.
__minio_host_leaves: >-
  {{ __minio_leaves if __minio_leaver.member is defined and (inventory_hostname in __minio_hosts
  or [__minio_leaver.member.record.cluster | default(''), __minio_leaver.member.record.host | default('')] == [minio_cluster_name, inventory_hostname])
  else [] }}
__minio_host_steps:
  - {part: load_balancer, role: minio_lb, tasks: remove}
  - {part: watchdog, role: minio_watchdog, tasks: remove}
  - {part: monitoring, role: minio_grafana, tasks: leave}
  - {part: monitoring, role: minio_prometheus, tasks: leave}
  - {part: exporter, role: minio_prometheus, tasks: leave_exporter}
  - {part: server, role: minio_backup, tasks: remove}
  - {part: server, role: minio_server, tasks: leave}
  - {part: host, role: minio_tls, tasks: remove}

# Files of tasks that have something to do here, in this order.
__minio_host_due: >-
  {%- set seen = __minio_host_state.facts -%}
  {{ (['programs'] if __minio_programs | map('extract', seen.programs, 'ours') | reject('true') | length > 0 else [])
  + (['record'] if __minio_member.member is defined and __minio_member.member.record != __minio_host_record else [])
  + (['packages'] if minio_packages and ansible_facts.os_family == 'Debian' and not ansible_check_mode else [])
  + (['firewalld'] if seen.firewalld else [])
  + (['ufw'] if seen.ufw not in [none, __minio_ufw_ports] else [])
  + (['vpn'] if minio_vpn | bool else [])
  + (['firewall'] if seen.firewall.loaded != ('' if minio_firewall == 'none' else __minio_firewall_name) else []) }}
