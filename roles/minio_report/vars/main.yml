---
__minio_report_names: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"
__minio_report_parts: "{{ dict(__minio_report_names | zip(query('ansible.builtin.vars', *__minio_report_names))) }}"
__minio_report_manifest_file: "{{ minio_configure_manifest_file | default('') }}"

# Whether to copy the HTML report or the support bundle to minio_report_keep_dir on the hosts. Never in check mode, which writes no file to copy.
__minio_report_kept: "{{ minio_report_keep_dir | length > 0 and not ansible_check_mode }}"
