---
- name: drives | inspect | Mount the drive read-only at a temporary path
  ansible.posix.mount:
    path: "{{ __minio_topology_inspect_dir }}"
    src: "{{ __minio_topology_replacement.inspect }}"
    fstype: "{{ __minio_topology_replacement.fstype }}"
    # nouuid: the drive may be a clone of a mounted one. norecovery: replaying the log would write to the drive.
    opts: "{{ {'xfs': 'ro,norecovery,nouuid', 'ext4': 'ro,norecovery'}[__minio_topology_replacement.fstype] | default('ro') }}"
    state: ephemeral
  changed_when: false

- name: drives | inspect | Check what the drive contains
  oracle1.minio.host_facts:
    drives: [{path: "{{ __minio_topology_inspect_dir }}"}]
  register: __minio_topology_inspected

- name: drives | inspect | Unmount the drive
  ansible.posix.mount:
    path: "{{ __minio_topology_inspect_dir }}"
    # `absent` unmounts only what has a line in fstab.
    state: unmounted
  changed_when: false

- name: drives | inspect | Reject a drive of another cluster or node
  ansible.builtin.assert:
    that: __minio_topology_foreign | length == 0
    quiet: true
    fail_msg: "{{ (['Nothing was changed.'] + __minio_topology_foreign) | join('\n- ') }}"
  vars:
    __minio_topology_foreign: >-
      {{ __minio_topology_inspected.facts.drives | first | oracle1.minio.drive_content(__minio_topology_name,
      __minio.topology, __minio.operations.drive_facts) }}
