---
# A CA rotation waits here before it removes the old CA. MinIO loads a new certificate within ten seconds, but not in the first minute after it starts.
- name: served | Wait until every service uses a certificate of the new CA
  community.crypto.get_certificate:
    host: "{{ __minio_tls_service.rpartition(':')[0].strip('[]') }}"
    port: "{{ __minio_tls_service | split(':') | last }}"
    timeout: 5
  become: true
  register: __minio_tls_shown
  until: >-
    __minio_tls_shown is success and (__minio_tls_shown.cert | community.crypto.x509_certificate_info).authority_key_identifier
    == lookup('oracle1.minio.authority', phase='drop').identifier
  retries: 45
  delay: 2
  loop: "{{ __minio_tls_services }}"
  loop_control:
    loop_var: __minio_tls_service
    label: "{{ __minio_tls_service }}"
