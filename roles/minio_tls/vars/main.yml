---
__minio_tls_packages:
  Debian: [python3-cryptography]
  RedHat: [python3-cryptography]

# The CAs of other sites, which MinIO must trust.
__minio_tls_extra: "{{ [minio_tls_extra_authorities, minio_backup_site.ca | default('')] | select | join(__minio_tls_newline) }}"
__minio_tls_newline: "\n"
__minio_tls_current: "{{ __minio_host_state.facts.certificates }}"
# Compares this host's TLS files with what the private CA would install. If `up_to_date` is true, the slow community.crypto tasks are skipped.
__minio_tls_status: >-
  {{ __minio_tls_current | oracle1.minio.tls_status(__minio_tls_current.certificate | community.crypto.x509_certificate_info
  if __minio_tls_current.certificate else {},
  host=inventory_hostname, needed=__minio.system.certificate_names, ca=__minio_tls_ca, extra_cas=__minio_tls_extra,
  group=__minio_tls_group, renew_before_days=minio_tls_renew_before_days | int,
  validity_days=minio_tls_validity_days | int, years=minio_tls_renew_years | int) }}
__minio_tls_renews: "{{ minio_tls_source == 'private_ca' and minio_tls_renew_years | int > 0 }}"
__minio_tls_renewer: /usr/local/lib/minio-renew/minio_renew.py

# The services on this host that present its certificate, as host:port.
__minio_tls_services: >-
  {{ ([inventory_hostname ~ ':' ~ minio_server_api_port] if __minio.is_server else [])
  + (['127.0.0.1:' ~ minio_lb_port] if __minio.is_balancer else [])
  + ([__minio.monitoring.local_url() | urlsplit('netloc')] if __minio.is_monitor else []) }}
__minio_tls_is_done: "{{ minio_tls_source == 'none' or (minio_tls_source == 'private_ca' and __minio_tls_status.up_to_date) }}"
