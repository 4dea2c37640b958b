---
# Clients of the VIP would still pass through a host with a bad link or too little CPU.
# A command, because no module reads the state of just one unit.
- name: power | vip | Check which other load balancers can take the VIP # noqa: command-instead-of-module see above
  ansible.builtin.command: systemctl is-active {{ __minio_power_vip_unit }}
  delegate_to: "{{ __minio_power_balancer }}"
  loop: "{{ __minio.balancers | reject('in', __minio.down + ansible_play_hosts_all) }}"
  loop_control:
    loop_var: __minio_power_balancer
    label: "{{ __minio_power_balancer }}"
  register: __minio_power_standby
  changed_when: false
  # 3 is an inactive unit, and 4 a missing one.
  failed_when: __minio_power_standby.rc not in [0, 3, 4]
  check_mode: false

# It stays stopped, because a keepalived that misses packets would claim the VIP again.
- name: power | vip | Stop keepalived
  oracle1.minio.host:
    units:
      - {name: "{{ __minio_power_vip_unit }}", state: stopped}
  when: __minio_power_standby.results | selectattr('rc', 'eq', 0) | length > 0
