---
# Runs on a drained node. An update can disturb its network and its nginx, so no client may depend on them.
- name: maintain | Hand the VIP over
  oracle1.minio.host_refresh:
    vip: "{{ minio_lb_address }}"
    hand_over: true
    timeout: "{{ minio_lb_drain_timeout | default(omit) }}"
  when:
    - minio_lb_address | length > 0
    - __minio.is_balancer and __minio.balancers | length > 1

- name: maintain | Run your own tasks
  ansible.builtin.include_tasks: "{{ minio_server_maintenance_tasks | realpath if minio_server_maintenance_tasks is file else minio_server_maintenance_tasks }}"

# A service that the update has broken stops the run here, before the next host gets the update.
- name: maintain | Put the updates into effect
  ansible.builtin.include_role:
    name: oracle1.minio.minio_host
    tasks_from: refresh
  when: not minio_server_reboot | bool
