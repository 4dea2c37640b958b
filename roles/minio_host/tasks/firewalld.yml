---
# These tasks open the cluster's ports on hosts that run firewalld, which would otherwise block them.
- name: firewalld | Define a firewalld service with the cluster's ports
  oracle1.minio.host:
    owner: root
    group: root
    files:
      - path: /etc/firewalld/services/{{ __minio_firewalld_service }}.xml
        template: firewalld.xml.j2

# firewalld is reloaded if the ports that it has loaded differ from the wanted ones. Unlike a handler, this also catches a reload
# that an interrupted run missed.
- name: firewalld | Read the ports of the loaded firewalld service
  ansible.builtin.command:
    argv: [firewall-cmd, "--info-service={{ __minio_firewalld_service }}"]
  register: __minio_firewalld_known
  changed_when: false
  # firewall-cmd exits with 101 if it has not loaded our service definition yet. That is not an error.
  failed_when: __minio_firewalld_known.rc not in [0, 101]
  check_mode: false

- name: firewalld | Reload firewalld
  ansible.builtin.command:
    argv: [firewall-cmd, --reload]
  changed_when: true
  when: >-
    __minio_firewalld_known.stdout | regex_findall('[0-9]+(?=/tcp)') | sort != __minio.open_ports | map('string') | sort
    or __minio_firewalld_known.stdout | regex_findall('[0-9]+(?=/udp)') | sort != __minio.system.services.udp_ports | map('string') | sort

- name: firewalld | Find the zones in which the other hosts and the clients arrive
  oracle1.minio.host_facts:
    clients: "{{ (__minio.addresses.values() | flatten + minio_admin_networks + minio_server_networks + [minio_lb_address]) | select }}"
  register: __minio_firewalld_host

# Without minio_firewall_zones, a zone that the operator has opened by hand stays open.
- name: firewalld | Open the ports, and close them in zones that minio_firewall_zones does not list
  ansible.posix.firewalld:
    service: "{{ __minio_firewalld_service }}"
    zone: "{{ __minio_firewalld_zone }}"
    state: "{{ 'enabled' if __minio_firewalld_zone in __minio_firewalld_zones else 'disabled' }}"
    permanent: true
    immediate: true
  loop: "{{ (__minio_firewalld_zones + (__minio_firewalld_host.facts.firewalld_zones.open if minio_firewall_zones else [])) | unique }}"
  loop_control:
    loop_var: __minio_firewalld_zone
    label: "{{ __minio_firewalld_zone }}"
  when: not (ansible_check_mode and __minio_firewalld_known.rc == 101)
