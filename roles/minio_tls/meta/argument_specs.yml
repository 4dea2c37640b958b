---
argument_specs:
  main:
    short_description: Certificates for MinIO nodes, load balancers and monitoring hosts
    description:
      - Gives every host a certificate of the private CA, or installs the operator's own files. The CA comes from C(minio_master_secret);
        nothing is kept on the controller.
      - A node's private key is made on the node and never leaves it; the controller only sees the signing request.
      - A run within the renewal window issues a new certificate. MinIO reads it within a minute without a restart, nginx is reloaded by
        the C(minio_lb) role.
      - Run it on all hosts in one play. Needs gathered facts (C(min) and C(network)).
    options:
      minio_tls_validity_days:
        description: Days that a newly issued certificate is valid.
        type: int
        default: 365
      minio_tls_renew_before_days:
        description: A run replaces a certificate that has fewer days than this left.
        type: int
        default: 60
      minio_tls_extra_names:
        description:
          - DNS names and IP addresses for the certificate, beside the inventory name, its short form, C(ansible_host),
            the host's IPv4 addresses, C(localhost) and C(127.0.0.1).
          - Name a virtual address here for all hosts that may carry it, or each move would change their certificates.
        type: list
        elements: str
        default: []
      minio_tls_extra_authorities:
        description:
          - Certificates of other authorities that MinIO trusts, in PEM, for example those of the site to which it replicates.
          - The nodes restart one by one when it changes.
        type: str
        default: ""
      minio_tls_cert_file:
        description: With V(files), the host's certificate followed by its chain, a PEM file on the controller.
        type: str
        default: ""
      minio_tls_key_file:
        description: With V(files), the host's unencrypted private key, a PEM file on the controller (vault files work).
        type: str
        default: ""
      minio_tls_rotation_until:
        description:
          - How far C(playbooks/rotate_ca.yml) goes. V(trusted) lets every host trust the new CA, too. V(dropped) also issues every certificate
            again and drops the old CA.
          - Clients outside must trust the new one before that.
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

  remove:
    short_description: Internal. Remove the certificate, its key and the TLS group
