---
- name: replace_node | Ask the cluster for its state
  ansible.builtin.import_tasks: pools/state.yml

- name: replace_node | Refuse to replace a node whose data cannot be restored
  ansible.builtin.assert:
    that: __minio_topology_unable | length == 0
    quiet: true
    success_msg: The other nodes can rebuild {{ minio_topology_host }}
    fail_msg: >-
      {{ (['Nothing was touched. The data of ' ~ minio_topology_host ~ ' cannot be rebuilt before the others are back:']
      + __minio_topology_unable | map(attribute='text') | list) | join('\n- ') }}
  run_once: true # noqa: run-once[task] one node for all hosts
  vars:
    __minio_topology_unable: "{{ __minio_topology_margins | selectattr('may_be_rebuilt', 'false') }}"

- name: replace_node | Compare the other servers with the inventory
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: compare
    apply:
      become: true
  when: inventory_hostname != minio_topology_host

- name: replace_node | Refuse a node that could not join the others
  ansible.builtin.fail:
    msg: >-
      Nothing was touched. {{ inventory_hostname }} runs with another {{ __minio_topology_unlike | join(', ') }} than the new node would get,
      and nodes compare these when they start. Replace the node with the inventory and the version of this collection that the others
      have, then run site.yml.
  vars:
    __minio_topology_unlike: "{{ __minio_server_state.reasons | oracle1.minio.blocking_changes(joining=true) }}"
  when:
    - inventory_hostname != minio_topology_host
    - __minio_topology_unlike | length > 0

- name: replace_node | Show the plan, and how many drives may fail meanwhile
  ansible.builtin.debug:
    msg: >-
      {{ [minio_topology_host ~ ' is installed again, the other nodes are not touched'] + __minio_topology_margins | map(attribute='text') | list }}
  run_once: true # noqa: run-once[task] one node for all hosts
