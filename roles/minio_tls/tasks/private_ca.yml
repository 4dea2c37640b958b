---
- name: private_ca | Create the private key
  community.crypto.openssl_privatekey:
    path: "{{ minio_tls_dir }}/node.key"
    type: ECC
    curve: secp256r1
    owner: root
    group: "{{ __minio_tls_group }}"
    mode: "0640"
  register: __minio_tls_key
  changed_when: __minio_tls_key is changed or __minio_tls_key is failed
  # Ignore a failure in check mode on a new host, where the cryptography library and the certificate directory do not exist yet.
  failed_when:
    - __minio_tls_key is failed
    - not (ansible_check_mode and __minio_tls_prepared is changed)

- name: private_ca | Create the signing request
  community.crypto.openssl_csr_pipe:
    privatekey_path: "{{ minio_tls_dir }}/node.key"
    common_name: "{{ inventory_hostname[:64] }}"
    use_common_name_for_san: false
    subject_alt_name: "{{ __minio_tls_status.subject_alt_name }}"
    key_usage: [digitalSignature]
    key_usage_critical: true
    extended_key_usage: [serverAuth, clientAuth]
  register: __minio_tls_csr
  changed_when: false
  when: not (ansible_check_mode and __minio_tls_key is changed)

- name: private_ca | Sign the certificate on the controller
  community.crypto.x509_certificate_pipe:
    provider: ownca
    content: "{{ __minio_tls_current.certificate if __minio_tls_status.lasts else omit }}"
    csr_content: "{{ __minio_tls_csr.csr }}"
    ownca_content: "{{ __minio_tls_ca.certificate }}"
    ownca_privatekey_content: "{{ __minio_tls_ca.key }}"
    ownca_not_before: -1h
    ownca_not_after: "+{{ minio_tls_validity_days }}d"
  delegate_to: localhost
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  register: __minio_tls_signed
  when: not ansible_check_mode or __minio_tls_csr is not skipped

- name: private_ca | Install the certificate
  oracle1.minio.host:
    owner: root
    group: "{{ __minio_tls_group }}"
    files:
      - path: "{{ minio_tls_dir }}/node.crt"
        content: "{{ __minio_tls_signed.certificate | default('to be issued') }}"
  notify: minio_tls certificate
