---
- name: check | Require an undrained node, and a network interface for the VIP
  ansible.builtin.assert:
    that: not __minio.lb.is_unusable
    fail_msg: >-
      Invalid load balancer settings. The group minio_server must have at least one node (it has: {{ __minio.nodes | join(', ') }}).
      minio_lb_drained ({{ minio_lb_drained | join(', ') }}) may only list nodes of that group, and not all of them.
      If minio_lb_address ({{ minio_lb_address }}) is set, each load balancer needs an IP address and a network interface for this VIP.
      preflight.yml says what to correct.
    success_msg: The minio_lb settings are valid
    quiet: true
