---
removed_features:
  - >-
    The variable ``minio_topology_set_aside``. Remove it from your inventory and commands. Copies in ``.minio.sys/superseded`` stay on the drives
    (``docs/topology.md``).
  - The internal filter ``pool_moving``, and all options of the internal module ``pool_content_info`` except ``drives``.
