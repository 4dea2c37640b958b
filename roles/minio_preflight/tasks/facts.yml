---
- name: facts | Gather facts
  ansible.builtin.setup:
    gather_subset: ["!all", min, network]
  become: true

- name: facts | Read clocks, drives, ports and name resolution
  oracle1.minio.host_facts:
    drives: "{{ minio_server_drives if __minio.is_server else [] }}"
    ports: "{{ __minio.preflight.ports }}"
    peers: "{{ __minio.system.query.peers }}"
    targets: "{{ __minio.system.query.targets }}"
    unwritten: "{{ __minio.nodes if __minio.is_server and not __minio.names_are_written else [] }}"
    certs_dir: "{{ minio_tls_dir }}"
    # Check that the controller's address is allowed to use the admin API, but only on hosts whose API the controller calls directly.
    admin_networks: "{{ __minio.admin_addresses if inventory_hostname in __minio.entry_hosts and not minio_api_proxy_command else [] }}"
    reached: "{{ __minio.preflight.peers.probes }}"
    shared_address: "{{ __minio.preflight.vip if __minio.is_balancer else '' }}"
    packages: "{{ ['certbot'] if __minio.is_balancer and minio_lb_acme_names and ansible_facts.os_family == 'RedHat' else [] }}"
    metrics_scheme: "{{ __minio.scheme if __minio.is_server else '' }}"
    resolve_timeout: 2
  environment: "{{ __minio_proxy }}"
  become: true
  register: __minio_preflight_host

- name: facts | Read the controller's libraries and its way to the cluster
  oracle1.minio.controller_info:
    endpoints: "{{ [] if minio_api_proxy_command else minio_api_endpoint }}"
    neighbours: "{{ [] if minio_api_proxy_command else __minio.preflight.addresses.beside_vip | map('oracle1.minio.url', __minio.scheme, minio_lb_port) }}"
    addresses: "{{ __minio.preflight.ssh_clients }}"
  register: __minio_preflight_controller
  delegate_to: localhost
  run_once: true # noqa: run-once[task] one controller for all hosts
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
