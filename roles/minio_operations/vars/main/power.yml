---
# Marker file that stop.yml writes on each node that it stops. Preflight rejects a node that has this file and no running server.
__minio_power_mark: "{{ __minio_server_install_dir }}/stopped"
# Whether the whole cluster stops: all nodes are selected, or minio_server_allow_outage is set.
__minio_power_whole: >-
  {{ __minio.nodes | difference(ansible_play_hosts_all) | length == 0 or minio_server_allow_outage | default(false) | bool }}
# The nodes that need a quorum check before they stop. Empty if the whole cluster is being stopped,
# or if MinIO is already down on the node.
__minio_power_guarded: "{{ [] if __minio_power_whole or not hostvars[__minio_power_round[0]].__minio_power_state.running else __minio_power_round }}"
# Whether this host may hold the VIP, and the unit of its keepalived.
__minio_power_has_vip: "{{ __minio.is_balancer and minio_lb_address | length > 0 }}"
__minio_power_vip_unit: minio-lb-address.service
# Alertmanager's API, as the monitoring host __minio_power_monitor reaches it.
__minio_power_silences_url: "{{ __minio.monitoring.local_url('alertmanager', __minio_power_monitor) }}/api/v2/silences"
