---
- name: generations | Check that each key version belongs to a credential
  ansible.builtin.assert:
    that: __minio_configure_unknown | length == 0
    quiet: true
    fail_msg: "{{ __minio_configure_unknown | join('. ') }}"
    success_msg: Each name in minio_secret_generations is a credential
  run_once: true
  # Reading the manifest's accounts takes time.
  when: query('oracle1.minio.unknown_generations') | length > 0
