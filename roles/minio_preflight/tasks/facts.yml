---
- name: facts | Gather facts
  ansible.builtin.setup:
    gather_subset: ["!all", min, network]
  become: true
  # The next task says what to do.
  ignore_unreachable: true
  any_errors_fatal: false
  register: __minio_preflight_reached

- name: facts | Refuse hosts on which nobody can become root
  ansible.builtin.assert:
    that: __minio_preflight_reached.unreachable is not defined
    quiet: true
    success_msg: Ansible can work on the host
    fail_msg: >-
      Nothing was changed. {{ inventory_hostname }} cannot be used: {{ __minio_preflight_reached.msg | default('') | trim }}. {{
      __minio_preflight_sudo if 'privilege escalation' in __minio_preflight_reached.msg | default('')
      else 'Check ansible_host and ansible_user, and whether ssh connects from this computer' }}.

- name: facts | Read clocks, drives, ports and names
  oracle1.minio.host_facts:
    drives: "{{ minio_server_drives if __minio_is_server else [] }}"
    ports: "{{ __minio_preflight_needed_ports }}"
    peers: "{{ __minio_nodes if __minio_is_server else [] }}"
    certs_dir: "{{ minio_tls_dir }}"
    # Those that the controller asks directly.
    admin_networks: "{{ __minio_admin_addresses if inventory_hostname in __minio_entry_hosts and not minio_api_proxy_command else [] }}"
    reached: "{{ __minio_preflight_node_at | product([minio_server_api_port, minio_watchdog_vote_port]) | map('join', ' ') }}"
    shared_address: "{{ minio_lb_address if __minio_is_balancer else '' }}"
    resolve_timeout: 2
  become: true
  register: __minio_preflight_host
