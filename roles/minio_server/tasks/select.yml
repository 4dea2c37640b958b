---
- name: select | Point the minio symlink at the release
  oracle1.minio.host:
    files:
      - {path: /usr/local/bin/minio, state: link, target: "{{ __minio.server.binary }}"}
  register: __minio_server_kept
