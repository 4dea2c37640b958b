---
# Directory of the mc binaries. Each release has its own subdirectory, and a symlink selects the active one. Only root can read mc's configuration.
__minio_client_install_dir: /opt/minio/client
__minio_client_binary: "{{ __minio.server.client_artifact.path | default('', true) }}"
__minio_client_release_dir: "{{ __minio_client_install_dir }}/{{ minio_release_client }}"

__minio_client_ca_file: "/root/.mc/certs/CAs/{{ minio_cluster_name }}.crt"
__minio_client_removed:
  - {path: /usr/local/bin/mc, state: absent}
  - {path: "{{ __minio_client_install_dir }}", state: absent}
  - {path: "{{ __minio_client_ca_file }}", state: absent}
  - path: /root/.mc/config.json
    state: json
    mode: "0600"
    content: "{{ {'aliases': {minio_cluster_name: none}} | to_json }}"
