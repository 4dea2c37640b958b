---
- name: check | Require an undrained node, and a network interface for the VIP
  ansible.builtin.assert:
    that:
      - __minio_nodes | length > 0
      - minio_lb_drained | difference(__minio_nodes) | length == 0
      - __minio_nodes | difference(minio_lb_drained) | length > 0
      - minio_lb_address | length == 0 or '' not in __minio_lb_vrrp.values() | flatten
    fail_msg: >-
      Invalid load balancer settings. The group minio_server must have at least one node (it has: {{ __minio_nodes | join(', ') }}).
      minio_lb_drained ({{ minio_lb_drained | join(', ') }}) may only list nodes of that group, and not all of them.
      If minio_lb_address ({{ minio_lb_address }}) is set, each load balancer needs an IP address and a network interface for this VIP.
      preflight.yml says what to correct.
    success_msg: The minio_lb settings are valid
    quiet: true
