---
- name: client | Copy mc to nodes that lack the release
  ansible.builtin.include_tasks: client_missing.yml
  when: __minio_server_seen.facts is not defined or __minio.server.lacks_client

- name: client | Activate the mc release and configure its alias
  oracle1.minio.host:
    owner: root
    group: root
    files:
      - {path: /usr/local/bin/mc, state: link, target: "{{ __minio_client_release_dir }}/mc"}
      - {path: /root/.mc/certs/CAs, state: directory, mode: "0700"}
      - each: server.client_ca
      - {path: /root/.mc/config.json, state: json, mode: "0600", secret: "{{ __minio.server.client_config | to_json }}"}
