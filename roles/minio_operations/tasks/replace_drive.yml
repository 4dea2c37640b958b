---
- name: replace_drive | Ask the cluster for its state
  ansible.builtin.import_tasks: pools/state.yml

- name: replace_drive | Check the drives of all nodes
  oracle1.minio.host_facts:
    drives: "{{ minio_server_drives }}"
  register: __minio_topology_seen

- name: replace_drive | Refuse to remove a drive that is needed
  ansible.builtin.assert:
    that: __minio_topology_judged.problems | length == 0
    quiet: true
    success_msg: "{{ __minio_topology_judged.note }}"
    fail_msg: "{{ (['Nothing was touched.'] + __minio_topology_judged.problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] one drive for all hosts

- name: replace_drive | Show the plan, and how many drives may fail meanwhile
  ansible.builtin.debug:
    msg: "{{ [minio_topology_host ~ ': ' ~ __minio_topology_judged.note] + __minio_topology_judged.margin }}"
  run_once: true # noqa: run-once[task] one drive for all hosts

- name: replace_drive | Check what the new device contains
  ansible.builtin.include_tasks: drives/inspect.yml
  when:
    - inventory_hostname == minio_topology_host
    - __minio_topology_judged.inspect | length > 0
    - not ansible_check_mode

- name: replace_drive | Restore redundancy before a working drive is removed
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: spared
    # The node keeps running.
    __minio_server_round: {nodes: ["{{ minio_topology_host }}"], guard: false}
  when:
    - minio_topology_healthy | bool
    - __minio_topology_judged.unmount

# The repair above may have taken hours.
- name: replace_drive | Check again that the drive is not needed
  when: __minio_topology_judged.unmount
  block:
    - name: replace_drive | Ask the cluster for its state again
      ansible.builtin.import_tasks: pools/state.yml

    - name: replace_drive | Refuse to remove a drive that is needed by now
      ansible.builtin.fail:
        msg: "{{ (['The old drive is still in use.'] + __minio_topology_judged.problems) | join('\n- ') }}"
      run_once: true # noqa: run-once[task] one drive for all hosts
      when: __minio_topology_judged.problems | length > 0

- name: replace_drive | Unmount the old drive
  ansible.builtin.include_tasks: drives/unmount.yml
  when:
    - inventory_hostname == minio_topology_host
    - __minio_topology_judged.unmount

- name: replace_drive | Format and mount the new drive
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: drives
  vars:
    __minio_server_new_drive_buckets: "{{ __minio_topology_cluster.info.buckets }}"
  when: inventory_hostname == minio_topology_host

- name: replace_drive | Give the drive to the server
  ansible.builtin.include_tasks: drives/use.yml
  when:
    - inventory_hostname == minio_topology_host
    - not ansible_check_mode

- name: replace_drive | Wait until all data is restored
  ansible.builtin.import_tasks: drives/heal.yml
  vars:
    __minio_topology_healed: ["{{ __minio_topology_name }}"]
