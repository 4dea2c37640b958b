---
- name: select | Point the minio symlink at the release
  oracle1.minio.host:
    files:
      - {path: "{{ __minio_server_binary }}", state: link, target: "{{ __minio_server_release_binary }}"}
  register: __minio_server_kept
