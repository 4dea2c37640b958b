---
argument_specs:
  main:
    short_description: Judge variables and hosts before anything is changed
    description:
      - First judges the variables of all hosts on the controller, before any host is touched, and reports all problems at once,
        each with the variable, its value and the fix. The value of a secret is never shown.
      - Then checks the chosen release (C(minio_release)), gathers facts (C(min), C(network)), reads clocks, drives, ports and name
        resolution on all hosts in parallel, prints the topology plan, and refuses what cannot work.
      - Changes nothing, and works in check mode, on bare hosts and on a running cluster.
      - The variables that belong to other roles are typed C(raw) here, so that a wrong type is one of the reported problems.
    options:
      minio_preflight_allow_node_loss_unsafe:
        description:
          - Accept pools that do not survive the loss of one node, because the parity is too low or there are only two nodes.
          - What the plan lacks is then a warning.
        type: bool
        default: false
      minio_preflight_key_moved:
        description: Confirms, for one run, that the new key service of a cluster that encrypts has been given the old key.
        type: bool
        default: false
      minio_preflight_resources:
        description: What to do with nodes that are below the minimum.
        type: str
        choices: [fail, warn, ignore]
        default: fail
      minio_preflight_min_cores:
        description: Cores that a node should have.
        type: int
        default: 2
      minio_preflight_min_memory:
        description: Memory in GiB that a node should have. A tenth less passes, as firmware and kernel keep a part.
        type: float
        default: 4
      minio_preflight_min_capacity:
        description: Size in GB of all drives of a node together.
        type: float
        default: 100
      minio_preflight_clock_skew:
        description:
          - Seconds by which the nodes' clocks may differ.
          - The latest time decides which version of an object is the newest, so nodes that differ by more than the time between
            two writes to a key can bring back the older one.
        type: float
        default: 2
      minio_preflight_accept_advisories:
        description: Identifiers of advisories and data integrity faults that preflight need not print any more.
        type: list
        elements: str
        default: []
