---
minio_tls_source: private_ca

# Emulation is about ten times slower.
__minio_server_start_timeout: 900
minio_server_serve_timeout: 900
# The emulator does not support packet filtering.
minio_firewall: "{{ 'enforce' if lookup('ansible.builtin.pipe', 'uname -m') == 'aarch64' else 'none' }}"
