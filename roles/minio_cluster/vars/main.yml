---
# Prefer the system Python, unless ansible_python_interpreter or ansible.cfg names another. Ansible would otherwise pick the newest Python on the
# host, which lacks the distribution's packages.
ansible_interpreter_python_fallback: [/usr/bin/python3, python3]

# Header of every templated file. We avoid ansible_managed, because it may contain a date, user or host name, which would change all files and restart
# their services on every run.
__minio_managed: Ansible managed

# The model of the cluster, with every derived value (plugins/plugin_utils/_model). Only its attributes can be stored or passed on.
__minio: "{{ lookup('oracle1.minio.model') }}"

# The tags whose steps change neither a host nor the cluster.
__minio_reading_tags: [preflight, release, verify]
# Whether this run updates services, and therefore ports and certificates. The tag `configure` only calls the API.
# Playbooks ask this before the version of Python is checked, so it does without the model.
__minio_prepares: "{{ ansible_run_tags is not subset(__minio_reading_tags + ['configure']) }}"
# Whether playbooks/adopt.yml is taking over an existing MinIO in place, on the same hosts.
__minio_is_adopted: "{{ minio_configure_manifest_old_root is defined and groups['minio_old'] is not defined }}"

# Group that may read the host's TLS key. MinIO, Prometheus and Grafana are members.
__minio_tls_group: minio-tls
# The PEM text of the cluster's CA bundle, for the hosts and the controller. Empty means the system trust store.
__minio_ca: >-
  {{ __minio_tls_ca.bundle if minio_tls_source == 'private_ca'
  else lookup('ansible.builtin.file', minio_tls_ca_file | expanduser | realpath, rstrip=false) if __minio.tls and minio_tls_ca_file else '' }}
# The private CA: its key, its certificate and the bundle to trust. During a CA rotation, rotate_ca.yml sets __minio_tls_phase to the current step.
__minio_tls_ca: "{{ lookup('oracle1.minio.authority', hosts=__minio.certificates, phase=__minio_tls_phase | default('keep'), may_replace=__minio.is_whole) }}"

# Removes the digest that playbooks/_end.yml records. A run does this before it gives a host other credentials.
__minio_undeployed: [{path: /run/oracle1-minio-deployed, state: absent}]

# The monitoring and backup accounts and their policies, also those of linked sites. Roles manage them, so they are never pruned.
__minio_own_accounts: [prometheus, oracle1-prometheus, oracle1-prometheus-*, oracle1-backup, oracle1-backup-*]

# Connection options for all modules that call the S3 or admin API.
__minio_api:
  endpoint: "{{ minio_api_endpoint }}"
  access_key: "{{ minio_api_access_key }}"
  secret_key: "{{ minio_api_secret_key }}"
  # The CA bundle for API calls. It includes minio_tls_extra_authorities, because some modules also connect to replication peers.
  ca_content: "{{ __minio_ca and __minio_ca ~ '\n' ~ minio_tls_extra_authorities | default('') }}"
  proxy_command: "{{ minio_api_proxy_command }}"
  drill: "{{ minio_drill | bool }}"
# The account with which the cluster reaches minio_backup_site.
__minio_backup_site_account:
  endpoint: "{{ minio_backup_site.endpoint }}"
  access_key: "{{ minio_backup_site.access_key | default('replicator') }}"
  secret_key: "{{ minio_backup_site.secret_key }}"
# MinIO admin credentials for modules that run on the nodes. Empty if the admin is MinIO's root user: the modules then read the
# root credentials from the running MinIO process.
__minio_administrator: >-
  {{ {} if minio_api_access_key == minio_server_root_user else {'access_key': minio_api_access_key, 'secret_key': minio_api_secret_key} }}

# The names of the variables that are merged into one manifest.
__minio_manifest_names: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"
# Problems and warnings about variables that one level of the inventory defines twice.
__minio_duplicates: "{{ lookup('oracle1.minio.preflight_options', duplicates=true) }}"
# The content of minio_configure_manifest_file as {path: content}. Empty if that variable is not set.
__minio_manifest_file: >-
  {{ {minio_configure_manifest_file: lookup('oracle1.minio.manifest_file', minio_configure_manifest_file)}
  if minio_configure_manifest_file | default('') else {} }}

# Seconds that a client can be idle during an upload or a download before its connection is closed.
__minio_client_timeout: 120
# This port has two uses. TCP, on loopback: nginx's status page, for the metrics collector.
# UDP: load balancers exchange lists of client connections, to reset them after a VIP failover.
__minio_lb_status_port: 9145
# Loopback port of the helper service that makes nginx pause client requests while all nodes restart at once.
__minio_lb_hold_port: 9147
# The public certificate and its challenges. SELinux lets nginx read this directory.
__minio_lb_acme_dir: /etc/nginx/minio_lb_acme
# TCP and UDP port on which several Alertmanagers share their silences, and the log of sent messages.
__minio_gossip_port: 9148

# The default build reads this file each second, so a change needs no restart.
__minio_trusted_proxy_files:
  - {path: /etc/minio, state: directory}
  - path: /etc/minio/trusted-proxies
    content: "{{ (['# ' ~ __minio_managed] + __minio.trusted_proxies + ['']) | join('\n') }}"
    mode: "0644"
# systemd hardening that all our units share. Each unit adds its own capabilities, address families and writable paths.
__minio_sandbox: |-
  ProtectSystem=strict
  ProtectHome=true
  PrivateDevices=true
  PrivateMounts=true
  PrivateTmp=true
  ProtectClock=true
  ProtectControlGroups=true
  ProtectHostname=true
  ProtectKernelLogs=true
  ProtectKernelModules=true
  ProtectKernelTunables=true
  LockPersonality=true
  MemoryDenyWriteExecute=true
  RestrictNamespaces=true
  RestrictRealtime=true
  RestrictSUIDSGID=true
  SystemCallArchitectures=native
  SystemCallFilter=@system-service
  SystemCallErrorNumber=EPERM

# Proxy environment for package managers.
__minio_proxy: >-
  {{ {'http_proxy': minio_http_proxy, 'https_proxy': minio_http_proxy, 'no_proxy': (['localhost', '127.0.0.1'] + minio_no_proxy) | join(',')}
  if minio_http_proxy else {} }}

# Directory of the MinIO binaries on the nodes. Each release has its own subdirectory, which allows a rollback.
__minio_server_install_dir: /opt/minio
# Directory of the log of writes and deletes on each node.
__minio_change_log: /var/log/minio-changes
# State directory of minio-healer, the service that heals objects after an outage. The metrics collector reads the healer's status there.
__minio_healer_state_dir: /var/lib/minio-healer

__minio_lockout_advice: >-
  The running server applies a Deny in a bucket policy only to anonymous requests. The new one applies it to everybody, also to root.
  Change the statements below in the manifest and on the running cluster (docs/update.md, "A Deny in a bucket policy"),
  or run again with -e minio_enforce_bucket_deny=true to have them enforced.
