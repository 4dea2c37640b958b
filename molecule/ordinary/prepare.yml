---
- name: Make the hosts look like servers that are already in use
  hosts: all
  gather_facts: false
  vars:
    __molecule_packages:
      minio1: [nginx-light, ufw, iptables, nftables]
      minio2: [firewalld, netbase, nftables]
      minio3: [cockpit-ws, ufw, iptables, nftables]
  tasks:
    - name: Start an HTTP proxy that rejects all requests
      ansible.builtin.command:
        argv: [systemd-run, --unit=proxy, python3, -m, http.server, "3128", --directory, /srv]
        creates: /run/systemd/transient/proxy.service
      when: inventory_hostname == 'minio3'

    - name: Add a locale, a sudo user, a newer Python and a Docker bridge
      ansible.builtin.script:
        cmd: "ordinary.sh {{ [__molecule_password, __molecule_proxy] | map('quote') | join(' ') }} {{ __molecule_packages[inventory_hostname] | join(' ') }}"
        creates: /home/ops
