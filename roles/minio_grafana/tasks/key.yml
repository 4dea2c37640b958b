---
# Grafana renews its key from time to time. With the old one, APT gets no more updates of Grafana.
- name: key | Download the current key
  ansible.builtin.uri:
    url: "{{ __minio_grafana_repository_key.Debian }}"
    return_content: true
    use_proxy: true
    timeout: 10
  environment: "{{ __minio_proxy }}"
  register: __minio_grafana_key
  check_mode: false
  # An installed Grafana can be configured while its repository is unreachable.
  failed_when: __minio_grafana_key.status is not defined
  when: __minio_grafana_keys | length > 0

- name: key | Replace the outdated key
  ansible.builtin.copy:
    content: "{{ __minio_grafana_key.content }}"
    dest: "{{ __minio_grafana_key_file }}"
    owner: root
    group: root
    mode: "0644"
  loop: "{{ __minio_grafana_keys }}"
  loop_control:
    loop_var: __minio_grafana_key_file
    label: "{{ __minio_grafana_key_file }}"
  when:
    # A proxy's error page must not replace the key.
    - "'-----END PGP PUBLIC KEY BLOCK-----' in __minio_grafana_key.content | default('')"
    - __minio_grafana_checksums[__minio_grafana_key_file] != __minio_grafana_key.content | hash('sha256')
