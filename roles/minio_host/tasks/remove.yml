---
- name: remove | Remove the nftables firewall and the VPN
  oracle1.minio.host:
    units:
      - {name: "{{ __minio_firewall_unit }}", state: stopped}
      - {name: "wg-quick@{{ __minio_vpn_name }}.service", state: stopped}
    files:
      - {path: "/etc/systemd/system/{{ __minio_firewall_unit }}", state: absent}
      - {path: "{{ __minio_firewall_drop_in }}", state: absent}
      - {path: "{{ __minio_firewall_file }}", state: absent}
      - {path: "/etc/wireguard/{{ __minio_vpn_name }}.conf", state: absent}
      - {path: "/etc/systemd/system/wg-quick@{{ __minio_vpn_name }}.service.d", state: absent}

- name: remove | Check whether the firewalld service file exists
  ansible.builtin.stat:
    path: /etc/firewalld/services/{{ __minio_firewalld_service }}.xml
    get_checksum: false
  register: __minio_firewalld_file

- name: remove | Close the ports in firewalld
  when: __minio_firewalld_file.stat.exists
  block:
    - name: remove | Find the zones that have the service
      oracle1.minio.host_facts:
      register: __minio_firewalld_host

    - name: remove | Remove the service from its zones
      ansible.posix.firewalld:
        service: "{{ __minio_firewalld_service }}"
        zone: "{{ item }}"
        state: disabled
        permanent: true
        immediate: "{{ __minio_firewalld_host.facts.firewalld }}"
        offline: true
      loop: "{{ __minio_firewalld_host.facts.firewalld_zones.open }}"
      loop_control:
        label: "{{ item }}"

    - name: remove | Remove the firewalld service
      oracle1.minio.host:
        files:
          - {path: "{{ __minio_firewalld_file.stat.path }}", state: absent}

    - name: remove | Reload firewalld
      ansible.builtin.command:
        argv: [firewall-cmd, --reload]
      changed_when: true
      when: __minio_firewalld_host.facts.firewalld

- name: remove | Check whether the ufw application profile exists
  ansible.builtin.stat:
    path: "{{ __minio_ufw_application }}"
    get_checksum: false
  register: __minio_ufw_file

- name: remove | Close the ports in ufw
  when: __minio_ufw_file.stat.exists
  block:
    - name: remove | Remove the VRRP rules for the VIP
      ansible.builtin.lineinfile:
        path: "{{ item }}"
        regexp: --comment {{ __minio_firewalld_service }}$
        state: absent
      loop: [/etc/ufw/before.rules, /etc/ufw/before6.rules]
      loop_control:
        label: "{{ item }}"

    - name: remove | Remove the ufw rules for the cluster's ports
      ansible.builtin.command:
        argv: "{{ ['ufw'] + item | split }}"
      changed_when: true
      loop:
        - delete allow {{ __minio_firewalld_service }}
        - reload
      loop_control:
        label: "{{ item }}"

    - name: remove | Remove the ufw application profile
      oracle1.minio.host:
        files:
          - {path: "{{ __minio_ufw_application }}", state: absent}

# /etc/oracle1-minio-members.json marks the host as a member of the cluster. It is deleted last, so that the next run can finish an interrupted removal.
- name: remove | Remove the member record
  oracle1.minio.host:
    files:
      - {path: "{{ __minio_host_record_file }}", state: absent}
      - {path: "{{ __minio_host_drill_file }}", state: absent}
