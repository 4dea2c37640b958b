---
# Days that a certificate is valid, and how long before its end a run replaces it.
minio_tls_validity_days: 365
minio_tls_renew_before_days: 60

# Names and addresses for the certificates beside each host's own, the virtual IP and minio_domain.
minio_tls_extra_names: []

# Certificates of other authorities that MinIO trusts, as text: of the site to which it replicates, of a tier, of a service for its audit log.
minio_tls_extra_authorities: ""

# With `files`, on the controller and usually per host: the certificate with its chain, and its private key.
minio_tls_cert_file: ""
minio_tls_key_file: ""

# How far rotate_ca.yml goes: until every host trusts the new CA too, or until it has issued every certificate and the old one is dropped.
# Clients outside must trust the new one before that.
minio_tls_rotation_until: trusted
