---
- name: names | Update the nodes' addresses in /etc/hosts
  oracle1.minio.host:
    owner: root
    group: root
    files: [{each: server.name_files}]
