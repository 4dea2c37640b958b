---
- name: drain | Stop or resume requests to nodes
  oracle1.minio.lb_drain:
    nodes: "{{ minio_lb_drained }}"
    hold: "{{ __minio_lb_hold | default(false) }}"
    stopped: "{{ __minio_lb_stopped | default(false) }}"
    timeout: "{{ minio_lb_drain_timeout }}"
    settings: "{{ __minio_lb_settings_file }}"
  delegate_to: "{{ __minio_lb_balancer }}"
  loop: "{{ __minio.balancers | reject('in', __minio.down) }}"
  loop_control:
    loop_var: __minio_lb_balancer
    label: "{{ __minio_lb_balancer }}"
  become: true
  run_once: true
  register: __minio_lb_drain

- name: drain | Report connections that are still open
  ansible.builtin.debug:
    msg: "Connections to drained nodes were still open after {{ minio_lb_drain_timeout }} s (minio_lb_drain_timeout). Continuing anyway."
  loop: "{{ __minio_lb_drain.results | selectattr('busy', 'defined') | selectattr('busy') }}"
  loop_control:
    loop_var: __minio_lb_result
    label: "{{ __minio_lb_result.__minio_lb_balancer }}: {{ __minio_lb_result.busy }}"
  run_once: true
