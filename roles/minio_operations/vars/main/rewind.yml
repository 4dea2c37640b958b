---
# The prefix and the key as they were typed, or "".
__minio_rewind_prefix: "{{ lookup('oracle1.minio.preflight_options', answer='minio_rewind_prefix') if minio_rewind_prefix is defined else '' }}"
__minio_rewind_key: "{{ lookup('oracle1.minio.preflight_options', answer='minio_rewind_key') if minio_rewind_key is defined else '' }}"
