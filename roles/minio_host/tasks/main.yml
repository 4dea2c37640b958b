---
- name: Run preflight if the role runs on its own
  ansible.builtin.include_role:
    name: oracle1.minio.minio_preflight
    tasks_from: alone
  when: __minio_is_alone
  tags: [always]

- name: Gather facts
  ansible.builtin.setup:
    gather_subset: ["!all", min, network]
  when: ansible_facts.all_ipv4_addresses is not defined

- name: Read the host's current state
  oracle1.minio.host_facts:
    certs_dir: "{{ minio_tls_dir }}"
    peers: "{{ __minio_host_query.peers }}"
    targets: "{{ __minio_host_query.targets }}"
    known: "{{ __minio_host_query.known }}"
  register: __minio_host_state

- name: Back up existing configuration, and set up the firewall and VPN
  ansible.builtin.include_tasks: "{{ __minio_host_part }}.yml"
  loop: "{{ __minio_host_state.facts | oracle1.minio.host_due_tasks(__minio_host_desired) }}"
  loop_control:
    loop_var: __minio_host_part
    label: "{{ __minio_host_part }}"

- name: Connect to the other hosts
  oracle1.minio.port_probe:
    connect: "{{ __minio_host_services.connects }}"
    addresses: "{{ __minio_host_probed }}"
    source: "{{ inventory_hostname }}"
  register: __minio_host_ports
  when: not ansible_check_mode

- name: Find out whether a firewall blocks the connections that failed
  ansible.builtin.include_tasks: ports.yml
  when: ansible_play_hosts | map('extract', hostvars) | map(attribute='__minio_host_ports.all_open', default=true) is not all
