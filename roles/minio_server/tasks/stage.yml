---
# All nodes must run an identical MinIO binary, but two builds of one release can differ. So a node that lacks the release gets a copy from another node. The
# controller builds or downloads the release only if no node has it.
- name: stage | Check the bucket policies
  ansible.builtin.include_tasks: denies.yml
  when: __minio.release.checks_denies

- name: stage | Read the checksums of the binaries on all nodes
  # Exit status 1: the binary is missing, or does not match its stored checksum.
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - 'sha256sum --check --status "$0.sha256" && cat "$0.sha256" || { sha256sum "$0"; exit 1; }'
      - "{{ __minio.server.binary }}"
  delegate_to: "{{ __minio_server_node }}"
  loop: "{{ [inventory_hostname] + __minio.nodes | difference(ansible_play_hosts_all + __minio.down) }}"
  loop_control:
    loop_var: __minio_server_node
    label: "{{ __minio_server_node }}"
  register: __minio_server_found
  changed_when: false
  failed_when: __minio_server_found.rc not in [0, 1]
  ignore_unreachable: true
  any_errors_fatal: false
  check_mode: false

- name: stage | Copy the binary to nodes that lack it
  ansible.builtin.include_tasks: copy_binary.yml
  when: __minio.server.lacks_binary or __minio_server_found.results[0].rc != 0
