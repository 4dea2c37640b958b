---
# Variables that all roles share. Every other role depends on this one, which installs nothing.

# Name of the cluster. It is used in certificates and generated credentials, as the mc alias, and to confirm destroy.yml.
minio_cluster_name: oracle1

# --- Credentials (docs/credentials.md) ---------------------------------------------------------------------------------

# Required: minio_master_secret, a random string of at least 32 characters. Store it in Ansible Vault. The private CA and all credentials that you do
# not set are derived from it, so a controller needs only the inventory and the vault.

# The master secrets that the cluster had before, also in the vault. Add the old one when you change it. Old backups and encrypted objects need it.
minio_previous_master_secrets: []

# Key version of each generated credential. Raise a number to rotate that credential, for example {root: 2, "user:ocr": 3}.
minio_secret_generations: {}

# Set to true for one run to give the derived secret keys also to accounts that have others, such as adopted ones.
minio_secret_update: false

# Set to true in the inventory of a test cluster that is a copy of another one. It then refuses the real cluster, and only reads the backup site.
minio_drill: false

# The site that gets every versioned bucket and the nightly backup of the settings (docs/backup.md): its endpoint, the secret_key of its account
# replicator, its ca, and in exclude the buckets that stay out. Empty means that there is none.
minio_backup_site: {}

# The cluster's name, to confirm that it replaces the cluster that has used its replication targets and tiers. Give it with -e.
minio_takeover_confirm: ""

# The root credentials of the cluster.
minio_server_root_user: "{{ minio_cluster_name }}-root"
minio_server_root_password: "{{ lookup('oracle1.minio.secret', 'root') }}"

# Only for a cluster that version 0.1.0 installed: where the controller has its secrets, private CA and backup key. Empty means .secrets, .pki and
# .backup beside the inventory.
minio_configure_secrets_dir: ""
minio_tls_ca_dir: ""
minio_tls_ca_passphrase: ""
minio_backup_recipient_file: ""
minio_backup_recipient_key_file: ""
minio_backup_recipient_passphrase: ""

# --- Nodes -------------------------------------------------------------------------------------------------------------

# Per host: the address at which the other hosts reach it. If empty, ansible_host is used if it is an IP address, else the inventory name.
minio_address: ""

# Nodes of the first pool. They reach each other by inventory name. The order matters only at the first installation; the cluster then keeps it.
minio_server_hosts: "{{ groups['minio_server'] | default([]) }}"

# Required, for each node: minio_server_drives.
# minio_server_drives:
#   - path: /mnt/minio/drive1     # mount point
#     uuid: 8b1e...               # or label or device; without any of them, the path must already be mounted
#     format: false               # true: create XFS if the device is blank (no signature of any kind)

# Server pools. Append new pools, and never reorder them. `drives` lists mount points, which are the same on all nodes of a pool.
minio_server_pools:
  - hosts: "{{ minio_server_hosts }}"
    drives: "{{ minio_server_drives | default([]) | map(attribute='path') | list }}"

# Erasure coding parity (EC:n). With null MinIO's default applies, which in some layouts does not survive the loss of a node.
minio_server_parity: null

# Additional MINIO_* environment variables. They must be the same on all nodes.
minio_server_settings: {}

# The rarely used APIs to serve: `select` (S3 Select), `fanout` (fan-out uploads) and `zip` (ZIP browsing). The others get 501.
minio_server_optional_apis: []

# Encryption at rest: `buckets` (accounts, settings, and objects only where the manifest enables it), `all` (also every new object) or `none`.
# It cannot be turned off again, so a cluster that was installed without it must set this variable (docs/encryption.md).
minio_server_encryption: buckets

# The key for encryption at rest, as NAME:KEY. The default is derived from the master secret.
minio_server_encryption_key: "minio:{{ lookup('oracle1.minio.secret', 'encryption', length=32) | b64encode }}"
# The keys that the cluster had before, and that minio_previous_master_secrets does not derive. They only decrypt.
minio_server_previous_encryption_keys: []

# --- Addresses and ports -----------------------------------------------------------------------------------------------

# S3 and console ports of the load balancers. Clients connect to these.
minio_lb_port: 9000
minio_lb_console_port: 9010
# S3 and console ports of MinIO. They differ from those above, so a node can also run a load
# balancer.
minio_server_api_port: 9001
minio_server_console_port: 9011

# Ports of the services on the monitoring hosts, and of node_exporter on every host.
minio_prometheus_port: 9090
minio_prometheus_alertmanager_port: 9093
minio_grafana_port: 3001
minio_prometheus_node_port: 9100

# Port on which each node's watchdog (role minio_watchdog) tells the others which servers it cannot reach. Do not expose it outside the cluster.
minio_watchdog_vote_port: 9146

# Virtual IP (VIP): an unused address that fails over between the load balancers. If empty, clients use the load balancers' own addresses.
minio_lb_address: ""

# Public DNS names of the load balancers, which get a certificate by ACME (docs/tls.md).
minio_lb_acme_names: []

# Domain for virtual-host style requests: s3.example.com enables BUCKET.s3.example.com. It is applied to certificates, MinIO and the load balancers
# (docs/applications.md).
minio_domain: ""

# URL path of the load balancer's health check. It hides a bucket of the same name: with /health, a bucket `health` cannot be listed through the load balancer.
minio_lb_health_path: /health

# --- Firewall (docs/firewall.md) ---------------------------------------------------------------------------------------

# Firewall mode. `enforce` blocks untrusted clients from the cluster's ports. `record` only records them, as a dry run. `none` installs no rules.
minio_firewall: enforce

# The zones of firewalld in which to open the cluster's ports. Empty means the default zone, and the zones in which the other hosts and the clients arrive.
minio_firewall_zones: []

# CIDRs that are allowed to use the consoles, the admin API, Prometheus, Alertmanager and Grafana. The cluster's own hosts are always allowed.
minio_admin_networks: "{{ ansible_facts | oracle1.minio.own_networks }}"

# CIDRs that are allowed to connect directly to the nodes, bypassing the load balancers. The cluster's own hosts are always allowed.
minio_server_networks: []

# Whether traffic between the hosts goes through a WireGuard VPN. Use it at sites without a private network.
minio_vpn: false
minio_vpn_port: 51820

# --- TLS ---------------------------------------------------------------------------------------------------------------

# Source of the certificates: `private_ca` (issued and renewed by the playbooks), `files` (your own) or `none` (plain HTTP).
minio_tls_source: private_ca

# Version of the private CA. To rotate the CA, raise it and run rotate_ca.yml. No other playbook changes the CA.
minio_tls_ca_generation: 1

# With minio_tls_source `files`: path on the controller of the CA bundle that signed your certificates.
minio_tls_ca_file: ""

# Directory on every host for public.crt, private.key and CAs/ca.crt. MinIO uses it as --certs-dir.
minio_tls_dir: /etc/minio/certs

# DNS name that is in the certificates of all nodes. The load balancers verify each node against it.
minio_tls_shared_name: "{{ minio_cluster_name }}.minio.internal"

# --- Releases ----------------------------------------------------------------------------------------------------------

# Releases of the MinIO server and of the client mc. Both must be in the release catalogue (docs/other_builds.md).
minio_release: RELEASE.2026-02-12T20-18-48Z
minio_release_client: RELEASE.2025-03-13T08-02-18Z

# Patches to build MinIO with. Each entry is `all` (every patch that the collection has for the release), this or the previous collection version (the patches
# it shipped), or the path of your own patch file or directory. [] builds the unpatched source (docs/other_builds.md).
minio_release_corrections: [all]

# Set for the update from a server that ignores a Deny in a bucket policy, to confirm that these statements shall bind everybody (docs/update.md).
minio_enforce_bucket_deny: false

# Your own additions to the catalogue of installable MinIO releases (files/releases.yml). An entry replaces a built-in one with
# the same component and release name.
minio_release_extra: []

# For air-gapped hosts: path on the controller of a bundle of OS packages (docs/offline.md).
minio_packages: ""

# HTTP proxy for package downloads, as http://NAME:PORT.
minio_http_proxy: ""
# Hosts to reach without the proxy, such as your own package mirror.
minio_no_proxy: []

# --- How the controller talks to the cluster ---------------------------------------------------------------------------

# S3 and admin API endpoints, tried in order. The default is the VIP, else all load balancers, else all nodes.
minio_api_endpoint: "{{ __minio.endpoints }}"
minio_api_access_key: "{{ minio_server_root_user }}"
minio_api_secret_key: "{{ minio_server_root_password }}"

# If the controller can reach the hosts only by SSH: a command that tunnels a connection to host %h and port %p, for example "ssh -W %h:%p
# ops@minio1".
minio_api_proxy_command: ""

# --- Runs (docs/hosts_change.md) ---------------------------------------------------------------------------------------

# Whether playbooks that make changes lock the cluster against concurrent runs.
minio_lock: true
# Seconds to wait for another run to release the lock.
minio_lock_timeout: 60

# Hosts that were removed from the inventory and will never be reachable again. Run site.yml once with their names here, so that later runs stop trying to
# uninstall services from them.
minio_forget_hosts: []

# Names of your own variables, or those of another MinIO role, that would be refused as misspelt.
minio_foreign_variables: []

# destroy.yml runs only if this is the cluster's name. Give it with -e.
minio_destroy_confirm: ""

# --- Monitoring --------------------------------------------------------------------------------------------------------

# Login for the web interfaces of Prometheus and Alertmanager.
minio_prometheus_web_user: oracle1
minio_prometheus_web_password: "{{ lookup('oracle1.minio.secret', 'prometheus') }}"
