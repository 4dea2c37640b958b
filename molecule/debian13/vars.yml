---
minio_tls_source: private_ca
minio_address: fd00:4::{{ ansible_host | default('127.0.0.1') | split('.') | last }}
minio_vpn: true

__molecule_needs_archives: true
__minio_prometheus_packages: {}
__minio_prometheus_archives: "{{ lookup('ansible.builtin.file', __molecule_state ~ '/archives.json') | from_json }}"
__molecule_tests: [molecule/shared]
