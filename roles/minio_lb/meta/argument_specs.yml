---
argument_specs:
  main:
    short_description: nginx in front of a MinIO cluster
    description:
      - Installs the distribution's nginx as a reverse proxy and manages its whole configuration. nginx cannot serve other sites on this host.
      - One port serves S3 and the load balancer's health check. A second port serves the MinIO console, including WebSockets.
      - The configuration is validated before it is installed, then nginx is reloaded. If a run is interrupted before the reload, the next run detects
        that nginx has an outdated configuration and reloads it.
      - systemd holds the listening ports (C(minio-lb.socket)), so clients wait during an nginx restart instead of being refused. The ports close
        briefly only when the ports or listen addresses change.
      - On its own, the role first runs C(minio_preflight) and locks the cluster.
    options:
      minio_lb_listen_addresses:
        description:
          - Listen addresses, with IPv6 in brackets. The default is all IPv4 addresses, plus all IPv6 addresses if the host has any.
          - 127.0.0.1 is always added, for the collection's own health checks.
        type: list
        elements: str
      minio_lb_certificate:
        description: Path of the TLS certificate and its chain on the load balancer.
        type: path
      minio_lb_certificate_key:
        description: Path of the certificate's private key on the load balancer.
        type: path
      minio_lb_tls_profile:
        description: V(intermediate) offers TLS 1.2 and 1.3 with forward secrecy, V(modern) TLS 1.3 only.
        type: str
        choices: [intermediate, modern]
        default: intermediate
      minio_lb_directives:
        description: Your own nginx directives for the S3 port's C(server) block, passed on unchanged. C(nginx -t) checks them before they are used.
        type: str
        default: ""
      minio_lb_acme_url:
        description: ACME directory of the CA for C(minio_lb_acme_names).
        type: str
        default: https://acme-v02.api.letsencrypt.org/directory
      minio_lb_acme_email:
        description: Contact address for a new account at that CA. Some CAs need none.
        type: str
        default: ""
      minio_lb_trusted_proxies:
        description:
          - CIDRs of trusted reverse proxies in front of the load balancers. The client IP for rate limits, rules and logs is taken from their
            C(X-Forwarded-For) header.
          - The proxies must set this header or append to it. The header is ignored from all other sources.
          - The nodes believe these proxies, too, so also name those that connect to a node directly.
        type: list
        elements: str
        default: []
      minio_lb_exceptions:
        description:
          - CIDRs that are exempt from a rule, by rule name. Each rule blocks requests that exploit a known vulnerability of the MinIO release.
          - V(0.0.0.0/0) and V(::/0) disable a rule for all clients.
        type: dict
        default: {}
        options:
          unsigned_upload:
            description: Uploads with neither a signed body nor signed headers.
            type: list
            elements: str
          unsigned_archive:
            description: Snowball auto-extract uploads with an unsigned body.
            type: list
            elements: str
          presigned_copy:
            description: CopyObject through a presigned URL, which could copy any source that the signer may read.
            type: list
            elements: str
          replication:
            description: Requests with replication headers or parameters. The networks of replication peers need an exception.
            type: list
            elements: str
          conditions:
            description: Headers and query parameters that spoof policy condition keys, such as SourceIp.
            type: list
            elements: str
          retention:
            description: Changes to an object's retention period, and the header that bypasses GOVERNANCE retention.
            type: list
            elements: str
          chosen_version:
            description: Uploads that set their own version ID, and so could overwrite a locked version. A replication exception also lifts this rule.
            type: list
            elements: str
          select:
            description: S3 Select, which can exhaust a node's memory.
            type: list
            elements: str
          delete_tags:
            description: DeleteObjectTagging, which the server forwards to replicas before it checks the signature. Write an empty tag set instead.
            type: list
            elements: str
          tag_denials:
            description: GetObjectAttributes and reads of files inside ZIP archives, which bypass tag-based Deny policies.
            type: list
            elements: str
          console_share:
            description: The console's share links, whose proxy fetches any URL that a node can reach (SSRF). Presigned URLs are not affected.
            type: list
            elements: str
      minio_lb_read_timeout:
        description: Seconds that nginx waits for data from a node during a request. A short timeout makes the effects of a hung node worse.
        type: int
        default: 120
      minio_lb_repeat_kib:
        description:
          - PUT bodies up to this size in KiB are buffered in memory, so that nginx can retry on another node if one fails.
          - Larger bodies are streamed, and the upload fails with a 5xx error if its node fails. V(0) disables buffering.
        type: int
        default: 1024
      minio_lb_worker_connections:
        description: Maximum connections per nginx worker, including connections to nodes.
        type: int
        default: 8000
      minio_lb_client_connections:
        description:
          - Maximum concurrent S3 connections per client IP on each load balancer. Excess requests get SlowDown, which SDKs retry.
          - The default is a quarter of O(minio_lb_worker_connections). V(0) is no limit.
        type: int
      minio_lb_client_requests:
        description: Rate limit in S3 requests per second for each client IP on each load balancer. It is also the burst size. V(0) means no limit.
        type: int
        default: 0
      minio_lb_log_mib:
        description: Size in MiB at which the access log or the error log is rotated to C(FILE.full). Only one rotated file is kept.
        type: int
        default: 256
        version_added: 1.2.0
      minio_lb_access_log:
        description:
          - Path of the access log, which has one JSON object per request, with the node and its timings. Signatures and session tokens of presigned
            URLs are redacted. Keep it in C(/var/log/nginx), where the distribution rotates it. Empty disables the log.
        type: str
        default: /var/log/nginx/minio_access.log
      minio_lb_drained:
        description:
          - Nodes that get no new requests. At least one node must remain. Nodes stay drained when the load balancer reboots.
          - The entry point C(drain) applies this list without an nginx reload.
        type: list
        elements: str
        default: []
      minio_lb_drain_timeout:
        description: Seconds that the entry point C(drain) waits for open requests before it continues.
        type: int
        default: 60
      minio_lb_interface:
        description:
          - Network interface for a virtual IP (VIP) that is in none of the host's subnets. The default is the interface of the default route.
          - A VIP within a subnet takes the interface of that subnet. If several interfaces are in it, this variable chooses.
        type: str
      minio_lb_router_id:
        description: VRRP router ID of the load balancers. It must be unique on their network.
        type: int
        default: 51

  configure:
    short_description: Internal. Install and configure nginx and keepalived, and leave drained nodes drained
    description: For the roles and playbooks of this collection.

  drain:
    short_description: Set the drained nodes on every load balancer, without an nginx reload
    description:
      - Drains the nodes in C(minio_lb_drained) and resumes all others. Waits up to C(minio_lb_drain_timeout) seconds for open requests.
    options:
      __minio_lb_hold:
        description: Internal. Make new requests wait, because all nodes are about to restart at once. False if unset.
        type: bool
      __minio_lb_stopped:
        description: Internal. Respond to every request with 503 and Retry-After, because the cluster is stopped. False if unset.
        type: bool

  remove:
    short_description: Internal. Release the VIP and uninstall the load balancer
    description: For the roles and playbooks of this collection.
