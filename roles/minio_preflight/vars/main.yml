---
__minio_preflight_advice: >-
  To hide an entry, add its ID to minio_preflight_accept_advisories. For mitigations, see docs/patches.md, "Known vulnerabilities".

# Names of all minio_configure_manifest* variables, which together declare the buckets, users and policies.
__minio_preflight_parts: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"
__minio_preflight_manifest: >-
  {{ dict(__minio_preflight_parts | zip(query('ansible.builtin.vars', *__minio_preflight_parts))) | combine(__minio_manifest_file) }}

# Conflicts between the private CA and the certificates on the hosts. During a CA rotation, rotate_ca.yml sets __minio_tls_phase to the current step.
__minio_preflight_ca_problems: >-
  {{ lookup('oracle1.minio.authority', hosts=__minio.preflight.certificates,
  phase=__minio_tls_phase | default('keep'), may_replace=__minio.is_whole or __minio_needs is not defined).problems
  if minio_tls_source == 'private_ca' else [] }}
