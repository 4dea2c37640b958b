DOCUMENTATION:
  name: pool_switch
  short_description: In which order nodes change over to another list of pools
  version_added: 1.0.0
  deprecated:
    removed_in: 2.0.0
    why: The roles of this collection no longer use it.
    alternative: Use the playbooks C(expand.yml) and C(remove_pool.yml).
  author: The oracle1.minio maintainers (@oracle1)
  description:
    - The nodes restart one after the other, and a balancer sends requests to nodes with the same list only.
    - A node becomes ready when half of its peers have its list, and when new nodes are ready, which need a quorum of nodes with their list in each
      old pool. So the first ones may have to wait for others.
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
      description: Whether a restart is due on all others, whatever their state says, as in check mode.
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
      - C(problems); C(start), nodes to start; C(rounds), each with C(node) to restart, C(drained), the nodes without requests meanwhile,
        C(wait_for), C(waiting) and C(behind) as M(oracle1.minio.server_restart) takes them,
        and C(changes_sides), whether the requests change over to the nodes with the new list in this round.
    type: dict
