---
- name: firewall | Fail if a host name does not resolve
  ansible.builtin.assert:
    that: __minio.system.firewall.unresolved | length == 0
    quiet: true
    fail_msg: >-
      {{ inventory_hostname }} cannot resolve {{ __minio.system.firewall.unresolved | join(', ') }}, so its firewall cannot allow these hosts.
      Set their minio_address in the inventory, or add them to DNS.

- name: firewall | Write the nftables rules and their systemd unit
  oracle1.minio.host:
    packages: [nftables]
    owner: root
    group: root
    files:
      - {path: "{{ __minio_firewall_file }}", content: "{{ __minio.system.firewall_text }}", validate: nft --check --file %s}
      - {path: "/etc/systemd/system/{{ __minio_firewall_unit }}", template: firewall.service.j2}
      - {path: "{{ __minio_firewall_drop_in | dirname }}", state: directory}
      # nftables.service flushes all tables when it starts, reloads or stops. This drop-in then loads our table again.
      - path: "{{ __minio_firewall_drop_in }}"
        content: |
          [Service]
          ExecStartPost=-/usr/bin/systemctl --no-block try-reload-or-restart {{ __minio_firewall_unit }}
          ExecReload=-/usr/bin/systemctl --no-block try-reload-or-restart {{ __minio_firewall_unit }}
          ExecStopPost=-/usr/bin/systemctl --no-block try-reload-or-restart {{ __minio_firewall_unit }}
  register: __minio_firewall_kept

- name: firewall | Load and enable the firewall, or disable it if minio_firewall is none
  ansible.builtin.systemd_service:
    name: "{{ __minio_firewall_unit }}"
    state: "{{ 'stopped' if minio_firewall == 'none' else 'reloaded' }}"
    enabled: "{{ minio_firewall != 'none' }}"
    daemon_reload: true
  # In check mode, a new host lacks the firewall's unit file, so systemd would fail.
  when: not ansible_check_mode or __minio_firewall_kept is not changed
