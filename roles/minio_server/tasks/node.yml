---
- name: node | Install the Python library for restarts, once in a run
  ansible.builtin.include_tasks: library.yml
  when:
    - __minio_server_library is not defined
    - inventory_hostname in __minio_nodes

- name: node | {{ __minio_server_verbs[__minio_server_action] }}
  oracle1.minio.server_restart:
    state: "{{ __minio_server_action }}"
    guard: "{{ __minio_server_checks.guard }}"
    endpoint: "{{ __minio_scheme }}://{{ inventory_hostname }}:{{ minio_server_api_port }}"
    ca_path: "{{ __minio_ca_file if __minio_tls else omit }}"
    certs_dir: "{{ __minio_server_served_certs_dir if __minio_tls else omit }}"
    access_key: "{{ __minio_administrator.access_key | default(omit) }}"
    secret_key: "{{ __minio_administrator.secret_key | default(omit) }}"
    trial: "{{ __minio_topology.pools | map(attribute='set_size') if __minio_server_checks.trial else [] }}"
    peers: >-
      {{ __minio_nodes | reject('eq', inventory_hostname) | map('regex_replace', '^(.*)$', __minio_scheme ~ '://\1:' ~ minio_server_api_port) | list }}
    waiting: "{{ __minio_server_round.waiting | default(omit) }}"
    behind: "{{ __minio_server_round.behind | default(omit) }}"
    pools_differ: "{{ __minio_server_round.pools_differ | default(omit) }}"
    wait_for: "{{ __minio_server_round.wait_for | default(omit) }}"
    settle: "{{ __minio_server_settle_seconds if __minio_server_checks.settle else 0 }}"
    heal_timeout: "{{ minio_server_heal_timeout if __minio_server_checks.heal else 0 }}"
    timeout: "{{ minio_server_serve_timeout }}"
    guard_timeout: "{{ __minio_server_guard_timeout }}"
    allow_down: "{{ minio_server_allow_down | bool }}"
  when: inventory_hostname in __minio_server_round.nodes | default(__minio_nodes)
  any_errors_fatal: "{{ not minio_server_allow_down | bool }}"
