---
# Listen addresses. The default is all IPv4 addresses, plus all IPv6 addresses if the host has any. 127.0.0.1 is always added.
minio_lb_listen_addresses: "{{ ['0.0.0.0'] + (['[::]'] if ansible_facts.all_ipv6_addresses | default([]) else []) }}"

# The TLS certificate that nginx presents to clients, and its key. Both are paths on the load
# balancer.
minio_lb_certificate: "{{ minio_tls_dir }}/public.crt"
minio_lb_certificate_key: "{{ minio_tls_dir }}/private.key"
# TLS versions that clients can use: `intermediate` (1.2 and 1.3) or `modern` (1.3 only).
minio_lb_tls_profile: intermediate

# On unpatched MinIO releases, nginx blocks known exploits with the rules in files/rules.yml. To
# exempt networks from a rule, map its name to their CIDRs. For example, use
# `{replication: [198.51.100.0/24]}` for a site that replicates to this cluster.
minio_lb_exceptions: {}

# CIDRs of trusted reverse proxies. The client IP for rate limits, rules and logs is taken from their X-Forwarded-For header. The header is ignored
# from all other sources.
minio_lb_trusted_proxies: []

# Seconds that nginx waits for data from a node during a request. Keep it long: with a short timeout, a hung node does more harm to clients.
minio_lb_read_timeout: 120

# PUT bodies up to this size in KiB are buffered in memory, so that nginx can retry on another node if one fails. Larger bodies are streamed and
# cannot be retried. 0 disables buffering.
minio_lb_repeat_kib: 1024

# Maximum connections per nginx worker. Each client needs two: its own, and one to a node.
minio_lb_worker_connections: 8000

# Rate limits per client IP: concurrent connections, and requests per second. 0 means no limit. Excess requests get SlowDown, which SDKs retry.
minio_lb_client_connections: "{{ minio_lb_worker_connections | int // 4 }}"
minio_lb_client_requests: 0

# Access log, with one JSON object per line and signatures redacted. Empty disables it.
minio_lb_access_log: /var/log/nginx/minio_access.log

# Size in MiB at which the access log or the error log is rotated to FILE.full. Only one rotated file is kept.
minio_lb_log_mib: 256

# Your own nginx directives for the S3 port's server block, passed on unchanged. `nginx -t` checks them before they are used.
minio_lb_directives: ""

# The CA for minio_lb_acme_names, and the contact address of your account there.
minio_lb_acme_url: https://acme-v02.api.letsencrypt.org/directory
minio_lb_acme_email: ""

# Nodes to drain for maintenance: they get no new requests.
minio_lb_drained: []
# Seconds to wait for a drained node's running requests to finish.
minio_lb_drain_timeout: 60

# The network interface for a virtual IP (minio_lb_address) that is in none of the host's subnets. Otherwise the VIP takes the interface of its subnet.
minio_lb_interface: "{{ ansible_facts.default_ipv4.interface | default(ansible_facts.default_ipv6.interface) | default('') }}"
# The VRRP router ID (1 to 255), which must be unique on the load balancers' network.
minio_lb_router_id: 51
