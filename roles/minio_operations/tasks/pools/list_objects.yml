---
- name: pools | list_objects | List the objects on the drives
  oracle1.minio.pool_content_info:
    drives: "{{ __minio_topology_share.drives }}"
    endpoint: "{{ __minio_topology_node_endpoint if __minio_topology_share in __minio_topology_sources and not __minio_topology_only_drives else omit }}"
    ca_path: "{{ __minio_ca_file if __minio_tls else omit }}"
    access_key: "{{ __minio_administrator.access_key | default(omit) }}"
    secret_key: "{{ __minio_administrator.secret_key | default(omit) }}"
    set_aside: "{{ __minio_topology_aside and __minio_topology_share in __minio_topology_sources }}"
    settings: "{{ __minio_topology_older if __minio_topology_aside else [] }}"
  loop: "{{ __minio_topology_shares }}"
  loop_control:
    loop_var: __minio_topology_share
    label: "{{ __minio_topology_share.drives | join(', ') }}"
  register: __minio_topology_content
  become: true
  vars:
    __minio_topology_node_endpoint: "{{ __minio_scheme }}://{{ inventory_hostname }}:{{ minio_server_api_port }}"
