---
- name: stop | Stop the server for good
  oracle1.minio.host:
    units:
      - {name: "{{ __minio_server_unit }}", state: stopped}
      - {name: "{{ __minio_healer_unit }}", state: stopped}
