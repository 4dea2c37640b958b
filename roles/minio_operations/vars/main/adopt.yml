---
__minio_adopt_hosts: "{{ minio_adopt_hosts | oracle1.minio.split_names }}"
# Ansible would look for a relative path beside the playbook, not in the working directory.
__minio_adopt_ca_file: "{{ minio_adopt_ca_file | realpath if minio_adopt_ca_file and minio_adopt_ca_file is file else minio_adopt_ca_file }}"
