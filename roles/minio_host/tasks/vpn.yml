---
- name: vpn | Install WireGuard, and start it now and at boot
  oracle1.minio.host:
    packages: [wireguard-tools]
    owner: root
    group: root
    files:
      - {path: /etc/wireguard, state: directory, mode: "0700"}
      - path: /etc/wireguard/{{ __minio_vpn_name }}.conf
        secret: "{{ __minio.system.vpn_hosts(__minio_vpn_secrets) | oracle1.minio.wireguard(inventory_hostname, minio_vpn_port) }}"
        mode: "0600"
      - {path: "/etc/systemd/system/wg-quick@{{ __minio_vpn_name }}.service.d", state: directory}
      - path: /etc/systemd/system/wg-quick@{{ __minio_vpn_name }}.service.d/minio.conf
        content: |
          [Unit]
          Before=minio.service
    units:
      - name: wg-quick@{{ __minio_vpn_name }}.service

# `wg syncconf` loads the WireGuard configuration without dropping connections. It runs even if the
# file is unchanged, because an earlier run may have written the file without loading it.
- name: vpn | Wait for a WireGuard handshake with each host, on UDP port {{ minio_vpn_port }}
  ansible.builtin.shell:
    # Check only peers in this play, because others may be down. Columns 4 and 5 of wg's output are the peer's address and its last handshake.
    cmd: >-
      set -o pipefail && wg syncconf {{ __minio_vpn_name }} <(wg-quick strip {{ __minio_vpn_name }}) && wg show {{ __minio_vpn_name }} dump
      | awk '$4 ~ /^({{ ansible_play_hosts | map('extract', hostvars) | map('oracle1.minio.peer_address') | join('|') }})[/]/ && $5 == 0 { silent = 1 }
      END { exit silent }'
    executable: /bin/bash
  register: __minio_vpn_answered
  until: __minio_vpn_answered.rc == 0
  retries: 30
  delay: 1
  changed_when: false
  when: not ansible_check_mode
