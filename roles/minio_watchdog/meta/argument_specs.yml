---
argument_specs:
  main:
    short_description: A watchdog that turns a frozen server into a dead one
    description:
      - A cluster waits for a server that is frozen, but not for one that is dead. On every node and load balancer a small program
        asks every server whether it lives.
      - When exactly one server is silent and all others answer, its own node kills it, so that systemd starts another.
      - When its whole host is gone, the other nodes fence it, each only when more than half of the cluster's nodes cannot reach it, and so
        do the load balancers. A fence resets the connections with the server and refuses new ones until it answers again.
      - On load balancers it keeps requests from servers that come back, while others serve, until they see all that their peers hold.
      - Nothing is killed or fenced while a second server does not answer, nor with fewer than three servers.
      - Needs gathered facts (C(min)), root, and the packages nftables and iproute2 on the hosts.
    options:
      minio_watchdog_enabled:
        description: Whether the watchdog runs. V(false) removes what an earlier run installed.
        type: bool
        default: true
      minio_watchdog_fence:
        description:
          - Whether the others also fence a server that is silent while its host takes connections, such as a host whose programs are frozen.
          - A host that takes none, because it has no power or is cut off, is always fenced.
        type: bool
        default: false

  remove:
    short_description: Internal. Stop and remove the watchdog
