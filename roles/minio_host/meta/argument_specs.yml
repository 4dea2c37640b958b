---
argument_specs:
  main:
    short_description: What every host of a MinIO cluster needs, whatever it does there
    description:
      - Puts aside what others had on the host, opens the cluster's ports in firewalld or ufw, loads a firewall of its own
        (C(minio_firewall)), connects the hosts by a VPN (C(minio_vpn)), and brings packages to hosts without a mirror (C(minio_packages)).
      - C(tasks_from=remove) takes all of it back.
      - Needs root.
    options: {}

  leave:
    short_description: Internal. Remove the services that the inventory no longer assigns to this host
    description:
      - Removes the parts that the host variable C(__minio_leaves) lists. The entry point C(leavers) of C(minio_preflight) sets it.

  remove:
    short_description: Internal. Remove the firewall rules, the VPN and the member record
