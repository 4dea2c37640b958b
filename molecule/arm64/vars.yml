---
minio_tls_source: private_ca

# Seconds to wait for MinIO to start. Raised because emulated arm64 is about ten times slower.
__minio_server_start_timeout: 900
minio_server_serve_timeout: 900
# Enforce the firewall only on native ARM machines, because the emulator does not support packet filtering.
minio_firewall: "{{ 'enforce' if lookup('ansible.builtin.pipe', 'uname -m') == 'aarch64' else 'none' }}"
