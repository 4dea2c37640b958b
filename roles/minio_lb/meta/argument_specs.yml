---
argument_specs:
  main:
    short_description: nginx in front of a MinIO cluster
    description:
      - Installs the distribution's nginx and owns its whole configuration; the host serves nothing else with nginx.
      - S3 on one port with the load balancer's own health answer, the consoles with websockets on another.
      - The configuration is validated before it lands, and reloaded. A run that was interrupted before its reload is finished
        by the next one, because the running process is asked what it has read.
      - systemd keeps the ports (C(minio-lb.socket)), so clients wait while nginx restarts and are not refused. Only a change of the
        ports or of the addresses to listen on closes them for a moment.
      - Needs gathered facts (C(min) and C(network)).
    options:
      minio_lb_listen_addresses:
        description:
          - Addresses to listen on, IPv6 in brackets. By default all, also those of IPv6 where the host has any.
          - 127.0.0.1 is always one of them, for the collection's own questions.
        type: list
        elements: str
      minio_lb_certificate:
        description: Certificate with its chain, a file on the load balancer.
        type: path
      minio_lb_certificate_key:
        description: Private key of the certificate, a file on the load balancer.
        type: path
      minio_lb_tls_profile:
        description: V(intermediate) offers TLS 1.2 and 1.3 with forward secrecy, V(modern) TLS 1.3 only.
        type: str
        choices: [intermediate, modern]
        default: intermediate
      minio_lb_trusted_proxies:
        description:
          - Networks of your own proxies before the load balancers. Whom they name in C(X-Forwarded-For) is the client, for limits, rules and logs.
          - They must write this header themselves, or append to it. From others it counts for nothing.
        type: list
        elements: str
        default: []
      minio_lb_exceptions:
        description:
          - Networks for which the load balancer does not refuse requests that use known flaws of the server, by the name of the rule.
          - V(0.0.0.0/0) and V(::/0) lift a rule for all clients.
        type: dict
        default: {}
        options:
          unsigned_upload:
            description: Uploads with neither a signed body nor signed headers.
            type: list
            elements: str
          unsigned_archive:
            description: Archives for the server to unpack (Snowball) whose body is not signed.
            type: list
            elements: str
          presigned_copy:
            description: Copies by a presigned URL, which could name any source that its signer may read.
            type: list
            elements: str
          replication:
            description: What clusters say to each other when they replicate. The networks of other sites need an exception.
            type: list
            elements: str
          conditions:
            description: Headers and parameters that the server would take for what a policy's condition asks about, such as SourceIp.
            type: list
            elements: str
          retention:
            description: Changes to how long an object stays locked, and the header that lifts a GOVERNANCE lock.
            type: list
            elements: str
          chosen_version:
            description: Uploads that choose their version, and so could replace a locked one. Networks that may replicate may do this, too.
            type: list
            elements: str
          select:
            description: S3 Select, which can take all of a node's memory.
            type: list
            elements: str
          delete_tags:
            description: Removing an object's tags, which the server tells replicas before it looks at the signature. Write an empty set instead.
            type: list
            elements: str
          tag_denials:
            description: The attributes of an object and the members of a ZIP file, which get around denials by tag.
            type: list
            elements: str
          console_share:
            description: Links that the console makes for sharing. Its proxy fetches any address that a node reaches; presigned URLs need none.
            type: list
            elements: str
      minio_lb_read_timeout:
        description: Seconds that a node may be silent within a request. Short values make a frozen node worse.
        type: int
        default: 120
      minio_lb_repeat_kib:
        description:
          - PUT bodies of up to so many KiB are kept in memory until they are answered, so that another node can be tried when one dies.
          - Larger ones flow through; when their node dies they are answered with 502. V(0) keeps none.
        type: int
        default: 1024
      minio_lb_worker_connections:
        description: Connections per worker, those to nodes included.
        type: int
        default: 8000
      minio_lb_client_connections:
        description:
          - Connections to S3 that one client's address may have at a load balancer. More are answered with SlowDown, and SDKs wait and try again.
          - The default is a quarter of O(minio_lb_worker_connections). V(0) is no limit.
        type: int
      minio_lb_client_requests:
        description: Requests to S3 a second that one client's address may make at a load balancer, and as many at once. V(0) is no limit.
        type: int
        default: 0
      minio_lb_log_mib:
        description: MiB at which the access log or the error log is renamed to C(FILE.full), which replaces the last one.
        type: int
        default: 256
        version_added: 1.2.0
      minio_lb_access_log:
        description:
          - File for one JSON object per request, with the node and its times. Signatures and session tokens of presigned
            URLs are blanked. Keep it in C(/var/log/nginx), where the distribution rotates it. Empty for no log.
        type: str
        default: /var/log/nginx/minio_access.log
      minio_lb_drained:
        description:
          - Nodes that get no new requests. Not all of them. They stay drained when the load balancer reboots.
          - The entry point C(drain) sets them without a reload.
        type: list
        elements: str
        default: []
      minio_lb_drain_timeout:
        description: Seconds that the entry point C(drain) waits for open requests before it continues.
        type: int
        default: 60
      minio_lb_interface:
        description: Network interface that carries the shared address. By default that of the host's default route.
        type: str
      minio_lb_router_id:
        description: Number of the group of load balancers, which no other virtual router on the same network has.
        type: int
        default: 51

  configure:
    short_description: Internal. Install and configure nginx and keepalived, and leave drained nodes drained

  drain:
    short_description: Internal. Set the drained nodes on every load balancer, without an nginx reload
    description:
      - Drains the nodes in C(minio_lb_drained) and resumes all others. Waits up to C(minio_lb_drain_timeout) seconds for open requests.
    options:
      __minio_lb_hold:
        description: Make new requests wait, because all nodes are about to restart at once. False if unset.
        type: bool
      __minio_lb_stopped:
        description: Answer every request with 503 and Retry-After, because the cluster is stopped. False if unset.
        type: bool

  remove:
    short_description: Internal. Release the VIP and uninstall the load balancer
