---
minor_changes:
  - verify.yml - the check ``next boot`` fails if a drive would not be mounted, and ``VIP failover`` if a load balancer could not take the VIP.
  - minio_prometheus - the alert ``MinioVipNotReady`` fires for a load balancer that could not take the VIP.
bugfixes:
  - >-
    restart.yml - stops before it updates or reboots a host if no other load balancer could take the VIP. ``minio_server_allow_outage`` accepts
    that downtime.
  - replace_drive.yml - accepts a new drive that has a file system. It left its own temporary mount behind, and then refused the drive.
  - >-
    minio_server - the line of a drive in ``/etc/fstab`` keeps its type and options. Earlier releases wrote ``xfs`` for ext4, so the drive did not
    mount at the next boot. ``site.yml`` corrects the type. Add options again that were dropped, such as ``_netdev``.
  - >-
    minio_server - MinIO starts although the XFS of a drive has shut down. A missing drive delays it by ten seconds instead of 90,
    and is mounted when it appears.
  - minio_lb - a load balancer takes the VIP again after a restart of its bond, VLAN or bridge, and after a boot at which the interface came late.
  - minio_host - the firewall lets in each address that a host connects from, such as the first of two in one subnet.
  - replace_node.yml - the new host can have another address. The other load balancers kept the old one, so two hosts held the VIP.
  - minio_grafana - Grafana is installed on a new or replaced monitoring host although another one already has it. The run failed.
  - replace_drive.yml - a node that does not respond, or responds with 429, stops the removal of a working drive. The new drive may have ext4.
