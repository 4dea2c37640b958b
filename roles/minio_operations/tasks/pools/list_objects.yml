---
- name: pools | list_objects | List the objects on the drives
  oracle1.minio.pool_content_info:
    drives: "{{ __minio_topology_share.drives }}"
  loop: "{{ __minio_topology_shares }}"
  loop_control:
    loop_var: __minio_topology_share
    label: "{{ __minio_topology_share.drives | join(', ') }}"
  register: __minio_topology_content
  become: true
