---
- name: publish | Install the CA bundle and the symlinks for MinIO
  oracle1.minio.host:
    owner: root
    group: "{{ __minio_tls_group }}"
    files:
      - {path: "{{ minio_tls_dir }}/CAs/ca.crt", content: "{{ __minio_ca }}"}
      - path: "{{ minio_tls_dir }}/CAs/extra.crt"
        state: "{{ 'file' if __minio_tls_extra else 'absent' }}"
        content: "{{ __minio_tls_extra }}"
      # Use symlinks, because MinIO checks them for a new certificate every 10 seconds. It would miss a regular file that is replaced by a rename.
      - {path: "{{ minio_tls_dir }}/public.crt", state: link, target: node.crt}
      - {path: "{{ minio_tls_dir }}/private.key", state: link, target: node.key}
  notify: minio_tls certificate
