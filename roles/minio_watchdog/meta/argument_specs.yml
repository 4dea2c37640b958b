---
argument_specs:
  main:
    short_description: Kill or fence hung MinIO servers
    description:
      - A MinIO cluster stalls while one server hangs, but works on when that server is dead. So a small service on every node and load balancer
        probes the liveness of every server.
      - If exactly one server does not respond, its own node kills it, and systemd restarts it.
      - If its whole host is unreachable, the load balancers fence it. The other nodes do so too, once more than half of the nodes cannot reach it.
        Fencing resets the connections to the server and rejects new ones until it responds again.
      - On load balancers, the watchdog keeps requests away from a returning server until it sees all data of its peers, as long as other servers are
        available.
      - Nothing is killed or fenced while a second server does not respond, or with fewer than three servers.
      - The role needs root, and the packages nftables and iproute2 on the hosts.
      - On its own, the role first runs C(minio_preflight) and locks the cluster.
    options:
      minio_watchdog_enabled:
        description: Whether to run the watchdog. V(false) uninstalls it.
        type: bool
        default: true
      minio_watchdog_fence:
        description:
          - Whether to also fence a server that does not respond although its host still accepts TCP connections, as when all its processes are
            frozen.
          - A host that accepts no connections, after a power loss or in a network partition, is always fenced.
        type: bool
        default: false

  remove:
    short_description: Internal. Stop and remove the watchdog
    description: For the roles and playbooks of this collection.
