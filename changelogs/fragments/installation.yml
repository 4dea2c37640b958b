---
minor_changes:
  - The example inventory formats empty drives and uses a shared address, and the commands of the README find the password of the vault by themselves.
  - The playbook ``credentials.yml`` with ``minio_credentials=ca`` shows the certificate authority that clients must trust.
  - Preflight finds more mistakes before it touches a host, such as another cluster name, variables that are set for one group only, hosts that share
    an address, firewalls that the playbooks do not know, and a shared address that another machine has.
  - Your own certificates are checked before they are installed. A wrong file took the whole cluster down.
  - The command ``make demo`` continues after an interruption, and works on Ubuntu 22.04.
bugfixes:
  - Preflight refuses hosts on which other software uses MinIO, nginx, Prometheus, Grafana or a node exporter. The playbooks took these programs over,
    and their settings were lost. ``destroy.yml`` restores what was there, and removes only what this collection has installed.
  - The playbook ``destroy.yml`` deleted data in ``/var/lib/minio`` without being asked to.
  - The first run did not end on hosts with ufw.
  - The first run failed without a DNS if SSH reached the nodes by a name, although ``minio_server_manage_hosts_file`` was set.
  - The first run failed on new hosts without lists of packages, on hosts that were installing their own updates, on Debian with SELinux, and where
    ``mc`` was installed already.
  - The playbooks work with hosts that speak another language than English, have several versions of Python, have a proxy in ``/etc/environment``, or
    have an IPv6 route only.
  - The playbooks work with ``ansible_become`` set for all hosts, and from any folder.
  - A cluster of one host with several drives can be installed.
  - Preflight says what to do if ``sudo`` of Ubuntu 25.10 and later does not get its password.
  - Commands no longer warn about DSA, nor about the Python of each host.
  - credentials.yml - applications of other accounts can read the file with the certificate authority.
  - credentials.yml - shows the accounts of ``minio_configure_manifest_file``, too.
  - The lines in ``/etc/hosts`` are found again after the file was edited by hand, and what others wrote between them stays.
  - Variables of ``minio_server_settings`` for a target with small letters in its name are accepted, and preflight finds values that systemd would
    change.
  - The nodes may have ports below 1024, as a cluster that you take over may have them.
  - Preflight refuses an authority's file with notes that are not in UTF-8, with which every module failed.
