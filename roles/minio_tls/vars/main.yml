---
__minio_tls_packages:
  Debian: [python3-cryptography]
  RedHat: [python3-cryptography]

# Sorted, because the order of names is part of what is compared with the certificate in place.
__minio_tls_names: >-
  {{ (__minio_tls_own_names + ([minio_tls_shared_name] if __minio_is_server else [])
  + ([minio_lb_address] if __minio_is_balancer and minio_lb_address else [])
  + ([minio_domain, '*.' ~ minio_domain] if minio_domain and (__minio_is_balancer or __minio_is_server) else [])
  + minio_tls_extra_names) | unique | sort }}
__minio_tls_own_names: >-
  {{ [inventory_hostname, inventory_hostname_short, ansible_host | default(inventory_hostname),
     hostvars[inventory_hostname] | oracle1.minio.peer_address, 'localhost', '127.0.0.1']
     + ansible_facts | oracle1.minio.client_addresses | difference([minio_lb_address]) }}
__minio_tls_address: '^([0-9]+\.){3}[0-9]+$|.*:'
__minio_tls_dns: "{{ __minio_tls_names | reject('match', __minio_tls_address) }}"
__minio_tls_ips: "{{ __minio_tls_names | select('match', __minio_tls_address) }}"
__minio_tls_needed: >-
  {{ __minio_tls_dns | map('regex_replace', '^', 'DNS:') | list
     + __minio_tls_ips | map('regex_replace', '^', 'IP:') | list }}
# A certificate that has more keeps that until it is replaced for another reason.
__minio_tls_subject_alt_name: >-
  {{ __minio_tls_current_info.subject_alt_name if __minio_tls_current_lasts
     and __minio_tls_current_info.authority_key_identifier == __minio_tls_authority.identifier
     and __minio_tls_needed | difference(__minio_tls_current_info.subject_alt_name or []) | length == 0
     else __minio_tls_needed }}

__minio_tls_current: "{{ __minio_host_state.facts.certificates }}"
__minio_tls_current_info: >-
  {{ (__minio_tls_current.certificate | community.crypto.x509_certificate_info) if __minio_tls_current.certificate else {} }}
__minio_tls_renew_at: >-
  {{ '%Y%m%d%H%M%SZ' | strftime(now().timestamp() + minio_tls_renew_before_days | int * 86400, utc=true) }}
__minio_tls_current_lasts: "{{ (__minio_tls_current_info.not_after | default('')) > __minio_tls_renew_at }}"

# Anything that differs here sends the host through the modules, which have the last word.
__minio_tls_is_certified: >-
  {%- set found = __minio_tls_current_info -%}
  {{ (found.not_after | default('')) > __minio_tls_renew_at
     and found.subject.commonName == inventory_hostname[:64]
     and __minio_tls_needed | difference(found.subject_alt_name or []) | length == 0
     and found.authority_key_identifier == __minio_tls_authority.identifier }}
__minio_tls_is_installed: >-
  {%- set found = __minio_tls_current -%}
  {{ found.files == __minio_tls_layout and not found.key_is_newer
     and found.ca == __minio_tls_authority.bundle
     and found.extra == minio_tls_extra_authorities }}
# Name, mode, owner and group; of a link its target.
__minio_tls_layout:
  - [CAs, "0750", root, "{{ __minio_tls_group }}"]
  - [CAs/ca.crt, "0644", root, "{{ __minio_tls_group }}"]
  - [node.crt, "0644", root, "{{ __minio_tls_group }}"]
  - [node.key, "0640", root, "{{ __minio_tls_group }}"]
  - [private.key, node.key]
  - [public.crt, node.crt]

# What this host serves with its certificate.
__minio_tls_services: >-
  {{ ([inventory_hostname ~ ':' ~ minio_server_api_port] if __minio_is_server else [])
  + (['127.0.0.1:' ~ minio_lb_port] if __minio_is_balancer else [])
  + (['127.0.0.1:' ~ minio_prometheus_port] if __minio_is_monitor else []) }}
