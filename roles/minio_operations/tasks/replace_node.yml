---
- name: replace_node | Read the cluster state
  ansible.builtin.import_tasks: pools/state.yml

- name: replace_node | Check that the other nodes can rebuild the node's data
  ansible.builtin.assert:
    that: __minio_topology_unable | length == 0
    quiet: true
    success_msg: The other nodes can rebuild {{ minio_topology_host }}
    fail_msg: >-
      {{ (['Nothing was changed. The data of ' ~ minio_topology_host ~ ' cannot be rebuilt until the other drives are back online:']
      + __minio_topology_unable | map(attribute='text') | list) | join('\n- ') }}
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    __minio_topology_unable: "{{ __minio_topology_margins | selectattr('may_be_rebuilt', 'false') }}"

# Without its peers' packets, the old host's keepalived would claim the VIP.
- name: replace_node | Check that the old host is off, if the new one has another address
  ansible.builtin.wait_for:
    host: "{{ __minio_topology_old_address }}"
    port: "{{ minio_server_api_port }}"
    state: stopped
    connect_timeout: 3
    timeout: 3
    msg: >-
      Nothing was changed. {{ minio_topology_host }} has a new address, but a server still responds at its old one, {{ __minio_topology_old_address }}.
      Switch the old host off, and run replace_node.yml again.
  vars:
    __minio_topology_old_member: "{{ __minio_member.member.record.members[minio_topology_host] | default({}) }}"
    __minio_topology_old_address: "{{ __minio_topology_old_member.ips[0] | default(__minio_topology_old_member.address) | default('') }}"
  when:
    - inventory_hostname == __minio.nodes | reject('eq', minio_topology_host) | first | default('')
    - __minio_topology_old_address not in [''] + __minio.addresses[minio_topology_host]

- name: replace_node | Compare the other nodes' configuration with the inventory
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: compare
    apply:
      become: true
  when: inventory_hostname != minio_topology_host

- name: replace_node | Fail if the new node could not join the cluster
  ansible.builtin.fail:
    msg: >-
      Nothing was changed. {{ inventory_hostname }} and the new node would differ in: {{ __minio_topology_mismatches | join(', ') }}.
      With these differences, the new node cannot join the cluster.
      Run replace_node.yml with the inventory and collection version that deployed the other nodes, then run site.yml.
  vars:
    __minio_topology_mismatches: "{{ __minio_server_state.reasons | oracle1.minio.blocking_changes(joining=true) }}"
  when:
    - inventory_hostname != minio_topology_host
    - __minio_topology_mismatches | length > 0

- name: replace_node | Show the plan and the remaining fault tolerance
  ansible.builtin.debug:
    msg: >-
      {{ [minio_topology_host ~ ' will be reinstalled; the other nodes keep running'] + __minio_topology_margins | map(attribute='text') | list }}
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
