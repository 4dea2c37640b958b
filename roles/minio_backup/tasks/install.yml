---
- name: install | Install OpenSSL, the backup script, its settings and its timer
  oracle1.minio.host:
    packages: "{{ __minio_backup_packages[ansible_facts.os_family] }}"
    owner: root
    group: root
    files: "{{ __minio_backup_files }}"
    units:
      - name: "{{ __minio_backup_unit }}.timer"
  register: __minio_backup_kept
  notify: minio_backup timer
