---
# Copy the user's key and certificate with `src`, and do not read them as text: comments in a PEM file can have any encoding.
- name: files | Install the private key
  ansible.builtin.copy:
    src: "{{ minio_tls_key_file | expanduser | realpath }}"
    dest: "{{ minio_tls_dir }}/node.key"
    owner: root
    group: "{{ __minio_tls_group }}"
    mode: "0640"
  diff: false
  notify: minio_tls certificate
  register: __minio_tls_key
  changed_when: __minio_tls_key is changed or __minio_tls_key is failed
  failed_when:
    - __minio_tls_key is failed
    - not (ansible_check_mode and __minio_tls_prepared is changed)

- name: files | Install the certificate
  ansible.builtin.copy:
    src: "{{ minio_tls_cert_file | expanduser | realpath }}"
    dest: "{{ minio_tls_dir }}/node.crt"
    owner: root
    group: "{{ __minio_tls_group }}"
    mode: "0644"
  notify: minio_tls certificate
  register: __minio_tls_installed
  changed_when: __minio_tls_installed is changed or __minio_tls_installed is failed
  failed_when:
    - __minio_tls_installed is failed
    - not (ansible_check_mode and __minio_tls_prepared is changed)
