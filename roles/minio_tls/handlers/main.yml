---
# Roles that must reload a new certificate listen to the same topic. MinIO needs no handler, because it polls the files.
- name: Report renewed certificates
  ansible.builtin.debug:
    msg: "The certificate, key or CA in {{ minio_tls_dir }} of {{ inventory_hostname }} has changed"
  listen: minio_tls certificate
