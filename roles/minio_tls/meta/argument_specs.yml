---
argument_specs:
  main:
    short_description: Certificates for MinIO nodes, load balancers and monitoring hosts
    description:
      - Issues a certificate from the private CA for every host, or installs your own files. The CA is derived from C(minio_master_secret), so nothing
        is stored on the controller.
      - Each host generates its own private key, which never leaves it. The controller sees only the signing request.
      - A run within the renewal window issues a new certificate. MinIO loads it within a minute without a restart, and the C(minio_lb) role reloads
        nginx.
      - Run it on all hosts in one play. On its own, the role first runs C(minio_preflight) and locks the cluster.
    options:
      minio_tls_validity_days:
        description: Days that a newly issued certificate is valid.
        type: int
        default: 365
      minio_tls_renew_before_days:
        description: A run renews a certificate that expires in fewer than this many days.
        type: int
        default: 60
      minio_tls_renew_years:
        description:
          - Years for which each host renews its certificate of the private CA without a playbook run. V(0) turns this off.
          - The certificates are signed in advance, so a stolen host has them, too.
        type: int
        default: 5
      minio_tls_extra_names:
        description:
          - Additional DNS names and IP addresses for the certificate. The inventory name, its short form, C(ansible_host), the host's IPv4 addresses,
            C(localhost) and C(127.0.0.1) are always included.
          - If you manage a VIP yourself, list it for all hosts that may hold it. Otherwise each failover would change their certificates.
        type: list
        elements: str
        default: []
      minio_tls_extra_authorities:
        description:
          - Additional CA certificates (PEM text) for MinIO to trust, such as that of a replication peer.
          - A change causes a rolling restart.
        type: str
        default: ""
      minio_tls_cert_file:
        description: Path on the controller of the host's certificate followed by its chain (PEM). Only if C(minio_tls_source) is V(files).
        type: str
        default: ""
      minio_tls_key_file:
        description: >-
          Path on the controller of the host's private key (PEM). It must have no passphrase, but may be encrypted with Ansible Vault. Only if
          C(minio_tls_source) is V(files).
        type: str
        default: ""
      minio_tls_rotation_until:
        description:
          - Where C(playbooks/rotate_ca.yml) stops. With V(trusted), all hosts trust both CAs. V(dropped) also reissues all certificates and removes
            the old CA.
          - External clients must trust the new CA before you use V(dropped).
        type: str
        choices:
          - trusted
          - dropped
        default: trusted

  rotation:
    short_description: Internal. Find out which phases of a CA rotation are still to do
    description: Sets the fact C(__minio_tls_due), with a boolean for each phase.

  served:
    short_description: Internal. Wait until every service presents a certificate of the new CA
    description: For the roles and playbooks of this collection.

  remove:
    short_description: Internal. Remove the certificate, its key and the TLS group
    description: For the roles and playbooks of this collection.
