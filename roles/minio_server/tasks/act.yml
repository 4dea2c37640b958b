---
- name: act | {{ __minio_server_verbs[__minio_server_action] }}
  oracle1.minio.server_restart:
    state: "{{ __minio_server_action }}"
    guard: "{{ __minio.restart.checks.guard }}"
    endpoint: "{{ __minio.node_url(inventory_hostname) }}"
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    certs_dir: "{{ __minio.server.certs_dir if __minio.tls else omit }}"
    access_key: "{{ __minio_administrator.access_key | default(omit) }}"
    secret_key: "{{ __minio_administrator.secret_key | default(omit) }}"
    trial: "{{ __minio.restart.checks.trial }}"
    peers: "{{ __minio.peer_urls }}"
    waiting: "{{ __minio_server_round.waiting | default(omit) }}"
    behind: "{{ __minio_server_round.behind | default(omit) }}"
    pools_differ: "{{ __minio_server_round.pools_differ | default(omit) }}"
    wait_for: "{{ __minio_server_round.wait_for | default(omit) }}"
    settle: "{{ __minio.restart.checks.settle }}"
    heal_timeout: "{{ __minio.restart.checks.heal_timeout }}"
    timeout: "{{ minio_server_serve_timeout }}"
    guard_timeout: "{{ __minio_server_guard_timeout }}"
    allow_down: "{{ minio_server_allow_down | bool }}"
  when: inventory_hostname in __minio_server_round.nodes | default(__minio.nodes)
  any_errors_fatal: "{{ not minio_server_allow_down | bool }}"
