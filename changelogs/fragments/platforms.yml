---
minor_changes:
  - minio_host - ``minio_firewall_zones`` chooses the zones of firewalld in which the cluster's ports open.
  - minio_host - the hosts connect to each other's ports before a drive is formatted. A closed port is named with both hosts, whatever firewall closes it.
  - minio_preflight - rejects an OS family without settings in the roles, and a ``/usr/bin/python3`` older than 3.9.
  - restart.yml - hands the VIP over before ``minio_server_maintenance_tasks`` run.
  - site.yml, restart.yml - restart each service that runs a binary or library which an OS update has replaced. ``drift.yml`` reports these services.
bugfixes:
  - minio_host - with firewalld, the ports open in the zones in which the other hosts and the clients arrive, not only in the default zone.
  - minio_host - ``destroy.yml`` works while firewalld is stopped.
  - minio_lb - a restart of nginx cuts no transfer, also when a package update or needrestart causes it. needrestart no longer moves the VIP.
  - minio_lb - under SELinux, nginx can read the marker for a nearly full disk.
  - minio_preflight - on Red Hat's family, a second run no longer fails because of the sample configuration in keepalived's package.
  - minio_preflight - a disabled ufw, as on Ubuntu, no longer hides a closed port.
  - restart.yml - names the nodes that got neither ``minio_server_maintenance_tasks`` nor a reboot, because they were down or restarted together.
