---
- name: replace_drive | Read the cluster state
  ansible.builtin.import_tasks: pools/state.yml

- name: replace_drive | Check the drives of all nodes
  oracle1.minio.host_facts:
    drives: "{{ minio_server_drives }}"
  register: __minio_topology_seen

- name: replace_drive | Check that the drive is safe to replace
  ansible.builtin.assert:
    that: __minio_topology_replacement.problems | length == 0
    quiet: true
    success_msg: "{{ __minio_topology_replacement.note }}"
    fail_msg: "{{ (['Nothing was changed.'] + __minio_topology_replacement.problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: replace_drive | Show the plan and the remaining fault tolerance
  ansible.builtin.debug:
    msg: "{{ [minio_topology_host ~ ': ' ~ __minio_topology_replacement.note] + __minio_topology_replacement.margin }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: replace_drive | Check what the new device contains
  ansible.builtin.include_tasks: drives/inspect.yml
  when:
    - inventory_hostname == minio_topology_host
    - __minio_topology_replacement.inspect | length > 0
    - not ansible_check_mode

- name: replace_drive | Restore redundancy before a working drive is removed
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: spared
    # guard: false skips the check that the cluster keeps quorum without this node, because the node keeps running during a drive replacement.
    __minio_server_round: {nodes: ["{{ minio_topology_host }}"], guard: false}
  when:
    - minio_topology_healthy | bool
    - __minio_topology_replacement.unmount

- name: replace_drive | Check that no failed repair needs the working drive
  ansible.builtin.include_tasks: drives/check_repairs.yml
  when:
    - minio_topology_healthy | bool
    - __minio_topology_replacement.unmount

# The heal above can take hours, and another drive might have failed in that time.
- name: replace_drive | Check again that the drive is safe to remove
  when: __minio_topology_replacement.unmount
  block:
    - name: replace_drive | Read the cluster state again
      # Do not use import_tasks: an imported task would overwrite the registered variable
      # __minio_topology_cluster even when this block is skipped.
      ansible.builtin.include_tasks: pools/state.yml

    - name: replace_drive | Fail if the drive is no longer safe to remove
      ansible.builtin.fail:
        msg: "{{ (['The old drive was not unmounted.'] + __minio_topology_replacement.problems) | join('\n- ') }}"
      run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
      when: __minio_topology_replacement.problems | length > 0

- name: replace_drive | Unmount the old drive
  ansible.builtin.include_tasks: drives/unmount.yml
  when:
    - inventory_hostname == minio_topology_host
    - __minio_topology_replacement.unmount

- name: replace_drive | Format and mount the new drive
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: drives
  vars:
    __minio_server_new_drive_buckets: "{{ __minio_topology_cluster.info.buckets }}"
  when: inventory_hostname == minio_topology_host

- name: replace_drive | Make the new drive visible to MinIO
  ansible.builtin.include_tasks: drives/use.yml
  when:
    - inventory_hostname == minio_topology_host
    - not ansible_check_mode

- name: replace_drive | Wait until the drive is healed
  ansible.builtin.import_tasks: drives/heal.yml
  vars:
    __minio_topology_healed: ["{{ __minio_topology_name }}"]
