---
# Directory of the mc binaries. Each release has its own subdirectory, and a symlink selects the active one. Only root can read mc's configuration.
__minio_client_install_dir: /opt/minio/client
__minio_client_link: /usr/local/bin/mc
__minio_client_config_dir: /root/.mc
__minio_client_binary: "{{ ((__minio_artifacts.client | default({}))[__minio_architecture] | default({})).path | default('', true) }}"
__minio_client_release_dir: "{{ __minio_client_install_dir }}/{{ minio_release_client }}"

# The address that mc connects to. In order of preference: the VIP, the load balancer on this node, another load balancer, the node itself.
__minio_client_host: >-
  {{ inventory_hostname if __minio_is_balancer or not __minio_balancers else __minio_balancers | first }}
__minio_client_url: >-
  {{ (minio_lb_address if minio_lb_address and __minio_balancers else hostvars[__minio_client_host] | oracle1.minio.peer_address)
  | oracle1.minio.url(__minio_scheme, __minio_entry_port) }}

__minio_client_alias:
  url: "{{ __minio_client_url }}"
  accessKey: "{{ minio_api_access_key }}"
  secretKey: "{{ minio_api_secret_key }}"
  api: S3v4
  path: auto

__minio_client_ca_file: "{{ __minio_client_config_dir }}/certs/CAs/{{ minio_cluster_name }}.crt"
# The files of the client mc. The list is nested; the tasks flatten it.
__minio_client_files:
  - {path: "{{ __minio_client_link }}", state: link, target: "{{ __minio_client_release_dir }}/mc"}
  - {path: "{{ __minio_client_ca_file | dirname }}", state: directory, mode: "0700"}
  - "{{ [{'path': __minio_client_ca_file, 'content': __minio_ca}] if __minio_ca else [] }}"
  - path: "{{ __minio_client_config_dir }}/config.json"
    state: json
    mode: "0600"
    secret: "{{ {'version': '10', 'aliases': {minio_cluster_name: __minio_client_alias}} | to_json }}"
__minio_client_removed:
  - {path: "{{ __minio_client_link }}", state: absent}
  - {path: "{{ __minio_client_install_dir }}", state: absent}
  - {path: "{{ __minio_client_ca_file }}", state: absent}
  - path: "{{ __minio_client_config_dir }}/config.json"
    state: json
    mode: "0600"
    content: "{{ {'aliases': {minio_cluster_name: none}} | to_json }}"
