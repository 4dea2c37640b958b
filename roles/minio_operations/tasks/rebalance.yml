---
- name: rebalance | Read the cluster state
  ansible.builtin.import_tasks: pools/state.yml

- name: rebalance | Check whether anything needs to move
  oracle1.minio.pool: &rebalance
    action: "{{ 'stop_rebalance' if minio_topology_stop | bool else 'rebalance' }}"
    wait: true
    stall_timeout: "{{ __minio_operations_stall_timeout }}"
  register: __minio_topology_uneven
  check_mode: true
  changed_when: false
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: rebalance | Read the running release of each node
  ansible.builtin.include_tasks: pools/read_release.yml
  when: __minio_topology_uneven.pool.uneven | default(false)

- name: rebalance | Require that clients have stopped writing
  ansible.builtin.include_tasks: pools/refuse_writes.yml
  when: __minio_topology_uneven.pool.uneven | default(false)

- name: rebalance | Find objects that MinIO would damage
  ansible.builtin.include_tasks: pools/refuse_damage.yml
  vars:
    __minio_topology_motion: rebalance
    __minio_topology_sources: "{{ minio_server_pools }}"
  # This check is reliable only while no objects change. Skip it if clients have not stopped writing
  # (which check mode allows).
  when:
    - minio_topology_writes_stopped | bool
    - __minio_topology_uneven.pool.uneven | default(false)
    - not __minio_topology_live | bool

- name: rebalance | Start or stop the rebalance
  oracle1.minio.pool: *rebalance
  register: __minio_topology_rebalance
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: rebalance | Show the rebalance result
  ansible.builtin.debug:
    msg: >-
      {{ 'The pools are unevenly filled, so objects would move.' if ansible_check_mode and __minio_topology_uneven.pool.uneven | default(false)
      else __minio_topology_rebalance.pool.rebalance.state ~ ': ' ~ __minio_topology_rebalance.pool.rebalance.versions ~ ' versions moved ('
      ~ (__minio_topology_rebalance.pool.rebalance.bytes | human_readable) ~ ')' }}
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
