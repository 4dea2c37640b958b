---
- name: publish | Install the CA bundle and the symlinks for MinIO
  oracle1.minio.host:
    owner: root
    group: "{{ __minio_tls_group }}"
    files:
      - {path: "{{ minio_tls_dir }}/CAs/ca.crt", content: "{{ __minio_ca }}"}
      - path: "{{ minio_tls_dir }}/CAs/extra.crt"
        state: "{{ 'file' if minio_tls_extra_authorities else 'absent' }}"
        content: "{{ minio_tls_extra_authorities }}"
      # MinIO polls symlinks every 10 seconds. With regular files it would miss a replacement by rename.
      - {path: "{{ minio_tls_dir }}/public.crt", state: link, target: node.crt}
      - {path: "{{ minio_tls_dir }}/private.key", state: link, target: node.key}
  notify: minio_tls certificate
