---
__minio_host_ports_remedy: >-
  Allow these connections in the firewalls of the hosts, of the network and of the cloud (docs/firewall.md), and run the playbook again.
  With firewalld, check minio_firewall_zones.

__minio_firewalld_service: oracle1-minio
__minio_firewalld_zones: "{{ minio_firewall_zones or __minio_firewalld_host.facts.firewalld_zones.needed }}"
__minio_ufw_application: /etc/ufw/applications.d/{{ __minio_firewalld_service }}

__minio_firewall_file: /etc/minio-firewall.nft
__minio_firewall_unit: minio-firewall.service
__minio_firewall_drop_in: /etc/systemd/system/nftables.service.d/minio.conf

# Name of the network interface of the WireGuard VPN between the hosts.
__minio_vpn_name: minio
__minio_vpn_secrets: "{{ query('oracle1.minio.secret', *__minio.hosts | map('regex_replace', '^', 'vpn:')) }}"

# Local APT repository on each host, with the packages from `make bundle`.
__minio_packages_folder: /var/cache/oracle1-minio
__minio_packages_source: /etc/apt/sources.list.d/oracle1-minio.list

# File in which every host stores the list of the cluster's hosts, so that a later run can find hosts that were removed from the inventory.
__minio_host_record_file: /etc/oracle1-minio-members.json
# This file marks the hosts of a drill's test cluster.
__minio_host_drill_file: /etc/oracle1-minio-drill
# The components to uninstall from this host. Empty if the host is unreachable, or if another machine now has its address.
__minio_host_leaves: >-
  {{ __minio_leaves if __minio_leaver | oracle1.minio.host_is_member(inventory_hostname, minio_cluster_name, __minio.hosts, minio_drill | bool) else [] }}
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
