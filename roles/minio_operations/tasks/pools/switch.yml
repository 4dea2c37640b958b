---
- name: pools | switch | Restart the nodes with the new list of pools
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: service
  vars:
    # A pool on the same hosts is ready only when all of them know it. So they restart together, while the load balancers hold requests.
    __minio_server_request:
      # remove_pool.yml does not read the pools when it resumes with nodes that already have the new list.
      added: "{{ none if __minio_topology_cluster.info is not defined or __minio_topology_change.shared else __minio_topology_change.added }}"
