---
- name: Restart minio-healer if its files changed
  ansible.builtin.systemd_service:
    name: minio-healer.service
    state: restarted
  listen: minio_server healer
  when: __minio_healer_kept.stale | length > 0
