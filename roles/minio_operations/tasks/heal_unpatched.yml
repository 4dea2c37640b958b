---
- name: heal_unpatched | Install the Python library that the repair needs
  oracle1.minio.host:
    packages: [python3-cryptography]
  become: true
  when: inventory_hostname == __minio_heal_unpatched[0]

- name: heal_unpatched | Repair outdated bucket settings
  oracle1.minio.heal_bucket_settings:
    endpoints: "{{ __minio.nodes | map('oracle1.minio.url', __minio.scheme, minio_server_api_port) | list }}"
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    access_key: "{{ __minio_administrator.access_key | default(omit) }}"
    secret_key: "{{ __minio_administrator.secret_key | default(omit) }}"
  register: __minio_heal_settings
  become: true
  when: inventory_hostname == __minio_heal_unpatched[0]

- name: heal_unpatched | Find objects that an unpatched heal skips
  oracle1.minio.pool_content_info:
    drives: "{{ minio_server_drives | map(attribute='path') | list }}"
  register: __minio_heal_content
  become: true
  # Do not fail if a drive is missing (it has no format.json). playbooks/verify.yml reports missing drives.
  failed_when:
    - __minio_heal_content is failed
    - "'format.json' not in __minio_heal_content.msg"
