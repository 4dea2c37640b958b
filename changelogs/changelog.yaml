---
ancestor: null
releases:
  1.0.0:
    changes:
      release_summary: The first release. Three servers become an S3 cluster with
        load balancing, monitoring and alerts, which you can upgrade and repair while
        your applications use it.
    fragments:
      - 1.0.0.yml
    modules:
      - description: Reconcile a manifest of buckets, identities and server configuration.
        name: apply
        namespace: ''
      - description: Start, follow and cancel batch jobs.
        name: batch_job
        namespace: ''
      - description: Manage a bucket and everything that is configured on it.
        name: bucket
        namespace: ''
      - description: Report servers, drives, quorum, capacity, pools, healing, replication
          and use of a cluster.
        name: cluster_info
        namespace: ''
      - description: Manage a subsystem of the server's configuration.
        name: config
        namespace: ''
      - description: Make one archive of what hosts and cluster say, and a summary.
        name: diagnosis_archive
        namespace: ''
      - description: Gather what a host's logs, drives and configuration say of its
          part of a cluster.
        name: diagnosis_info
        namespace: ''
      - description: Ask one HTTP health endpoint and look at the certificate that
          it serves.
        name: endpoint_info
        namespace: ''
      - description: Manage a group of the server's own identity store.
        name: group
        namespace: ''
      - description: Heal a cluster, a bucket or a prefix.
        name: heal
        namespace: ''
      - description: Read everything that preflight judges about a host.
        name: host_facts
        namespace: ''
      - description: Keep several small files and directories of a host, in one task.
        name: host_files
        namespace: ''
      - description: Install the distribution's packages that are missing.
        name: host_packages
        namespace: ''
      - description: Keep several units of systemd running, and say which run on old
          files.
        name: host_units
        namespace: ''
      - description: Have a key in the key management service of a server.
        name: kms_key
        namespace: ''
      - description: Keep new requests of a balancer from nodes, without a reload.
        name: lb_drain
        namespace: ''
      - description: Manage the configuration of LDAP.
        name: ldap
        namespace: ''
      - description: Describe a live cluster as a manifest.
        name: manifest_info
        namespace: ''
      - description: Manage the configuration of an OpenID provider.
        name: openid
        namespace: ''
      - description: Manage a canned policy of the identity store.
        name: policy
        namespace: ''
      - description: Attach policies to a user or a group, also of LDAP.
        name: policy_attachment
        namespace: ''
      - description: Decommission and rebalance server pools.
        name: pool
        namespace: ''
      - description: Look at what a pool's drives hold, and at what would be lost
          by moving it.
        name: pool_content_info
        namespace: ''
      - description: Make the token with which Prometheus scrapes a server.
        name: prometheus_token
        namespace: ''
      - description: Get verified MinIO binaries into a cache on the controller.
        name: release
        namespace: ''
      - description: Send everything in a bucket to its replication targets again.
        name: replication_resync
        namespace: ''
      - description: Write one page about a cluster, with charts.
        name: report
        namespace: ''
      - description: Put a backup into a cluster.
        name: restore
        namespace: ''
      - description: Find the MinIO servers that run on a host, however they were
          installed.
        name: running_servers_info
        namespace: ''
      - description: Compare the running MinIO server with what its files want.
        name: server_info
        namespace: ''
      - description: Start or restart the MinIO server of one node behind guards.
        name: server_restart
        namespace: ''
      - description: Set kernel settings for a MinIO node, and take them back.
        name: server_tuning
        namespace: ''
      - description: Restart, freeze and unfreeze all servers of a cluster.
        name: service
        namespace: ''
      - description: Manage a service account (access key) of a user.
        name: service_account
        namespace: ''
      - description: Link whole clusters as sites with the same content.
        name: site_replication
        namespace: ''
      - description: Manage a remote tier.
        name: tier
        namespace: ''
      - description: Manage a user of the server's own identity store.
        name: user
        namespace: ''
      - description: Prove that a MinIO cluster serves.
        name: verify
        namespace: ''
    plugins:
      callback:
        - description: Report what a run of drift.yml would change.
          name: drift
          namespace: null
      filter:
        - description: What an inventory must say about a cluster that runs already.
          name: adoption
          namespace: null
        - description: Open security advisories of a release.
          name: advisories
          namespace: null
        - description: The configuration of Alertmanager and the secrets beside it.
          name: alertmanager
          namespace: null
        - description: A type of credential that gives jobs their secrets as variables.
          name: awx_credential_type
          namespace: null
        - description: Questions of a job template as AWX takes them.
          name: awx_survey
          namespace: null
        - description: Addresses and networks as nftables takes them.
          name: by_family
          namespace: null
        - description: Whether a file system may become a drive of a MinIO node.
          name: drive_content
          namespace: null
        - description: The id that a drive of a place has.
          name: drive_identity
          namespace: null
        - description: Whether and how a drive of a MinIO node is replaced.
          name: drive_replacement
          namespace: null
        - description: Addresses of the nodes and groups without drained ones, for
            a balancer.
          name: lb_layout
          namespace: null
        - description: Regular expression of all whole numbers up to one, for nginx.
          name: lb_up_to
          namespace: null
        - description: Merge the parts of a manifest into one.
          name: manifest
          namespace: null
        - description: The accounts of a manifest.
          name: manifest_accounts
          namespace: null
        - description: Say what is wrong with a manifest, without a server.
          name: manifest_problems
          namespace: null
        - description: The systemd unit that mounts a path.
          name: mount_unit
          namespace: null
        - description: The drives of a node that belong to new pools.
          name: new_drives
          namespace: null
        - description: The networks that a host is in.
          name: own_networks
          namespace: null
        - description: Where other hosts reach a host.
          name: peer_address
          namespace: null
        - description: What an inventory adds to a cluster's pools, or removes from
            them.
          name: pool_change
          namespace: null
        - description: What a decommission has left in a pool.
          name: pool_left
          namespace: null
        - description: What moving objects off pools would damage.
          name: pool_moving
          namespace: null
        - description: Whether the other pools have space for what a pool holds.
          name: pool_room
          namespace: null
        - description: In which order nodes change over to another list of pools.
          name: pool_switch
          namespace: null
        - description: Check the hosts of a cluster against its plan.
          name: preflight
          namespace: null
        - description: Check the variables of all hosts before any host is touched.
          name: preflight_variables
          namespace: null
        - description: The configuration of Prometheus for a MinIO cluster.
          name: prometheus
          namespace: null
        - description: What is to be done with each drive of a MinIO node.
          name: server_drives
          namespace: null
        - description: Lines of the MinIO server's environment file.
          name: server_environment
          namespace: null
        - description: The order in which MinIO nodes are started and restarted.
          name: server_plan
          namespace: null
        - description: What the erasure sets of a MinIO cluster can still lose.
          name: set_margins
          namespace: null
        - description: Plan a MinIO cluster from its hosts and drives.
          name: topology
          namespace: null
        - description: Check the upgrade of a cluster to another release.
          name: upgrade
          namespace: null
        - description: The address of a service.
          name: url
          namespace: null
      lookup:
        - description: The cluster's private CA, derived from its master secret.
          name: authority
          namespace: null
        - description: Collect what a host's variables give the roles of this collection.
          name: preflight_options
          namespace: null
        - description: A credential of the cluster, derived from its master secret.
          name: secret
          namespace: null
    release_date: '2026-12-19'
