---
- name: facts | Read mounts, devices, CA certificates and installed releases
  oracle1.minio.host_facts:
    drives: "{{ minio_server_drives }}"
    certs_dir: "{{ __minio.server.certs_dir }}"
    known: "{{ __minio_server_known | default({}) }}"
  register: __minio_server_seen
