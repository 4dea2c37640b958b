---
- name: firewall | Refuse names without an address
  ansible.builtin.assert:
    that: __minio_firewall.unresolved | length == 0
    quiet: true
    fail_msg: >-
      {{ inventory_hostname }} finds no address for {{ __minio_firewall.unresolved | join(', ') }}, so it cannot let them in. Give them a minio_address in
      the inventory, or an entry in the DNS.

- name: firewall | Write the rules and what loads them
  oracle1.minio.host:
    packages: [nftables]
    owner: root
    group: root
    files: "{{ __minio_firewall_files }}"

- name: firewall | Load the rules now and at each boot, or never
  ansible.builtin.systemd_service:
    name: "{{ __minio_firewall_unit }}"
    state: "{{ 'stopped' if minio_firewall == 'none' else 'reloaded' }}"
    enabled: "{{ minio_firewall != 'none' }}"
    daemon_reload: true
  # In check mode systemd does not know the unit of a new host yet.
  when: not ansible_check_mode
