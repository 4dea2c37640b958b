---
# These tasks open the cluster's ports on hosts that have ufw installed. If ufw is disabled, the rules take effect when it is enabled.
- name: ufw | Define a ufw application profile with the cluster's ports
  oracle1.minio.host:
    owner: root
    group: root
    files:
      - path: "{{ __minio_ufw_application }}"
        content: |
          [{{ __minio_firewalld_service }}]
          title=MinIO
          description=Cluster {{ minio_cluster_name }}
          ports={{ __minio.system.services.ufw_ports | join('|') }}

- name: ufw | Allow VRRP between load balancers that share a VIP
  # The ufw command supports VRRP only since 0.36.2, so edit the rules files directly.
  ansible.builtin.lineinfile:
    path: /etc/ufw/before{{ __minio_ufw_version }}.rules
    line: -A ufw{{ __minio_ufw_version }}-before-input -p vrrp -j ACCEPT -m comment --comment {{ __minio_firewalld_service }}
    insertafter: "^# End required lines"
    state: "{{ 'present' if minio_lb_address and __minio.is_balancer else 'absent' }}"
  loop: ["", "6"]
  loop_control:
    loop_var: __minio_ufw_version
    label: before{{ __minio_ufw_version }}.rules

# `ufw allow` must be the last step: later runs skip this file once that rule exists, and would never finish the steps after it.
- name: ufw | Open the ports
  ansible.builtin.command:
    argv: "{{ ['ufw'] + __minio_ufw_command | split }}"
  changed_when: true
  loop:
    - reload
    - app update {{ __minio_firewalld_service }}
    - allow {{ __minio_firewalld_service }}
  loop_control:
    loop_var: __minio_ufw_command
    label: "{{ __minio_ufw_command }}"
