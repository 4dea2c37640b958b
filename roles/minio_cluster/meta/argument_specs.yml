---
argument_specs:
  cluster:
    short_description: What every role needs to know about the cluster
    description:
      - Has no tasks. All other roles depend on it, so that each of these variables is set once and read everywhere.
    options:
      minio_cluster_name:
        description: Name of the cluster. All credentials and certificates are made from it, so it cannot change.
        type: str
        default: oracle1
      minio_master_secret:
        description:
          - Random text of at least 32 characters, in the vault. Every credential that is not set and the private CA come from it.
          - It gives control over the cluster. If you lose it, you must set every credential again, and cannot open backups that were encrypted
            for it.
        type: str
        required: true
        no_log: true
      minio_secret_generations:
        description:
          - 'Generations of credentials by name, from 1. A higher one is a new secret, for example V({root: 2, "user:ocr": 3}).'
          - The names are those of P(oracle1.minio.secret#lookup).
        type: dict
        default: {}
      minio_secret_update:
        description: Whether users and service accounts that exist get the secret keys that come from the master secret, too. For the run after
          a change of it.
        type: bool
        default: false
      minio_server_root_user:
        description: Name of the root user.
        type: str
      minio_server_root_password:
        description: Password of the root user. Changing it or the name restarts all nodes at once, because nodes trust each other by it.
        type: str
        no_log: true
      minio_server_drives:
        description:
          - The node's drives. Paths are the same on all nodes of a pool.
          - Without O(minio_server_drives[].device), O(minio_server_drives[].uuid) or O(minio_server_drives[].label) the path must
            be a mount point already, and stays the operator's.
        type: list
        elements: dict
        required: true
        options:
          path:
            description: Mount point. While nothing is mounted there, nobody can write into it.
            type: path
            required: true
          device:
            description: Block device with an XFS file system. It is mounted by the UUID found on it.
            type: path
          uuid:
            description: UUID of the XFS file system.
            type: str
          label:
            description: Label of the XFS file system.
            type: str
          format:
            description:
              - Make XFS on the device when it has no signature of any kind. Nothing is ever overwritten.
              - Needs O(minio_server_drives[].device).
            type: bool
            default: false
      minio_address:
        description:
          - 'Set for one host: the address at which the others reach it. Empty: C(ansible_host) where that is an address, else the inventory name.'
        type: str
        default: ""
      minio_server_hosts:
        description: Nodes of the first pool. Peers use their inventory names. Their order counts at the first installation; then the cluster keeps it.
        type: list
        elements: str
        default: all hosts of the group C(minio_server).
      minio_server_pools:
        description:
          - Server pools in order. Append, never reorder or remove.
          - By default one pool of O(minio_server_hosts) with the paths of O(minio_server_drives).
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
            description: Parity EC:n. The server has one for all pools, so it must be the same everywhere.
            type: int
      minio_server_parity:
        description: How many drives of an erasure set may fail. Without it, the server chooses, which for some layouts does not survive the loss of a node.
        type: int
      minio_server_settings:
        description: Further C(MINIO_*) variables, the same on all nodes. Booleans become V(on) and V(off).
        type: dict
        default: {}
      minio_server_encryption:
        description:
          - Which new objects are encrypted on the drives. With V(buckets) those in buckets whose manifest has C(encryption), or whose writer asks for it.
          - Once it is on, it stays on. A key service in O(minio_server_settings) is used in the place of O(minio_server_encryption_key).
        type: str
        choices: [none, buckets, all]
        default: none
      minio_server_encryption_key:
        description:
          - Key that encrypts objects on the drives, as C(NAME:KEY). The second part is 32 bytes in base64.
          - By default it comes from the master secret. Before that changes, write the old key here, because nothing else opens what it has encrypted.
        type: str
        no_log: true
      minio_lb_port:
        description: Port where clients find S3.
        type: int
        default: 9000
      minio_lb_console_port:
        description: Port where people find the console.
        type: int
        default: 9010
      minio_server_api_port:
        description: Port of each node's S3 API, also between the nodes.
        type: int
        default: 9001
      minio_server_console_port:
        description: Port of each node's console.
        type: int
        default: 9011
      minio_lb_address:
        description:
          - A free address that one of the load balancers always holds, so that clients need a single one. It moves within seconds when its host
            is lost.
          - It is part of the load balancers' certificates. Empty for none; clients may use any load balancer then.
        type: str
        default: ''
      minio_watchdog_vote_port:
        description:
          - Port on which a node's watchdog tells the other nodes' which servers it cannot reach.
          - Nothing is read from who connects, and nothing else is told.
        type: int
        default: 9146
      minio_domain:
        description:
          - Domain for virtual-host style requests, such as C(s3.example.com) for C(BUCKET.s3.example.com). Empty for path style only.
          - The certificates get the domain and its wildcard, the servers get C(MINIO_DOMAIN), and the load balancers follow.
          - No node or load balancer may have a name below it.
        type: str
        default: ""
        version_added: 1.2.0
      minio_lb_health_path:
        description:
          - Path of the load balancer's health answer. 200 says that a node confirmed write quorum just now, 503 that none did.
          - A bucket of that name can be used, but a listing without a slash after its name gets the health answer.
        type: str
        default: /health
      minio_firewall:
        description:
          - Whether every host closes its ports of the cluster to strangers (C(docs/firewall.md)). S3 through the load balancers stays open to all clients.
          - V(record) lets them in, and preflight names the addresses that V(enforce) would refuse. V(none) has no rules.
        type: str
        choices: [enforce, record, none]
        default: enforce
      minio_admin_networks:
        description:
          - Networks from which people use the consoles, the admin API, Prometheus, Alertmanager and Grafana, beside the cluster's own hosts.
          - Preflight tells you if your computer is in none of them. V(0.0.0.0/0) and V(::/0) are everybody.
        type: list
        elements: str
        default: the host's own network.
      minio_server_networks:
        description: Networks that may reach the nodes themselves, past the load balancers, beside the cluster's own hosts.
        type: list
        elements: str
        default: []
      minio_vpn:
        description:
          - Whether the hosts talk to each other through an encrypted network of their own, which WireGuard makes. Clients do not use it.
          - UDP port O(minio_vpn_port) must be open between the hosts.
          - After V(false) the tunnel stays up until you stop C(wg-quick@minio) (docs/firewall.md).
        type: bool
        default: false
      minio_vpn_port:
        description: UDP port of WireGuard on every host.
        type: int
        default: 51820
      minio_tls_source:
        description:
          - Where certificates come from. V(private_ca) makes and renews them with a certificate authority that comes from C(minio_master_secret).
          - V(files) installs the certificate, key and CA that lie on the controller.
          - V(none) touches nothing; the cluster speaks plain HTTP.
        type: str
        choices: [private_ca, files, none]
        default: private_ca
      minio_tls_ca_generation:
        description: Generation of the private CA. Raise it, then run C(playbooks/rotate_ca.yml); no other playbook changes the CA of a cluster.
        type: int
        default: 1
      minio_tls_ca_file:
        description: With V(files), what signed the hosts' certificates, a PEM file on the controller.
        type: str
        default: ''
      minio_tls_dir:
        description:
          - Directory on the host that holds C(public.crt), C(private.key) and C(CAs/ca.crt).
          - C(public.crt) and C(private.key) are symbolic links, because the server polls links and thereby also notices
            a certificate that was replaced by renaming.
        type: path
        default: /etc/minio/certs
      minio_tls_shared_name:
        description:
          - DNS name in the certificates of all hosts in C(minio_server). The load balancer verifies nodes by this name.
          - It need not resolve.
        type: str
        default: "{{ minio_cluster_name }}.minio.internal"
      minio_release:
        description: Release of the server, by its name in the catalogue.
        type: str
        default: RELEASE.2026-02-12T20-18-48Z
      minio_release_client:
        description: Release of the client, by its name in the catalogue.
        type: str
        default: RELEASE.2025-03-13T08-02-18Z
      minio_release_corrections:
        description:
          - The patches with which the server is built. C(all) are the collection's patches for this release, and C(1.1.0) those of that version
            of the collection. Other items are names of patches, or your own files and folders on the controller.
          - A patch pulls in the patches that it needs. An empty list builds upstream's source unchanged.
        type: list
        elements: str
        default: [all]
      minio_release_extra:
        description: Releases beside those the collection knows. One with the same component and name replaces the collection's own.
        type: list
        elements: dict
        default: []
        options:
          component:
            description: What the release is.
            type: str
            choices: [server, client]
            required: true
          release:
            description: Name of the release. The binary must report it by C(--version).
            type: str
            required: true
          distribution:
            description: Who publishes it.
            type: str
            choices: [minio, silo]
            default: minio
          version:
            description: Version that a running server reports, a time such as V(2026-02-12T20:18:48Z).
            type: str
            required: true
          tagged:
            description: Whether the publisher tagged this commit as a release.
            type: bool
            default: true
          note:
            description: What a reader of the catalogue should know.
            type: str
          commit:
            description: Commit that is stamped into a build, at least 12 digits.
            type: str
          build:
            description: How to build it.
            type: dict
            options:
              module:
                description: Path of the Go module.
                type: str
                required: true
              version:
                description: Version of the Go module. A pseudo-version for a commit.
                type: str
                required: true
              go:
                description: Go version to build it with, so that every controller makes the same bytes. C(1.26.12) by default.
                type: str
              libraries:
                description: Go modules to build it with in a newer version than it asks for, because the old one has known flaws.
                type: dict
              corrections:
                description: Files on the controller that correct its source. The release's name must tell such a build from others.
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
                description: Addresses of the same file, tried in order.
                type: list
                elements: str
                required: true
              sha256:
                description: SHA-256 of the file at these addresses. Of the archive if it is one.
                type: str
                required: true
              member:
                description: Name of the binary inside, if the file is a C(.tar.gz) archive.
                type: str
          advisories:
            description: Identifiers of the security advisories that are open for this release.
            type: list
            elements: str
            default: []
          fixed_faults:
            description: Identifiers of the data integrity faults that are known to be fixed in this release. All others count as open.
            type: list
            elements: str
            default: []
      minio_packages:
        description: On the controller, packages of the distribution for hosts that reach no mirror, as C(make bundle) writes them.
        type: str
        default: ""
      minio_http_proxy:
        description: Proxy through which hosts fetch packages, as C(http://NAME:PORT). Empty where they need none, or have it in C(/etc/environment).
        type: str
        default: ""
      minio_no_proxy:
        description: Names, domains and addresses from which hosts fetch packages without C(minio_http_proxy).
        type: list
        elements: str
        default: []
      minio_api_endpoint:
        description:
          - Where the controller reaches the S3 and admin APIs, several to be tried one after the other.
        type: list
        elements: str
        default: the shared address, else all load balancers, else all nodes.
      minio_api_access_key:
        description: Access key with which the controller uses the S3 and admin APIs.
        type: str
      minio_api_secret_key:
        description: Secret key of C(minio_api_access_key).
        type: str
        no_log: true
      minio_api_proxy_command:
        description:
          - Command that connects the controller to C(%h) and C(%p), host and port, where it reaches the hosts only by SSH, for example
            V(ssh -W %h:%p ops@minio1). Its standard input and output are the connection, as with OpenSSH's C(ProxyCommand).
        type: str
        default: ""
      minio_lock:
        description:
          - Whether a run that changes something locks the cluster. The lock is a file on two nodes.
          - With V(false), C(configure.yml) makes no SSH connection unless a node must restart.
        type: bool
        default: true
        version_added: 1.2.0
      minio_lock_timeout:
        description: Seconds that a run waits for the lock of another run.
        type: int
        default: 60
        version_added: 1.2.0
      minio_forget_hosts:
        description: Former members that are gone for good. One run of C(site.yml) with their names ends the reminders about them.
        type: list
        elements: str
        default: []
        version_added: 1.2.0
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
        description: Name with which you sign in to Prometheus and Alertmanager.
        type: str
        default: oracle1
      minio_prometheus_web_password:
        description: Password of C(minio_prometheus_web_user).
        type: str
        no_log: true
