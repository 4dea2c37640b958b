---
- name: healer | Install the minio-healer service
  oracle1.minio.host:
    owner: root
    group: root
    files: "{{ __minio_healer_files | flatten if __minio_healer_wanted else __minio_healer_removed }}"
    units:
      - name: "{{ __minio_healer_unit }}"
        state: "{{ 'started' if __minio_healer_wanted else 'stopped' }}"
        reads: "{{ [{'files': __minio_healer_read}] if __minio_healer_wanted else [] }}"
  register: __minio_healer_kept

- name: healer | Restart minio-healer if its files changed
  ansible.builtin.systemd_service:
    name: "{{ __minio_healer_unit }}"
    state: restarted
  when: __minio_healer_kept.stale | length > 0
