---
argument_specs:
  cluster:
    short_description: Variables that all roles share
    description: >-
      All other roles depend on this role, so that you set each of these variables only once. Its only task stops the run if the name of a
      variable is misspelt.
    options:
      minio_cluster_name:
        description: Name of the cluster. All generated credentials and certificates depend on it, so it cannot be changed later.
        type: str
        default: oracle1
      minio_master_secret:
        description:
          - Random string of at least 32 characters, stored in Ansible Vault. The private CA and all credentials that you do not set are derived from
            it.
          - It gives full control over the cluster. If you lose it, you must set every credential again, and cannot decrypt backups that use the
            derived key.
        type: str
        required: true
        no_log: true
      minio_previous_master_secrets:
        description:
          - The master secrets that the cluster had before, stored in Ansible Vault. To change the master secret, add the old one here.
          - Keep them, because they open old backups and encrypted objects. They give no access to the cluster.
        type: list
        elements: str
        default: []
        no_log: true
        version_added: 3.0.0
      minio_secret_generations:
        description:
          - >-
            Key version of each generated credential, starting at 1. Raise a number to rotate that credential, for example V({root: 2, "user:ocr":
            3}).
          - The keys are the names that P(oracle1.minio.secret#lookup) takes. A name that is no credential stops C(configure.yml) and
            C(rotate_credentials.yml).
        type: dict
        default: {}
      minio_secret_update:
        description: >-
          Whether to give the derived secret keys also to users and service accounts that have others, such as adopted ones. Set it for one run.
        type: bool
        default: false
      minio_drill:
        description: >-
          Whether this is a test cluster with a copy of another cluster's inventory. The playbooks then refuse hosts and servers that no drill has
          installed, and only read the backup site.
        type: bool
        default: false
        version_added: 1.5.0
      minio_backup_site:
        description: The site that gets every versioned bucket and the nightly backup of the settings. Empty means that there is none.
        type: dict
        default: {}
        version_added: 3.0.0
        options:
          endpoint:
            description: Its URL, which the nodes and the controller must reach.
            type: str
          access_key:
            description: Its account for the cluster, if that is not V(replicator).
            type: str
            no_log: false
          secret_key:
            description: That account's secret key.
            type: str
            no_log: true
          ca:
            description: Its CA certificate (PEM text), unless a public CA has signed its certificate. A change causes a rolling restart.
            type: str
          exclude:
            description: The versioned buckets that get no copy.
            type: list
            elements: str
      minio_takeover_confirm:
        description: The name of the cluster, to confirm that it replaces the cluster that has used its replication targets and tiers.
        type: str
        default: ''
        version_added: 2.0.0
      minio_server_root_user:
        description: Name of the root user.
        type: str
      minio_server_root_password:
        description: >-
          Password of the root user. Changing the root name or password restarts all nodes at once, because the nodes authenticate to each other with
          them.
        type: str
        no_log: true
      minio_configure_secrets_dir:
        description: Directory on the controller with the secrets that version 0.1.0 generated. Empty means C(.secrets) beside the inventory.
        type: str
        default: ''
      minio_tls_ca_dir:
        description: Directory on the controller with the private CA that version 0.1.0 created. Empty means C(.pki) beside the inventory.
        type: str
        default: ''
      minio_tls_ca_passphrase:
        description: Passphrase of the key in O(minio_tls_ca_dir).
        type: str
        default: ''
        no_log: true
      minio_backup_recipient_file:
        description: Certificate with which version 0.1.0 encrypted backups. Empty means C(.backup/recipient.crt) beside the inventory.
        type: str
        default: ''
      minio_backup_recipient_key_file:
        description: Private key of O(minio_backup_recipient_file). Empty means C(.backup/recipient.key) beside the inventory.
        type: str
        default: ''
      minio_backup_recipient_passphrase:
        description: Passphrase of O(minio_backup_recipient_key_file).
        type: str
        default: ''
        no_log: true
      minio_server_drives:
        description:
          - The drives (disks) of the node. The paths must be the same on all nodes of a pool.
          - Without O(minio_server_drives[].device), O(minio_server_drives[].uuid) or O(minio_server_drives[].label), the path must already be
            mounted, and the role does not manage the mount.
        type: list
        elements: dict
        required: true
        options:
          path:
            description: Mount point. The role write-protects the directory, so that nothing can be written to it while the drive is not mounted.
            type: path
            required: true
          device:
            description: Block device with an XFS file system. The role reads its UUID and mounts it by that.
            type: path
          uuid:
            description: UUID of the XFS file system.
            type: str
          label:
            description: Label of the XFS file system.
            type: str
          format:
            description:
              - Whether to create XFS on the device if it is blank, with no signature of any kind. Existing data is never overwritten.
              - Requires O(minio_server_drives[].device).
            type: bool
            default: false
      minio_address:
        description: >-
          The address at which the other hosts reach this host. If empty, C(ansible_host) is used if it is an IP address, else the inventory name. Set
          it per host.
        type: str
        default: ""
      minio_server_hosts:
        description: >-
          Nodes of the first pool. They reach each other by inventory name. The order matters only at the first installation; the cluster then keeps
          it.
        type: list
        elements: str
        default: all hosts of the group C(minio_server).
      minio_server_pools:
        description:
          - The server pools. Append new pools, and never reorder or remove entries.
          - The default is one pool of O(minio_server_hosts) with the paths of O(minio_server_drives).
        type: list
        elements: dict
        options:
          hosts:
            description: Inventory names of the pool's nodes, in order.
            type: list
            elements: str
            required: true
          drives:
            description: Paths of the drives, the same on every node of the pool.
            type: list
            elements: str
            required: true
          parity:
            description: Erasure coding parity (EC:n). MinIO has one setting for the whole cluster, so it must be the same in all pools.
            type: int
          set_size:
            description: Drives in each erasure set of this pool. Preflight names it if a pool needs it. It cannot change later.
            type: int
      minio_server_parity:
        description: >-
          Erasure coding parity, the number of drives per erasure set that may fail. If unset, MinIO's default applies, which in some layouts does not
          survive the loss of a node.
        type: int
      minio_server_settings:
        description: Additional C(MINIO_*) environment variables. They must be the same on all nodes. Booleans become V(on) and V(off).
        type: dict
        default: {}
      minio_server_optional_apis:
        description:
          - "The rarely used APIs to serve: V(select) (S3 Select), V(fanout) (fan-out uploads) and V(zip) (ZIP browsing). The others get 501."
          - Only the default build reads this. Other builds serve all three.
        type: list
        elements: str
        choices: [select, fanout, zip]
        default: []
        version_added: 3.0.0
      minio_server_encryption:
        description:
          - Encryption at rest. V(buckets) encrypts accounts and settings, and objects only in buckets with C(encryption) in the manifest, or when a
            client requests it. V(all) also encrypts every new object.
          - It cannot be turned off again, so a cluster that was installed without it must set this variable in its inventory.
          - If O(minio_server_settings) configures a KMS, that replaces O(minio_server_encryption_key).
        type: str
        choices: [none, buckets, all]
        default: buckets
      minio_server_encryption_key:
        description:
          - Key for encryption at rest, as C(NAME:KEY), where KEY is 32 bytes in base64.
          - By default it is derived from the master secret. To replace a key of your own, add it to O(minio_server_previous_encryption_keys).
        type: str
        no_log: true
      minio_server_previous_encryption_keys:
        description:
          - The keys for encryption at rest that the cluster had before, each with the name of the current key. They only decrypt.
          - The keys of O(minio_previous_master_secrets) need no entry. Only the default build reads previous keys.
        type: list
        elements: str
        default: []
        no_log: true
        version_added: 3.0.0
      minio_lb_port:
        description: S3 port of the load balancers.
        type: int
        default: 9000
      minio_lb_console_port:
        description: Port of the web console on the load balancers.
        type: int
        default: 9010
      minio_server_api_port:
        description: S3 port of each node. Traffic between the nodes also uses it.
        type: int
        default: 9001
      minio_server_console_port:
        description: Port of each node's console.
        type: int
        default: 9011
      minio_lb_address:
        description:
          - Virtual IP (VIP), an unused address that one load balancer holds at a time. It fails over within seconds when that host is lost.
          - It is added to the certificates of the load balancers. If empty, there is no VIP, and clients may use any load balancer.
        type: str
        default: ''
      minio_lb_acme_names:
        description:
          - Public DNS names, for which each load balancer orders and renews a certificate by ACME. This accepts the CA's terms of service.
          - Port 80 of each name must lead to a load balancer. All other names and addresses keep their certificate.
        type: list
        elements: str
        default: []
      minio_watchdog_vote_port:
        description:
          - Port on which each watchdog reports unreachable servers to the other watchdogs.
          - The watchdog reads no input on this port, and sends nothing else.
        type: int
        default: 9146
      minio_domain:
        description:
          - Domain for virtual-host style requests, such as C(s3.example.com) for C(BUCKET.s3.example.com). If empty, only path style works.
          - The domain and its wildcard are added to the certificates, MinIO gets C(MINIO_DOMAIN), and the load balancers are configured for it.
          - No node or load balancer may have a host name in this domain.
        type: str
        default: ""
        version_added: 1.2.0
      minio_lb_health_path:
        description:
          - URL path of the load balancer's health check. It returns 200 if a node has just confirmed write quorum, else 503.
          - A bucket with the same name still works, but listing it needs a slash after the name.
        type: str
        default: /health
      minio_firewall:
        description:
          - Firewall mode. V(enforce) blocks untrusted clients from the cluster's ports (C(docs/firewall.md)). S3 on the load balancers stays open to
            all clients.
          - V(record) blocks nothing, and preflight lists the addresses that V(enforce) would block. V(none) installs no rules.
        type: str
        choices: [enforce, record, none]
        default: enforce
      minio_firewall_zones:
        description:
          - The zones of firewalld in which to open the cluster's ports. They are closed in all other zones.
          - Empty means the default zone, and the zones in which the other hosts, the VIP's clients, O(minio_admin_networks) and
            O(minio_server_networks) arrive.
        type: list
        elements: str
        default: []
        version_added: 1.4.0
      minio_admin_networks:
        description:
          - CIDRs that may use the consoles, the admin API, Prometheus, Alertmanager and Grafana. The cluster's own hosts always may.
          - Preflight tells you if the controller is in none of them. V(0.0.0.0/0) and V(::/0) allow any address.
        type: list
        elements: str
        default: the host's own network.
      minio_server_networks:
        description: CIDRs that may connect directly to the nodes, bypassing the load balancers. The cluster's own hosts always may.
        type: list
        elements: str
        default: []
      minio_vpn:
        description:
          - Whether traffic between the hosts goes through a WireGuard VPN. Clients do not use it.
          - UDP port O(minio_vpn_port) must be open between the hosts.
          - After you set it back to V(false), the tunnel stays up until you stop C(wg-quick@minio) (docs/firewall.md).
        type: bool
        default: false
      minio_vpn_port:
        description: UDP port of WireGuard on every host.
        type: int
        default: 51820
      minio_tls_source:
        description:
          - Source of the TLS certificates. V(private_ca) issues and renews them with a CA that is derived from C(minio_master_secret).
          - V(files) installs your own certificate, key and CA bundle from the controller.
          - V(none) installs nothing, and the cluster uses plain HTTP.
        type: str
        choices: [private_ca, files, none]
        default: private_ca
      minio_tls_ca_generation:
        description: Version of the private CA. To rotate the CA, raise it and run C(playbooks/rotate_ca.yml). No other playbook changes the CA.
        type: int
        default: 1
      minio_tls_ca_file:
        description: Path on the controller of the CA bundle (PEM) that signed your certificates. Only for O(minio_tls_source=files).
        type: str
        default: ''
      minio_tls_dir:
        description:
          - Directory on the host for C(public.crt), C(private.key) and C(CAs/ca.crt).
          - C(public.crt) and C(private.key) are symbolic links. MinIO polls links, so it also notices a certificate that was replaced by a rename.
        type: path
        default: /etc/minio/certs
      minio_tls_shared_name:
        description:
          - DNS name that is in the certificates of all nodes. The load balancers verify each node against it.
          - The name does not have to resolve.
        type: str
        default: "{{ minio_cluster_name }}.minio.internal"
      minio_release:
        description: Release of the MinIO server. It must be in the release catalogue.
        type: str
        default: RELEASE.2026-02-12T20-18-48Z
      minio_release_client:
        description: Release of the client mc. It must be in the release catalogue.
        type: str
        default: RELEASE.2025-03-13T08-02-18Z
      minio_release_corrections:
        description:
          - Security and data integrity patches to build the server with. C(all) selects all that the collection has for this release, and this or
            the previous collection version the server of that version (C(docs/reference/patch_sets.md)). Other items are paths of your own patch
            files or directories on the controller.
          - An empty list builds the unpatched upstream source.
        type: list
        elements: str
        default: [all]
      minio_enforce_bucket_deny:
        description:
          - Whether to replace a server that ignores a Deny in a bucket policy although such a statement will then bind users.
          - It only lets the update continue. The default build always enforces a Deny.
        type: bool
        default: false
        version_added: 2.0.0
      minio_release_extra:
        description: Additional entries for the release catalogue. An entry replaces a built-in one with the same component and release name.
        type: list
        elements: dict
        default: []
        options:
          component:
            description: Whether this is a release of the server or of the client.
            type: str
            choices: [server, client]
            required: true
          release:
            description: Name of the release, as the binary prints it with C(--version).
            type: str
            required: true
          distribution:
            description: The upstream project, MinIO or its fork Silo.
            type: str
            choices: [minio, silo]
            default: minio
          version:
            description: Version that a running server reports, a time such as V(2026-02-12T20:18:48Z).
            type: str
            required: true
          tagged:
            description: Whether upstream tagged this commit as a release.
            type: bool
            default: true
          note:
            description: Free-text comment on the release.
            type: str
          commit:
            description: Git commit hash to embed in the binary, at least 12 digits.
            type: str
          build:
            description: Settings for building the release from source.
            type: dict
            options:
              module:
                description: Path of the Go module.
                type: str
                required: true
              version:
                description: Version of the Go module. Use a pseudo-version for an untagged commit.
                type: str
                required: true
              go:
                description: Go version to build with, pinned for reproducible builds. The default is C(1.27.5).
                type: str
              libraries:
                description: Go dependencies to upgrade because of known vulnerabilities, as a mapping of module path to version.
                type: dict
              corrections:
                description: Patch files on the controller to apply to the source. Give a patched build a release name of its own.
                type: list
                elements: path
                default: []
          downloads:
            description: Published binaries, one item per architecture.
            type: list
            elements: dict
            default: []
            options:
              architecture:
                description: Architecture of the binary.
                type: str
                choices: [amd64, arm64]
                required: true
              urls:
                description: URLs of the file, tried in order.
                type: list
                elements: str
                required: true
              sha256:
                description: SHA-256 of the downloaded file. For an archive, that of the archive.
                type: str
                required: true
              member:
                description: Name of the binary in the archive, if the download is a C(.tar.gz).
                type: str
          advisories:
            description: IDs of the security advisories that affect this release.
            type: list
            elements: str
            default: []
          fixed_faults:
            description: IDs of the data integrity faults that are fixed in this release. All others count as unfixed.
            type: list
            elements: str
            default: []
      minio_packages:
        description: Path on the controller of a bundle of OS packages for air-gapped hosts. C(make bundle) creates it.
        type: str
        default: ""
      minio_http_proxy:
        description: HTTP proxy for package downloads, as C(http://NAME:PORT). Leave it empty if the hosts need none, or have it in C(/etc/environment).
        type: str
        default: ""
      minio_no_proxy:
        description: Host names, domains and addresses that bypass C(minio_http_proxy).
        type: list
        elements: str
        default: []
      minio_api_endpoint:
        description: Endpoints at which the controller reaches the S3 and admin APIs, tried in order.
        type: list
        elements: str
        default: the VIP, else all load balancers, else all nodes.
      minio_api_access_key:
        description: Access key with which the controller uses the S3 and admin APIs.
        type: str
      minio_api_secret_key:
        description: Secret key of C(minio_api_access_key).
        type: str
        no_log: true
      minio_api_proxy_command:
        description:
          - Command that tunnels a connection to host C(%h) and port C(%p), for a controller that can reach the hosts only by SSH.
          - For example V(ssh -W %h:%p ops@minio1). It works like OpenSSH's C(ProxyCommand), through standard input and output.
        type: str
        default: ""
      minio_lock:
        description:
          - Whether playbooks that make changes lock the cluster against concurrent runs. The lock is a file on two nodes.
          - With V(false), C(configure.yml) makes no SSH connection unless a node must restart.
        type: bool
        default: true
        version_added: 1.2.0
      minio_lock_timeout:
        description: Seconds that a run waits for the lock of another run.
        type: int
        default: 60
        version_added: 1.2.0
      minio_destroy_confirm:
        description: The name of the cluster, to confirm C(destroy.yml).
        type: str
        default: ''
      minio_forget_hosts:
        description: Removed hosts that will never be reachable again. Run C(site.yml) once with their names here to stop the reminders about them.
        type: list
        elements: str
        default: []
        version_added: 1.2.0
      minio_foreign_variables:
        description: Names of your own variables, or those of another MinIO role, that would be refused as misspelt.
        type: list
        elements: str
        default: []
        version_added: 3.0.0
      minio_prometheus_port:
        description: Port of Prometheus.
        type: int
        default: 9090
      minio_prometheus_alertmanager_port:
        description: Port of Alertmanager.
        type: int
        default: 9093
      minio_prometheus_node_port:
        description: Port of node_exporter on every host.
        type: int
        default: 9100
      minio_grafana_port:
        description: Port of Grafana.
        type: int
        default: 3001
      minio_prometheus_web_user:
        description: User name for logging in to Prometheus and Alertmanager.
        type: str
        default: oracle1
      minio_prometheus_web_password:
        description: Password of C(minio_prometheus_web_user).
        type: str
        no_log: true

  start:
    short_description: Internal. Make the checks that a role needs, unless this run has made them
    description: For the roles of this collection.
    options:
      __minio_role:
        description: The name of the role.
        type: str
        required: true

  retire_account:
    short_description: Internal. Remove an account that earlier releases created, if it is this cluster's
    description: For the roles and playbooks of this collection.
    options:
      __minio_retired:
        description: The name of the C(user), and optionally of a C(policy) that goes with it.
        type: dict
