---
# Other roles also listen to `minio_tls certificate`, to reload their services. MinIO needs no
# reload, because it polls the certificate files.
- name: Report renewed certificates
  ansible.builtin.debug:
    msg: "The certificate, key or CA in {{ minio_tls_dir }} of {{ inventory_hostname }} has changed"
  listen: minio_tls certificate
