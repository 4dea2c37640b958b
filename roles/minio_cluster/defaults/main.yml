---
# What every role needs to know about the cluster. All others depend on this one, which installs nothing.
# A default that reads another variable takes the value of that one, which release 0.1.0 had instead (files/former.yml).

# Name of the cluster: part of its certificates and generated credentials, alias of the client, and what `destroy` asks for.
minio_cluster_name: "{{ minio_server_cluster_name | default('oracle1') }}"

# --- Credentials (docs/credentials.md) ---------------------------------------------------------------------------------

# Required, from the vault: minio_master_secret, a random text of at least 32 characters. Every credential that is not set
# comes from it, and so does the private CA. With the inventory and the vault any controller can do everything.

# A higher generation is a new credential, by name, for example {root: 2, "user:ocr": 3}.
minio_secret_generations: {}

# For the run after a change of the master secret: users and service accounts that exist get their new secret keys, too.
minio_secret_update: false

# The root credentials of the cluster.
minio_server_root_user: "{{ minio_cluster_name }}-root"
minio_server_root_password: "{{ lookup('oracle1.minio.secret', 'root') }}"

# --- Nodes -------------------------------------------------------------------------------------------------------------

# Of one host: where the others reach it. Empty: ansible_host where that is an address, else the inventory name.
minio_address: ""

# Nodes of the first pool. Peers use their inventory names. Their order counts at the first installation; then the cluster keeps it.
minio_server_hosts: "{{ groups['minio_server'] | default([]) }}"

# Required, for each node: minio_server_drives.
# minio_server_drives:
#   - path: /mnt/minio/drive1     # mount point
#     uuid: 8b1e...               # or label: or device: ; with none of them the path must be a mount point already
#     format: false               # true: make XFS on a device that has no signature at all

# Pools in order; append, never reorder. Drives are paths, the same on all nodes of a pool.
minio_server_pools:
  - hosts: "{{ minio_server_hosts }}"
    drives: "{{ minio_server_drives | default([]) | map(attribute='path') | list }}"

# Parity EC:n. Null is the server's own rule, which for some layouts does not survive the loss of a node.
minio_server_parity: null

# Further MINIO_* variables, the same on all nodes.
minio_server_settings: {}

# Which new objects are encrypted on the drives: `all`, those in `buckets` whose manifest asks for it, or `none`. Once on, it stays on (docs/encryption.md).
minio_server_encryption: none

# The key for it, as NAME:KEY. By default it comes from the master secret; before that changes, write the old key here.
minio_server_encryption_key: "minio:{{ lookup('oracle1.minio.secret', 'encryption', length=32) | b64encode }}"

# --- Addresses and ports -----------------------------------------------------------------------------------------------

# Balanced S3 and console, where clients go; and those of each node. They differ, so a load balancer may run on a node.
minio_lb_port: 9000
minio_lb_console_port: 9010
minio_server_api_port: 9001
minio_server_console_port: 9011

# Of the monitoring hosts, and of node_exporter on every host.
minio_prometheus_port: 9090
minio_prometheus_alertmanager_port: 9093
minio_grafana_port: 3001
minio_prometheus_node_port: 9100

# Where a node's watchdog tells the other nodes' which servers it cannot reach. Keep it to the nodes.
minio_watchdog_vote_port: 9146

# A free address that one of the load balancers always holds, so that clients need a single one. Empty: each has its own only.
minio_lb_address: ""

# Switches on virtual-host style: BUCKET.s3.example.com for s3.example.com. Certificates, servers and load balancers follow it (docs/tls.md).
minio_domain: ""

# Path of the load balancer's own health answer. It hides the listing of a bucket of that name.
minio_lb_health_path: /health

# --- Firewall (docs/firewall.md) ---------------------------------------------------------------------------------------

# Every host closes its ports of the cluster to strangers: `enforce`. `record` lets them in and writes them down, for a first look; `none` does nothing.
minio_firewall: enforce

# Who may use the consoles, the admin API, Prometheus, Alertmanager and Grafana, beside the cluster's own hosts.
minio_admin_networks: "{{ minio_lb_admin_networks | default(ansible_facts | oracle1.minio.own_networks) }}"

# Who may reach the nodes themselves, past the load balancers, beside the cluster's own hosts.
minio_server_networks: []

# Whether the hosts talk to each other through an encrypted network of their own (WireGuard), for sites without a private network.
minio_vpn: false
minio_vpn_port: 51820

# --- TLS ---------------------------------------------------------------------------------------------------------------

# Where certificates come from: `private_ca` (made and renewed here), `files` (your own), `none` (plain HTTP).
minio_tls_source: private_ca

# Generation of the private CA. Raise it, then run rotate_ca.yml; no other playbook changes the CA of a cluster.
minio_tls_ca_generation: 1

# With `files`, on the controller: what signed your certificates.
minio_tls_ca_file: ""

# On every host: public.crt, private.key and CAs/ca.crt, the layout of MinIO's --certs-dir.
minio_tls_dir: /etc/minio/certs

# Name that all nodes share in their certificates, and that the load balancer asks for when it verifies a node.
minio_tls_shared_name: "{{ minio_cluster_name }}.minio.internal"

# --- Releases ----------------------------------------------------------------------------------------------------------

# Of the server and of the client (mc), by their names in the catalogue (docs/releases.md).
minio_release: RELEASE.2026-02-12T20-18-48Z
minio_release_client: RELEASE.2025-03-13T08-02-18Z

# The patches with which the server is built: `all` of the collection for this release, those of its version `1.1.0`, some by name, and your own files
# or folders. [] builds upstream's source unchanged (docs/releases.md).
minio_release_corrections: [all]

# Releases beside those the collection knows; one with the same component and name replaces the collection's own.
minio_release_extra: []

# On the controller: packages of the distribution for hosts that reach no mirror (docs/offline.md).
minio_packages: ""

# Where hosts reach packages only through a proxy: http://NAME:PORT, and the names that they ask directly, such as that of your own mirror.
minio_http_proxy: ""
minio_no_proxy: []

# --- How the controller talks to the cluster ---------------------------------------------------------------------------

# Tried one after the other: the shared address or every load balancer, and without load balancers the nodes.
minio_api_endpoint: >-
  {{ [minio_configure_endpoint] if minio_configure_endpoint is defined
  else __minio_entries | map('oracle1.minio.url', __minio_scheme, __minio_entry_port) | list }}
minio_api_access_key: "{{ minio_configure_access_key | default(minio_server_root_user) }}"
minio_api_secret_key: "{{ minio_configure_secret_key | default(minio_server_root_password) }}"

# Where the controller reaches the hosts only by SSH: a command that connects to %h and %p from one of them, for example
# "ssh -W %h:%p ops@minio1".
minio_api_proxy_command: ""

# --- Runs (docs/hosts_change.md) ---------------------------------------------------------------------------------------

# Whether a run that changes something locks the cluster, and the seconds that it waits for another run.
minio_lock: true
minio_lock_timeout: 60

# Former members that are gone for good. One run of site.yml with their names ends the reminders about them.
minio_forget_hosts: []

# --- Monitoring --------------------------------------------------------------------------------------------------------

# Who may see Prometheus and Alertmanager.
minio_prometheus_web_user: oracle1
minio_prometheus_web_password: "{{ lookup('oracle1.minio.secret', 'prometheus') }}"
