---
- name: stop | Stop and disable MinIO and the healer
  oracle1.minio.host:
    units:
      - {name: "{{ __minio_server_unit }}", state: stopped}
      - {name: "{{ __minio_healer_unit }}", state: stopped}
