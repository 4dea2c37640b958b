---
# Addresses to listen on: all, also those of IPv6 where the host has any. 127.0.0.1 is always one of them.
minio_lb_listen_addresses: "{{ ['0.0.0.0'] + (['[::]'] if ansible_facts.all_ipv6_addresses | default([]) else []) }}"

# TLS to clients: with which certificate (files on the load balancer), and `intermediate` (1.2 and 1.3) or `modern` (1.3 only).
minio_lb_certificate: "{{ minio_tls_dir }}/public.crt"
minio_lb_certificate_key: "{{ minio_tls_dir }}/private.key"
minio_lb_tls_profile: intermediate

# The load balancer refuses requests that use known flaws of its servers; those with corrections have none of these. Networks that need such
# requests, by the rule's name, for example `{replication: [198.51.100.0/24]}` for another site that replicates to this one. files/rules.yml
# has the rules.
minio_lb_exceptions: {}

# Networks of proxies of yours that stand before the load balancers. Whom they name in X-Forwarded-For is the client, for limits, rules and logs;
# from all others that header counts for nothing.
minio_lb_trusted_proxies: []

# Seconds that a node may be silent within a request. Short values make a frozen node worse.
minio_lb_read_timeout: 120

# PUT bodies of up to so many KiB are kept in memory until they are answered, so that another node can be tried when one dies; larger
# ones flow through and fail then. 0 keeps none.
minio_lb_repeat_kib: 1024

# Connections of each of nginx' processes. Every client needs two.
minio_lb_worker_connections: 8000

# What one client may take, by its address; more is answered with SlowDown, and SDKs wait. Connections, and requests a second; 0 is no limit.
minio_lb_client_connections: "{{ minio_lb_worker_connections | int // 4 }}"
minio_lb_client_requests: 0

# Log of requests, one JSON object per line, signatures blanked; empty for none.
minio_lb_access_log: /var/log/nginx/minio_access.log

# MiB at which the access log or the error log is renamed to FILE.full, which replaces the last one.
minio_lb_log_mib: 256

# Nodes that get no new requests while maintenance is done on them, and the seconds that draining waits for requests under way.
minio_lb_drained: []
minio_lb_drain_timeout: 60

# The shared address (minio_lb_address): the network interface that carries it, and a number that no other group of routers on
# that network has, from 1 to 255.
minio_lb_interface: "{{ ansible_facts.default_ipv4.interface | default(ansible_facts.default_ipv6.interface) | default('') }}"
minio_lb_router_id: 51
