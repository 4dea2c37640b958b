---
# Stops a node whose pool was removed. Its configuration and data are kept.
- name: leave | Stop the server
  ansible.builtin.import_tasks: stop.yml

- name: leave | Remove the healer
  oracle1.minio.host:
    files: "{{ __minio_healer_removed }}"
