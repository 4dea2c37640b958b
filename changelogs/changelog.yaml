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
  1.1.0:
    changes:
      bugfixes:
        - A backup is complete on its host even if its copy to another server fails.
        - A cluster of one host with several drives can be installed.
        - A cluster that was taken over on its hosts could get its new root account
          one node at a time, and the nodes refused each other.
        - A load balancer could not be started after a change of its port while it
          was down. New settings of the watchdog no longer restart it.
        - A quota below one byte, such as ``0.5``, removed the quota.
        - A request that a node refuses because it has too many goes to another node,
          or gets the answer ``SlowDown``.
        - A task no longer fails if another host has just created the same account
          or tier.
        - AWX reads the project and the inventory again for each run, and the playbook
          says why if it cannot.
        - After a change of the master secret, MinIO refused Prometheus and the backups.
        - After a move to Silo, ``site.yml`` changed one node at a time back to the
          release of MinIO in the inventory, and the nodes refused each other. Preflight
          asks which of both you want.
        - After an upgrade, ``site.yml`` went back to an older release if the inventory
          still had that. Preflight refuses it, as ``upgrade.yml`` does.
        - Alertmanager of Ubuntu 22.04 accepts receivers with a password for mail
          or a key for PagerDuty.
        - All nodes restart together when the servers get a key for encryption. One
          after the other, those without it could not read what the first had written.
        - An authority's file with notes in other letters than ASCII raised an alert.
        - Another site with the exception ``replication`` in ``minio_lb_exceptions``
          was refused when it replicated old versions.
        - Backups are made and copied also when other files ending in ``.json`` are
          in their folder.
        - Changes that several hosts make to the same object at the same time are
          no longer lost.
        - Check mode also refuses what is too large for the server, and warns if the
          user of a service account does not exist.
        - Commands no longer warn about DSA, nor about the Python of each host.
        - Controllers with ansible-core 2.19 and 2.22 no longer change the hash of
          the web password in turns.
        - Files that you name without a folder, for example in ``minio_credentials_file``,
          are written where you type the command. They went into ``playbooks``.
        - Grafana restarted in every run if ``ansible_managed`` contained a date.
        - Objects that had been deleted could come back after a node had frozen, or
          after ``restart.yml`` with ``minio_server_reboot``.
        - Policies with letters beyond ASCII may be as long as MinIO allows, and accounts
          may have such letters in their names.
        - Preflight refuses an authority's file with notes that are not in UTF-8,
          with which every module failed.
        - Preflight refuses hosts on which other software uses MinIO, nginx, Prometheus,
          Grafana or a node exporter. The playbooks took these programs over, and
          their settings were lost. ``destroy.yml`` restores what was there, and removes
          only what this collection has installed.
        - Preflight says what to do if ``sudo`` of Ubuntu 25.10 and later does not
          get its password.
        - Prometheus could not read its certificate if another role had closed ``/etc/minio``.
        - Requests could reach a node with an IPv6 address before it saw all drives.
        - Servers restarted without a reason if certificates had more names than needed,
          if Docker had changed its networks, or if ``ansible_managed`` contained
          a date or a user.
        - Some policies were written and then reported as failed, for example with
          times in them. A policy for named users is refused for a bucket, because
          MinIO ignores it there.
        - Spaces after the commas of a list became a part of the names, and an LDAP
          name was split at its commas.
        - The dashboards showed drives twice, and other forecasts after each reload.
        - The first run did not end on hosts with ufw.
        - The first run failed on new hosts without lists of packages, on hosts that
          were installing their own updates, on Debian with SELinux, and where ``mc``
          was installed already.
        - The first run failed without a DNS if SSH reached the nodes by a name, although
          ``minio_server_manage_hosts_file`` was set.
        - The lines in ``/etc/hosts`` are found again after the file was edited by
          hand, and what others wrote between them stays.
        - The name of a receiver may have a slash.
        - The nodes may have ports below 1024, as a cluster that you take over may
          have them.
        - The playbook ``adopt.yml`` finds servers whose program has the release in
          its name.
        - The playbook ``adopt.yml`` keeps the account that owns the files, and refuses
          a cluster with a newer release than the one to install.
        - The playbook ``awx.yml`` failed at the approval in the workflow. It now
          ends, and changes nothing the next time.
        - The playbook ``awx.yml`` keeps passwords that you enter in AWX. You can
          add secrets to ``minio_awx_secrets`` later; delete the old credential whose
          name ends in ``secrets``.
        - The playbook ``awx.yml`` uses the inventory that you give with ``-i``. It
          always used that of production.
        - The playbook ``configure.yml`` with ``minio_configure_prune`` removed the
          accounts of monitoring and backups.
        - The playbook ``destroy.yml`` deleted data in ``/var/lib/minio`` without
          being asked to.
        - The playbook ``drift.yml`` names each file that differs.
        - The playbook ``restart.yml`` with ``minio_server_reboot`` gave up hosts
          that need more than five minutes to boot.
        - The playbook ``restart.yml`` with ``minio_server_reboot`` works on Debian
          with SELinux.
        - The playbook ``restore.yml`` with ``--check`` says what is in a backup that
          only a host has.
        - The playbook ``rotate_ca.yml`` finishes a run that was interrupted. Nodes
          could refuse each other after one.
        - The playbook ``site.yml`` removes a shared address that is no longer in
          the inventory, and opens a new port in the firewall also with ``--tags lb``.
        - The playbook ``verify.yml`` ended at a host that does not answer. It names
          this host, and says whether the others serve.
        - The playbooks ``heal.yml`` and ``restart.yml`` could take an old or interrupted
          heal for their own, and miss damaged objects.
        - The playbooks ``heal.yml``, ``decommission.yml``, ``rebalance.yml`` and
          backups work with ``MINIO_SITE_REGION``.
        - The playbooks ``report.yml`` and ``diagnose.yml`` work while a host is down,
          and ``report.yml`` also without Prometheus.
        - The playbooks work with ``ansible_become`` set for all hosts, and from any
          folder.
        - The playbooks work with hosts that speak another language than English,
          have several versions of Python, have a proxy in ``/etc/environment``, or
          have an IPv6 route only.
        - The shared address moved to another host when its own paused for a snapshot
          or was busy. Each move broke open requests.
        - The workflow for upgrades fails if one of its steps has failed.
        - Values that YAML changes, such as ``no`` and ``1.10``, are refused as tags
          and names. They were written as other text.
        - Variables of ``minio_server_settings`` for a target with small letters in
          its name are accepted, and preflight finds values that systemd would change.
        - While a node was down, the alert ``MinioFullSoon`` and the dashboards took
          its missing space for growth.
        - adopt.yml - a cluster that has its key for encryption in a file keeps it.
          The file stayed behind, and nobody could read the objects.
        - bucket - accepts the event ``s3:ObjectCreated:DeleteTagging``.
        - credentials.yml - applications of other accounts can read the file with
          the certificate authority.
        - credentials.yml - shows the accounts of ``minio_configure_manifest_file``,
          too.
        - expand.yml, remove_pool.yml - nodes in ``minio_lb_drained`` stay without
          requests afterwards.
        - make bundle - has the package for ``minio_vpn``, and with ``ARCH`` the distribution's
          packages for hosts with another processor.
        - make bundle, make execution-environment - work in a fresh clone, and leave
          out what interrupted builds have left.
        - manifest_info - the export fails if it would contain a word that is also
          the secret key in use. Ansible replaced this word by asterisks.
        - minio_server - a node in ``minio_lb_drained`` ended a rolling restart halfway
          when no other node was left for requests. It gets them then.
        - move_live.yml - links the clusters also where the load balancer has an IPv6
          address.
        - replace_node.yml - waits until the node's drives have all their data, instead
          of comparing every object of every bucket.
        - site_replication - links sites with certificates of ``minio_tls_extra_authorities``.
      major_changes:
        - MinIO is built with corrections for its known flaws, because nobody maintains
          its source any more. ``site.yml`` and ``upgrade.yml`` bring a running cluster
          to this build, one node at a time. ``minio_release_corrections`` chooses
          the corrections.
        - People sign on with the accounts of your company, from a directory (LDAP)
          or a provider of OpenID Connect, and have the policies of their groups.
          The playbook ``configure.yml`` restarts the nodes one after the other for
          this, and for other settings that they read only when they start.
      minor_changes:
        - A cluster of release 0.1.0 keeps its certificate authority, its secrets
          and the key of its backups, which are in files beside the inventory.
        - A manifest's file may have merge keys, and may be saved as UTF-16.
        - A number where text belongs gets a warning.
        - After a change of the master secret, ``minio_secret_update=true`` gives
          existing accounts their new secret keys.
        - Hosts that reach packages only through a proxy get them with ``minio_http_proxy``
          and ``minio_no_proxy``.
        - In AWX, ``report.yml`` and ``diagnose.yml`` keep what they write on the
          hosts, in ``minio_report_keep_dir``.
        - In AWX, jobs that change servers wait for each other, and notifications
          say that an upgrade waits for approval.
        - Lifecycle rules may have the form of ``mc ilm rule export`` and of AWS,
          a quota may be ``10G``, and versioning may be ``true``.
        - Mistakes in the addresses and filters of a directory or a provider are told
          before anything is sent.
        - Modules, options, roles and tags of release 0.1.0 work, such as ``info``,
          ``export``, ``region``, ``minio_verify`` and ``--tags release``.
        - Preflight finds more mistakes before it touches a host, such as another
          cluster name, variables that are set for one group only, hosts that share
          an address, firewalls that the playbooks do not know, and a shared address
          that another machine has.
        - Scrapes of the hosts are much faster, because the node exporter no longer
          reads the state of all systemd units.
        - The alert ``MinioRequestsWaiting`` fires when a node has almost as many
          requests as it accepts, and ``MinioSiteReplicationFailing`` when a linked
          site refuses objects.
        - The command ``make demo`` continues after an interruption, and works on
          Ubuntu 22.04.
        - The example inventory formats empty drives and uses a shared address, and
          the commands of the README find the password of the vault by themselves.
        - The example inventory keeps SSH connections to different clusters apart,
          whose hosts may have the same addresses.
        - The load balancers accept one sign-on with a password of LDAP a second.
        - The load balancers refuse only requests that use a flaw which your servers
          have. With the default release they pass all requests, for example S3 Select
          and the retention of locked objects.
        - The playbook ``credentials.yml`` with ``minio_credentials=ca`` shows the
          certificate authority that clients must trust.
        - The playbook ``move.yml`` lets applications wait about half as long.
        - The playbook ``site.yml`` is faster, most of all when nothing has changed.
        - The playbook ``upgrade.yml`` names the policies that the new release reads
          more strictly.
        - The playbooks ``stop.yml`` and ``start.yml`` stop a cluster or some of its
          nodes for work on power or network. Clients are told to come back, alerts
          are silent, and servers stay stopped when their hosts boot.
        - The variable ``minio_grafana_prometheus_authority`` connects your own Grafana
          to a Prometheus with another certificate authority.
        - The variables ``minio_awx_project_credential`` and ``minio_awx_image_credential``
          open private repositories and registries.
        - The watchdog takes a fraction of the processor time.
        - Variables of release 0.1.0 that have another name today count. Those that
          have no effect are refused, with what to write instead, and preflight asks
          for the lines that keep your ports.
        - When a host loses its power or its network, clients wait for about two seconds
          instead of up to 25. Port 9146 must be open between the nodes.
        - When the shared address moves, clients repeat their requests at once, because
          the new host resets their old connections.
        - With LDAP, the users of the manifest become access keys of the root user,
          so that your applications keep their keys.
        - With ``--check``, ``rebalance.yml`` and ``decommission.yml`` no longer ask
          you to stop your applications.
        - With ``minio_lb_trusted_proxies``, limits, rules and logs of the load balancers
          are about the clients behind your own proxy, and not about the proxy.
        - Your own certificates are checked before they are installed. A wrong file
          took the whole cluster down.
        - apply - ``prune_keep`` names objects that ``prune`` never removes.
        - credentials.yml - shows the key that opens the drives, with ``minio_credentials=encryption``.
        - drift.yml leaves its report also in the folder ``.reports`` of the inventory,
          where a run for another cluster does not replace it.
        - expand.yml, remove_pool.yml - the new list of pools is tried on one node
          first, and ``minio_server_maintenance_tasks`` and ``minio_server_reboot``
          hold there, too, as in every rolling restart.
        - host - new module that keeps packages, files and units in one task. The
          names ``host_files``, ``host_packages`` and ``host_units`` lead to it.
        - lb_drain - the option ``stopped`` tells all clients to come back later.
        - minio_host - new role for what every host needs. It was a part of ``minio_tls``,
          which still brings it when a playbook has only that role.
        - minio_server - ``minio_server_encryption`` encrypts objects on the drives,
          all or those of the buckets that ask for it. The key comes from the master
          secret, or from an external key service (KES).
        - preflight.yml - refuses to take the key away from a cluster that encrypts,
          or to give it another one, for example after a change of the master secret.
        - prepare.yml - opens the ports and installs certificates on all hosts. Other
          playbooks begin with it, also with ``--tags`` of one service.
        - roles - an account that is on a host already keeps its shell and its own
          group.
      release_summary: MinIO is now built with corrections for its known flaws. You
        can stop and start a cluster for planned work, and clusters of all earlier
        releases can be updated. `How to update <https://github.com/oracle1/oracle1.minio/blob/main/docs/update.md>`_
        says what changes for yours.
      security_fixes:
        - MinIO and ``mc`` are built with a newer Go and newer libraries, because
          those that their sources ask for have known flaws.
        - On Red Hat and its clones, the ports of the cluster were open to strangers
          after a reboot if ``nftables.service`` was enabled.
        - config - the diff showed a password in the connection string of PostgreSQL
          or MySQL. Such a string is now refused under ``settings`` and belongs under
          ``secrets``.
        - 'policy, service_account - with its guard, a policy that allows ``s3:*``
          no longer gives the right to replicate to the cluster, with which locked
          versions can be replaced. If another cluster signs in with such a policy,
          add ``s3:ReplicateObject`` to it, or set ``guard: false``.'
    fragments:
      - applications.yml
      - awx.yml
      - bundle.yml
      - encryption.yml
      - guard.yml
      - installation.yml
      - modules.yml
      - monitoring.yml
      - one-task.yml
      - operation.yml
      - proxies.yml
      - release.yml
      - rounds.yml
      - security.yml
      - several-clusters.yml
      - sign-on.yml
      - stop-and-start.yml
      - updates.yml
    release_date: '2026-12-25'
