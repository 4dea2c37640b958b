---
- name: refresh | Restart the services that run a deleted binary or library
  oracle1.minio.host_refresh:
    vip: "{{ minio_lb_address }}"
  register: __minio_host_refreshed

- name: refresh | End if no restart was deferred
  ansible.builtin.meta: end_role
  when: not __minio_host_refreshed.deferred

# The holder of the VIP comes last, so that the VIP moves only once.
- name: refresh | Hand the VIP over, and restart keepalived
  oracle1.minio.host_refresh:
    vip: "{{ minio_lb_address }}"
    hand_over: true
    timeout: "{{ minio_lb_drain_timeout | default(omit) }}"
