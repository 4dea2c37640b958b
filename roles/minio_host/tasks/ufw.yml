---
# For hosts that have ufw. While it is switched off, its rules wait for the day when somebody switches it on.
- name: ufw | Describe the cluster's ports as one application
  oracle1.minio.host:
    owner: root
    group: root
    files:
      - path: "{{ __minio_ufw_application }}"
        content: |
          [{{ __minio_firewalld_service }}]
          title=MinIO
          description=Cluster {{ minio_cluster_name }}
          ports={{ __minio_host_services.ufw_ports | join('|') }}

- name: ufw | Let load balancers with a shared address talk to each other
  # Its own command knows VRRP from 0.36.2 on only.
  ansible.builtin.lineinfile:
    path: /etc/ufw/before{{ __minio_ufw_version }}.rules
    line: -A ufw{{ __minio_ufw_version }}-before-input -p vrrp -j ACCEPT -m comment --comment {{ __minio_firewalld_service }}
    insertafter: "^# End required lines"
    state: "{{ 'present' if minio_lb_address and __minio_is_balancer else 'absent' }}"
  loop: ["", "6"]
  loop_control:
    loop_var: __minio_ufw_version
    label: before{{ __minio_ufw_version }}.rules

# The next run looks for what the last one does.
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
