---
- name: drives | use | Find the MinIO process
  oracle1.minio.server_info:
  register: __minio_topology_process

- name: drives | use | Read the mount tables of MinIO and the host
  # MinIO has its own mount namespace, so it might not see a drive that was mounted after it
  # started.
  ansible.builtin.slurp:
    src: /proc/{{ __minio_topology_pid }}/mountinfo
  loop: ["{{ __minio_topology_process.main_pid }}", self]
  loop_control:
    loop_var: __minio_topology_pid
    label: "{{ __minio_topology_pid }}"
  register: __minio_topology_mounts
  when: __minio_topology_process.running

- name: drives | use | Restart MinIO if it cannot see the new drive
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: restart_node
  when: not __minio_topology_process.running or not __minio_topology_mounts.results | oracle1.minio.same_mount(minio_topology_drive)
