---
- name: stop | Stop and disable MinIO and the healer
  oracle1.minio.host:
    units:
      - {name: minio.service, state: stopped}
      - {name: minio-healer.service, state: stopped}
