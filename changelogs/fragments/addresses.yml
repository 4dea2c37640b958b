---
minor_changes:
  - >-
    minio_preflight - checks the controller's Python libraries, and its way to the API. It also rejects a VIP without load
    balancers, addresses on which VRRP cannot work, names that a host cannot resolve, and ACME on Red Hat's family without EPEL.
  - docs - ``getting_started.md`` shows an existing project with an INI inventory, ``requirements.yml`` and ``import_playbook``.
bugfixes:
  - >-
    minio_lb - with several networks, every load balancer held the VIP, or clients did not hear of a failover. VRRP now runs on the
    interface of ``minio_address``, and the VIP sits on the interface of its subnet. ``minio_lb_interface`` applies to a VIP outside
    all subnets. Run ``site.yml`` if your hosts have several networks.
  - >-
    Hosts with DNS names and no IP addresses in the inventory can have a VIP. Their node exporters accept the monitors, and their
    Alertmanagers are joined.
  - >-
    The firewall, the node exporters and the admin API accept the cluster's hosts from each address that they use to reach each
    other and the VIP.
  - The controller no longer uses an SSH alias in ``ansible_host`` as an HTTPS address.
  - A host that was removed from the inventory is cleaned up through its SSH address, which can be in another network.
  - >-
    minio_preflight - checks ``minio_admin_networks`` against the controller's source address towards the endpoint. The load
    balancer's 403 names that variable and the client's address.
  - A failed validation shows the command's standard output, too. If nginx, keepalived or the watchdog fails after a restart, the run shows its log.
  - The port test no longer blames a firewall for a node exporter that does not know a new monitor yet.
  - minio_lb - nginx starts while the DNS record of a node is missing, and ``site.yml`` continues without a host whose record is gone.
  - minio_preflight - rejects a ``--limit`` that adds a load balancer or changes the VIP on only some hosts. Several hosts then held the VIP.
