---
- name: Make the checks that this run has not made
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: start
    public: false
    rolespec_validate: false
  vars:
    __minio_role: minio_host
  tags: [always]

- name: Gather facts
  ansible.builtin.setup:
    gather_subset: ["!all", min, network]
  when: ansible_facts.all_ipv4_addresses is not defined

- name: Read the host's current state
  oracle1.minio.host_facts:
    certs_dir: "{{ minio_tls_dir }}"
    peers: "{{ __minio.system.query.peers }}"
    targets: "{{ __minio.system.query.targets }}"
    known: "{{ __minio.system.query.known }}"
  register: __minio_host_state

- name: Back up existing configuration, and set up the firewall and VPN
  ansible.builtin.include_tasks: "{{ __minio_host_part }}.yml"
  loop: "{{ __minio.system.due }}"
  loop_control:
    loop_var: __minio_host_part
    label: "{{ __minio_host_part }}"

- name: Connect to the other hosts
  oracle1.minio.port_probe:
    connect: "{{ __minio.system.services.connects }}"
    addresses: "{{ __minio.system.probed }}"
    source: "{{ inventory_hostname }}"
  register: __minio_host_ports
  when: not ansible_check_mode

- name: End if all connections work
  ansible.builtin.meta: end_role
  when: __minio.system.all_ports_are_open

- name: Find out whether a firewall blocks the connections that failed
  ansible.builtin.include_tasks: ports.yml
