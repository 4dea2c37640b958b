---
argument_specs:
  main:
    short_description: Check variables and hosts before anything is changed
    description:
      - First validates the variables of all hosts on the controller, and reads from the nodes only to explain an invalid pool. Reports all problems at once,
        each with the variable, its value and the fix. The value of a secret is never shown.
      - Then checks the chosen release (C(minio_release)), gathers facts (C(min), C(network)), reads clocks, drives, ports and name
        resolution on all hosts in parallel, and prints the topology plan. Fails if a host cannot run the planned cluster.
      - Changes nothing. Works in check mode, on fresh hosts and on a running cluster.
      - Also validates the variables of the other roles, against their own argument specs.
    options:
      minio_preflight_allow_node_loss_unsafe:
        description:
          - Accept pools that do not survive the loss of one node, because the parity is too low or there are only two nodes.
          - Preflight then prints a warning instead of failing.
        type: bool
        default: false
      minio_preflight_key_moved:
        description: Confirms, for one run, that the new KMS has the old encryption key, or that no object needs a previous key that goes.
        type: bool
        default: false
      minio_preflight_keep_master_secret:
        description: >-
          Whether to install on blank hosts although the master secret begins or ends with a line break or another invisible character.
          Set it to rebuild a cluster that had this secret.
        type: bool
        default: false
        version_added: 2.0.0
      minio_preflight_resources:
        description: What to do if a node has less than the minimum CPU cores, memory or drive capacity.
        type: str
        choices: [fail, warn, ignore]
        default: fail
      minio_preflight_min_cores:
        description: Minimum number of CPU cores per node.
        type: int
        default: 2
      minio_preflight_min_memory:
        description: Minimum memory per node, in GiB. Up to 10 % less is accepted, because firmware and kernel reserve some.
        type: float
        default: 4
      minio_preflight_min_capacity:
        description: Minimum total drive capacity per node, in GB.
        type: float
        default: 100
      minio_preflight_clock_skew:
        description:
          - Maximum clock skew between nodes, in seconds.
          - MinIO orders object versions by timestamp, so a skew larger than the time between two writes to a key can make the
            older write win.
        type: float
        default: 2
      minio_preflight_accept_advisories:
        description: IDs of security advisories and data integrity faults to hide from preflight's output.
        type: list
        elements: str
        default: []
      __minio_needs: &needs
        description:
          - The hosts that the playbook requires. V(all) hosts of the play, a V(quorum) of nodes, V(any) host, or only the V(api).
          - Read-only playbooks leave it unset. They require all hosts, and do not take the run lock.
        type: str
        choices: [all, quorum, any, api]
      __minio_preflight_pools_change:
        description: The change to the list of pools that the playbook is about to make. Preflight rejects any other change.
        type: str
        choices: [append, remove]
      __minio_preflight_replaced_drives:
        description: The drives that the playbook is about to replace, as host:path. Preflight ignores the faults of the old drives.
        type: list
        elements: str
      __minio_upgrade_migrate:
        description: Set by migrate_to_silo.yml, to skip the checks for a downgrade and for a change of distribution.
        type: bool
      __minio_tls_phase:
        description: The current phase of a CA rotation, set by rotate_ca.yml.
        type: str
  alone:
    short_description: Internal. Run the checks and lock the cluster for a role that runs on its own
    description: For the roles and playbooks of this collection.
    options: {}
  inventory:
    short_description: Internal. Check the ansible-core version, and that the inventory has MinIO nodes
    description: For the roles and playbooks of this collection.
    options: {}
  members:
    short_description: Internal. Find the reachable hosts, take the run lock, and set __minio_run
    description: For the roles and playbooks of this collection.
    options:
      __minio_needs: *needs
      __minio_destroys:
        description: Set by destroy.yml, which may remove the last load balancer.
        type: bool
      __minio_members_changed:
        description: Set by remove_pool.yml, to query the hosts again after it has removed the pool.
        type: bool
  deployed:
    short_description: Internal. Take the run lock, and find out whether the hosts have today's variables
    description: For the roles and playbooks of this collection.
    options: {}
  leavers:
    short_description: Internal. Add hosts with components to remove to the group minio_leaving
    description: For the roles and playbooks of this collection.
    options: {}
  lock:
    short_description: Internal. Take the run lock, or confirm that this run still holds it
    description: For the roles and playbooks of this collection.
    options: {}
  release:
    short_description: Internal. Check that the release is in the catalogue, and print its open advisories
    description: For the roles and playbooks of this collection.
    options: {}
