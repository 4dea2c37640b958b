---
- name: facts | Gather facts
  ansible.builtin.setup:
    gather_subset: ["!all", min, network]
  become: true

- name: facts | Read clocks, drives, ports and name resolution
  oracle1.minio.host_facts:
    drives: "{{ minio_server_drives if __minio_is_server else [] }}"
    ports: "{{ __minio_preflight_needed_ports }}"
    peers: "{{ __minio_nodes if __minio_is_server else [] }}"
    unwritten: "{{ __minio_nodes if __minio_is_server and not __minio_names_are_written else [] }}"
    certs_dir: "{{ minio_tls_dir }}"
    # Check that the controller's address is allowed to use the admin API, but only on hosts whose API the controller calls directly.
    admin_networks: "{{ __minio_admin_addresses if inventory_hostname in __minio_entry_hosts and not minio_api_proxy_command else [] }}"
    reached: "{{ __minio_preflight_peers.probes }}"
    shared_address: "{{ __minio_preflight_address if __minio_is_balancer else '' }}"
    resolve_timeout: 2
  become: true
  register: __minio_preflight_host
