---
# Preflight refuses to work on a node where this file is and no server runs.
__minio_power_mark: "{{ __minio_server_install_dir }}/stopped"
# All nodes, or all that are left.
__minio_power_whole: >-
  {{ __minio_nodes | difference(ansible_play_hosts_all) | length == 0 or minio_server_allow_outage | default(false) | bool }}
__minio_power_drained: "{{ hostvars[inventory_hostname].minio_lb_drained | default([]) }}"
# A server that is down already is safe to stop.
__minio_power_guarded: "{{ [] if __minio_power_whole or not hostvars[__minio_power_round[0]].__minio_power_state.running else __minio_power_round }}"
