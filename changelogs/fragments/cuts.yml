---
breaking_changes:
  - >-
    ``decommission.yml``, ``rebalance.yml`` and the module ``pool`` start no move on a server that can lose data in it: upstream, Silo, and
    the builds of 1.1.0 to 1.4.0. Run ``upgrade.yml`` first. ``minio_topology_stop`` still stops a running move on every build.
    The module also needs every node online to start a move.
  - >-
    ``minio_topology_writes_stopped`` only gives up the open uploads of a decommissioned pool, and has no effect on ``rebalance.yml``.
    If you use AWX, run ``awx.yml`` to update the surveys.
  - >-
    The collection ``awx.awx`` is no longer installed with this one, and is not in the execution environment. Before you run ``awx.yml``, run
    ``ansible-galaxy collection install awx.awx``.
  - >-
    Every node needs the package ``python3-cryptography``, which the playbooks install before the first restart. Air-gapped nodes get it from the
    bundle or your mirror. If ``ansible_python_interpreter`` is not the distribution's Python, install ``cryptography`` for that Python.
    ``minio-healer`` restarts once.
removed_features:
  - >-
    The variable ``minio_topology_set_aside``. Remove it from your inventory and commands. Copies in ``.minio.sys/superseded`` stay on the drives
    (``docs/topology.md``).
  - The internal filter ``pool_moving``, and all options of the internal module ``pool_content_info`` except ``drives``.
