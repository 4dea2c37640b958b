---
# An update or a reboot of this host would leave the VIP without a holder, unless another load balancer can take it.
- name: standby | Ask the other load balancers whether they could take the VIP
  oracle1.minio.endpoint_info:
    url: "{{ '127.0.0.1' | oracle1.minio.url('http', minio_lb_port) }}"
    timeout: 1
    vip: "{{ minio_lb_address }}"
  delegate_to: "{{ item }}"
  loop: "{{ __minio.balancers | reject('in', [inventory_hostname] + __minio.down) }}"
  loop_control:
    label: "{{ item }}"
  register: __minio_server_standbys

- name: standby | Fail if no other load balancer could take the VIP
  ansible.builtin.fail:
    msg: |-
      {{ inventory_hostname }} was not touched, because no other load balancer could take the VIP. To accept the downtime, set minio_server_allow_outage: true.
      {% for standby in __minio_server_standbys.results | default([]) %}
      {{ standby.item }}: {{ standby.vip_fault }}
      {% endfor %}
      Next: repair one (docs/alerts.md#miniovipnotready), and run the same command again.
  when: __minio_server_standbys.results | default([]) | rejectattr('vip_fault') | length == 0
