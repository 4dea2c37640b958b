---
- name: pools | read_release | Read the running release of each node
  oracle1.minio.server_info:
  register: __minio_topology_server
  become: true
