---
# The nodes of a cluster must run the same bytes, and two builds of one release differ. So nodes keep what they have, one that
# lacks it gets what the others have, and the controller gets only a release that no node has yet.
- name: stage | Read the checksums of the binaries on all nodes
  # Status 1: there is none, or one that is not as it came.
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - 'sha256sum --check --status "$0.sha256" && cat "$0.sha256" || { sha256sum "$0"; exit 1; }'
      - "{{ __minio_server_release_binary }}"
  delegate_to: "{{ __minio_server_node }}"
  loop: "{{ [inventory_hostname] + __minio_nodes | difference(ansible_play_hosts_all + __minio_down) }}"
  loop_control:
    loop_var: __minio_server_node
    label: "{{ __minio_server_node }}"
  register: __minio_server_found
  changed_when: false
  failed_when: __minio_server_found.rc not in [0, 1]
  ignore_unreachable: true
  any_errors_fatal: false
  check_mode: false

- name: stage | Bring the binary to nodes that lack it
  ansible.builtin.include_tasks: copy_binary.yml
  when: __minio_server_lacks_binary or __minio_server_found.results[0].rc != 0
