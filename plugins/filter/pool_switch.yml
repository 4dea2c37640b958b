DOCUMENTATION:
  name: pool_switch
  short_description: Internal. Plan the restart order for a change of the pool list
  version_added: 1.0.0
  deprecated:
    removed_in: 2.0.0
    why: The roles of this collection no longer use it.
    alternative: Use the playbooks C(expand.yml) and C(remove_pool.yml).
  author: The oracle1.minio maintainers (@oracle1)
  description:
    - The nodes do a rolling restart. The load balancer sends requests only to nodes that have the same pool list.
    - A node becomes ready when half of its peers have its pool list and the new nodes are ready. New nodes need a quorum of nodes
      with the new list in each old pool. So the first restarted nodes may have to wait for later ones.
  positional: _input, nodes, new, assume_due, plan
  options:
    _input:
      description: Results of M(oracle1.minio.server_info) by node.
      type: dict
      required: true
    nodes:
      description: All nodes, in the order of the volume list.
      type: list
      elements: str
      required: true
    new:
      description: Nodes that are not part of the cluster yet.
      type: list
      elements: str
      default: []
    assume_due:
      description: Whether to assume that all existing nodes need a restart, as in check mode.
      type: bool
      default: false
    plan:
      description: The plan of all pools, as P(oracle1.minio.topology#filter) returns it. Needed where nodes are new.
      type: dict

EXAMPLES: |
  switch: "{{ states | oracle1.minio.pool_switch(nodes, new=['minio4', 'minio5', 'minio6'], plan=minio_server_pools | oracle1.minio.topology) }}"

RETURN:
  _value:
    description:
      - C(problems) lists errors, C(start) the nodes to start, and C(rounds) the restart steps.
      - Each step has the C(node) to restart, the C(drained) nodes, the options C(wait_for), C(waiting) and C(behind) of
        M(oracle1.minio.server_restart), and C(changes_sides), which is true if traffic switches to the nodes with the new list in this step.
    type: dict
