---
__minio_healer_removed:
  - {path: /etc/systemd/system/minio-healer.service, state: absent}
  - {path: /etc/minio/healer.json, state: absent}
  - {path: /usr/local/lib/minio_healer, state: absent}
  - {path: "{{ __minio_healer_state_dir }}", state: absent}
