---
major_changes:
  - >-
    A host that leaves ``minio_lb``, ``minio_monitoring`` or the inventory gives up that role, the VIP first. If it cannot be reached, the run
    says what it still has.
  - >-
    ``site.yml``, ``configure.yml``, ``monitoring.yml``, ``rotate_credentials.yml``, ``stop.yml`` and ``start.yml`` work while a host is down,
    and say what is pending (``minio_start_timeout``, ``minio_forget_hosts``).
  - >-
    A run that changes something locks the cluster (``minio_lock``, ``minio_lock_timeout``).
minor_changes:
  - The nodes keep the order of the existing cluster, whatever order the inventory has. A node can be renamed.
  - >-
    ``verify.yml`` also checks the links and names between nodes, the parity, the holders of the VIP and drained nodes. It shows its table
    when it fails, too.
  - The callback ``oracle1.minio.brief`` hides tasks that did nothing, and ends with a summary. The checkout's ``ansible.cfg`` selects it.
  - The drift report shows which lines of a file differ, and names units and drained nodes.
  - nginx' logs have a size limit (``minio_lb_log_mib``). Preflight checks the free space of ``/`` and ``/var``.
  - A node keeps the three MinIO releases that were copied last, and the one in use. Older ones are deleted from ``/opt/minio``.
  - Preflight refuses an ansible-core older than 2.19, and warns about fapolicyd and about a device that is larger than its file system.
bugfixes:
  - >-
    ``restart.yml`` checks the quorum again directly before a reboot. ``stop.yml`` and ``replace_drive.yml`` check again before they stop a
    node or unmount a drive.
  - >-
    The servers always get the planned parity. ``mc admin config set`` could lower it, and ``parity`` in ``minio_server_pools`` was ignored.
  - >-
    ``minio_server_manage_hosts_file: false`` removes the block from ``/etc/hosts``. Preflight refuses a node's name that resolves to another
    machine.
  - A full system disk no longer fails uploads while a node is drained.
  - A bucket named ``null`` can be given in ``minio_heal_buckets`` and ``minio_resync_buckets``.
  - A drive that is not mounted is reported as that, not as empty.
  - A former ``minio_backup_host`` stops making backups.
  - The watchdog no longer exits if the server that it wants to kill has just ended, or if systemd responds late.
