---
ancestor: null
releases:
  1.0.0:
    changes:
      release_summary: The first stable release. Three servers become an S3 cluster
        with load balancing, monitoring and alerts, which you can upgrade and repair
        while your applications use it.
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
      - description: Manage a group of the server's own identity store.
        name: group
        namespace: ''
      - description: Heal a cluster, a bucket or a prefix.
        name: heal
        namespace: ''
      - description: Have a key in the key management service of a server.
        name: kms_key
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
      - description: Send everything in a bucket to its replication targets again.
        name: replication_resync
        namespace: ''
      - description: Put a backup into a cluster.
        name: restore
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
      lookup:
        - description: The cluster's private CA, derived from its master secret.
          name: authority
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
        - The playbook ``site.yml`` removes a virtual IP that is no longer in the
          inventory, and opens a new port in the firewall also with ``--tags lb``.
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
        - The virtual IP moved to another host when its own paused for a snapshot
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
        - MinIO is built with patches for its known vulnerabilities, because nobody
          maintains its source any more. ``site.yml`` and ``upgrade.yml`` bring a
          running cluster to this build, one node at a time. ``minio_release_corrections``
          chooses the corrections.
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
          an address, firewalls that the playbooks do not know, and a virtual IP that
          another machine has.
        - Scrapes of the hosts are much faster, because the node exporter no longer
          reads the state of all systemd units.
        - The alert ``MinioRequestsWaiting`` fires when a node has almost as many
          requests as it accepts, and ``MinioSiteReplicationFailing`` when a linked
          site refuses objects.
        - The command ``make demo`` continues after an interruption, and works on
          Ubuntu 22.04.
        - The example inventory formats empty drives and uses a virtual IP, and the
          commands of the README find the password of the vault by themselves.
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
        - When the virtual IP moves, clients repeat their requests at once, because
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
      release_summary: MinIO is now built with patches for its known vulnerabilities.
        You can stop and start a cluster for planned work, and clusters of all earlier
        releases can be updated. ``docs/update.md`` says what changes for yours.
      security_fixes:
        - MinIO and ``mc`` are built with a newer Go and newer libraries, because
          those that their sources ask for have known vulnerabilities.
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
  1.2.0:
    changes:
      bugfixes:
        - A bucket named ``null`` can be given in ``minio_heal_buckets`` and ``minio_resync_buckets``.
        - A client that needs more than 30 seconds to send a rejected PUT, or pauses
          in it, gets the error instead of a connection reset.
        - A drive that is not mounted is reported as that, not as empty.
        - A folder marker in a bucket with default retention can be written again,
          which pyarrow does for each file.
        - A former ``minio_backup_host`` stops making backups.
        - A full system disk no longer fails uploads while a node is drained.
        - A module retries an idempotent request after HTTP 500, instead of failing
          the play at once.
        - AWX jobs read the inventory files of their project. AWX's copy kept variables
          that were deleted from ``group_vars/all``, reordered hosts, and broke paths
          with ``inventory_dir``. Run ``awx.yml`` again. If you have your own ``ansible.cfg``,
          it names the line to add. Move inventory variables that you entered in AWX
          to Git, or to the extra variables of the templates.
        - An empty bucket name gets an error message instead of a Python traceback.
        - Ansible Galaxy accepts the archive. It rejected the roles with former names,
          which had no README.
        - Check mode of ``apply`` reports that an attached policy cannot be removed,
          also if the same run changes its user or group in another way.
        - Graphs show negative values, all panels fit the grid, and the table of targets
          is coloured.
        - In front of servers without the patch for DATA-1, nginx lets a write finish
          when its client disconnects (``proxy_ignore_client_abort``). Such a disconnect
          could destroy the object that was being overwritten.
        - In virtual-host style the load balancer answered requests for the key ``health``
          itself, so a PUT returned 200 and stored nothing.
        - Paths with spaces, such as ``minio_backup_dir`` and ``minio_lb_access_log``,
          and URLs with percent signs are quoted in the files of nginx and systemd.
          Preflight rejects values that these files cannot hold.
        - The backup tries its own node first, and its settings file no longer changes
          between runs.
        - The check of accounts in ``verify.yml`` no longer mistakes MinIO's hotfix
          releases for our patched build.
        - The encryption guide says that the secret keys of existing users stay readable
          on the drives until you rotate them.
        - The load balancer no longer answers 413 to small uploads in tiny ``aws-chunked``
          pieces.
        - The module names ``diagnosis``, ``pool_content``, ``probe`` and ``server_state``
          of 0.1.0 work again. The filters ``adoption``, ``drive_content`` and ``server_environment``
          take the arguments of 1.0.0 again.
        - The patched server rejects a new policy with a misspelt key, such as ``Conditions``,
          instead of dropping the key.
        - The servers always get the planned parity. ``mc admin config set`` could
          lower it, and ``parity`` in ``minio_server_pools`` was ignored.
        - The watchdog no longer exits if the server that it wants to kill has just
          ended, or if systemd responds late.
        - Tiles of the dashboards stayed green for six hours after the cluster went
          down. They show the present now, and none is green in an outage.
        - Uploads slower than 35 kB/s no longer fail on a cluster with the patched
          server.
        - With a node down, a 503 for one key no longer makes the load balancer fail
          all other requests for a second.
        - '``MinioHealFailing`` fires only for objects that cannot be repaired, not
          after every outage. It has the label ``node`` instead of ``server``.'
        - '``awx.yml`` refuses a second cluster with the same ``minio_cluster_name``,
          which took over the first one''s templates.'
        - '``awx.yml`` refuses to create templates whose jobs cannot run, for lack
          of an execution environment or an SSH credential.'
        - '``awx.yml`` shows why AWX cannot import an inventory, accepts nodes in
          several inventory files, and works in check mode after a failed run.'
        - '``configure.yml`` creates a notification target and a bucket notification
          that uses it in one run. It used to fail before the restart that the target
          needs.'
        - '``heal.yml`` also repairs the server configuration, IAM and bucket settings.
          For a release without the integrity patches it says what it cannot repair,
          and names hidden objects.'
        - '``make demo`` explains that Ubuntu 22.04 needs a newer ``debian-archive-keyring``,
          instead of blaming the mirror.'
        - '``minio_server_manage_hosts_file: false`` removes the block from ``/etc/hosts``.
          Preflight refuses a node''s name that resolves to another machine.'
        - '``replace_drive.yml`` restarts a server that does not see the new drive''s
          mount at all, instead of failing with a template error.'
        - '``replace_drive.yml`` restores redundancy before it removes a drive that
          works.'
        - '``restart.yml`` checks the quorum again directly before a reboot. ``stop.yml``
          and ``replace_drive.yml`` check again before they stop a node or unmount
          a drive.'
        - apply - LDAP is not switched on while a user would lose permissions or be
          locked out, for example by a name that is too long for an access key. With
          LDAP, a user keeps the permission to replicate, and prune keeps the user's
          policies.
        - 'apply - ``vendor: keycloak`` is rejected where the server would delete
          users that own service accounts, or crash because another provider has no
          vendor.'
        - apply - an LDAP user or group outside of the search bases is rejected before
          anything is written.
        - apply - errors about an unknown option or an invalid choice name the object.
        - apply - prune removed a policy, user, group or access key that the manifest
          named with extra slashes, such as ``/team-readers``.
        - apply, manifest_info, policy_attachment - distinguished names are compared
          without case, and may have escaped commas and plus signs. Prune detached
          policies that the manifest held, failed, or missed attachments.
        - bucket - a rejected change of a replication target deleted the working replication.
          The new target is checked first, and the old one is restored after a later
          failure.
        - bucket - lifecycle exports of older ``mc`` versions, and of the AWS CLI
          without transitions, are accepted.
        - 'bucket - unknown keys inside a lifecycle rule in the form of ``mc`` or
          AWS are rejected. ``Filter: {prefix: tmp/}`` expired the whole bucket. Unknown
          keys in a policy''s ``Principal`` and duplicate keys in JSON text are rejected,
          too.'
        - manifest_info - no longer uses ``remove_values``, which ansible-core deprecates.
        - minio_grafana - the default data source works with your own certificates,
          with ``minio_prometheus_listen_address``, and with a path in ``minio_prometheus_external_url``.
        - minio_lb - keepalived runs without ``NoNewPrivileges`` where SELinux is
          enabled. With it, RHEL's policy denies the socket for the virtual IP.
        - minio_prometheus - intervals and the pace may be numbers in quotes, as ``-e``
          and INI inventories give them.
        - site_replication - adding a site no longer times out after 30 seconds while
          MinIO copies the buckets' settings and users to it.
        - site_replication - when linking a site fails, the error names the sites
          that the same run has removed.
      deprecated_features:
        - The module ``server_tuning`` and the filters ``drive_identity`` and ``pool_switch``,
          which 1.1.0 had removed, work again. They are deprecated, and will be removed
          in 2.0.0.
      major_changes:
        - A host that leaves ``minio_lb``, ``minio_monitoring`` or the inventory gives
          up that role, the VIP first. If it cannot be reached, the run says what
          it still has.
        - A run that changes something locks the cluster (``minio_lock``, ``minio_lock_timeout``).
        - Redundancy comes back without an operator. For releases without the integrity
          patches the new service ``minio-healer`` heals the cluster after every outage,
          bucket settings included (``minio_server_auto_heal``). A reboot needs no
          ``heal.yml`` afterwards.
        - 'The default server is built with patches for the data integrity faults
          DATA-1 to DATA-32, by which upstream''s server loses acknowledged writes
          or returns wrong data (``docs/patches.md``). ``site.yml`` installs it by
          a rolling restart. ``minio_release_corrections: [1.1.0]`` selects the patches
          of 1.1.0 instead.'
        - 'The patched server rejects operations and protections that it lacks with
          501. Upstream runs some of them as a plain PUT or DELETE: RenameObject and
          UpdateObjectEncryption overwrite the object, and DeletePublicAccessBlock
          deletes an empty bucket.'
        - The patched server returns 503 where the result depends on a drive that
          does not respond, honours ``If-Match`` on DELETE and conditions on the target
          of CopyObject, and gives uploads with a legal hold header the bucket's default
          retention.
        - '``site.yml``, ``configure.yml``, ``monitoring.yml``, ``rotate_credentials.yml``,
          ``stop.yml`` and ``start.yml`` work while a host is down, and say what is
          pending (``minio_start_timeout``, ``minio_forget_hosts``).'
      minor_changes:
        - A deep scrub verifies the checksums of all objects every 30 days (``minio_server_scrub_days``,
          ``minio_server_scrub_mib_per_second``).
        - A node keeps the three MinIO releases that were copied last, and the one
          in use. Older ones are deleted from ``/opt/minio``.
        - A patch can name others in its header ``needs``, and ``minio_release_corrections``
          pulls them in.
        - Play names, task names, messages, panel titles and alert texts use the usual
          terms (CA, VIP, rolling restart). Adapt scripts that match their text, or
          that use ``--start-at-task``. Variables, options, tags and the names of
          alerts and metrics are unchanged.
        - Preflight refuses an ansible-core older than 2.19, and warns about fapolicyd
          and about a device that is larger than its file system.
        - Small objects are faster. The patched server stores them inline unless ``minio_server_inline_objects``
          is ``false``; other servers keep them in files of their own unless it is
          ``true``.
        - The AWX guide names the API prefix of Ansible Automation Platform 2.5 and
          later.
        - The build writes all patches as one unified diff, ``patches.diff``, beside
          the binary.
        - The callback ``oracle1.minio.brief`` hides tasks that did nothing, and ends
          with a summary. The checkout's ``ansible.cfg`` selects it.
        - The documentation of each internal module, lookup and filter says that it
          is internal.
        - The drift report shows which lines of a file differ, and names units and
          drained nodes.
        - The manual uses the usual terms (CA, VIP, rolling restart, air-gapped),
          and its table of variables has types and defaults.
        - The metrics ``oracle1_minio_repair_*``, dashboard panels and the alert ``MinioRedundancyReduced``
          show whether objects lack redundancy, and since when.
        - The new page "Applications" has tested examples for common clients, and
          guides for object lock and bucket notifications.
        - The nodes keep the order of the existing cluster, whatever order the inventory
          has. A node can be renamed.
        - The patched server verifies checksums of every algorithm, computes those
          of copied parts, answers a repeated CompleteMultipartUpload, lists unfinished
          uploads by prefix, and honours conditions in DeleteObjects. It accepts GetCallerIdentity
          and storage classes such as ``STANDARD_IA``.
        - The sample manifest uses the short form. Its users reach the same objects
          as before. They can now also use HeadBucket and read tags, attributes and
          retention; change tags where they write; and, on a whole bucket, watch for
          events and list the unfinished uploads where they write. If you take over
          the new sample, its five policies ``oracle1-*`` are detached, and stay until
          you prune policies.
        - The servers get ``MINIO_IDLE_TIMEOUT=150s`` unless ``minio_server_settings``
          has a value, so a client may pause for the 120 seconds that the load balancer
          allows. The next run of ``site.yml`` does a rolling restart for it.
        - With the patched server a rolling restart waits for the repair journals
          instead of healing all objects after each node, and the waits of 17 seconds
          are gone. The update to that server heals before the first node and after
          the last.
        - '``credentials.yml`` writes a folder that S3 clients read as it is, with
          the CA, an ``env`` file, an AWS profile, ``rclone.conf``, an alias for ``mc``
          and a Kubernetes Secret (``minio_credentials_dir``, ``minio_credentials_install_dir``,
          ``minio_credentials_endpoint``).'
        - '``make execution-environment`` includes MinIO for x86-64 and ARM, and the
          further releases that you name in ``RELEASES``.'
        - '``minio_awx_vault_credential`` gives AWX jobs a Vault credential, for example
          for encrypted TLS keys.'
        - '``minio_domain`` switches on virtual-host style. Certificates, servers
          and load balancers follow it, and preflight checks it and your own certificates.
          ``MINIO_DOMAIN`` in ``minio_server_settings`` keeps working.'
        - '``preflight.yml`` and ``upgrade.yml`` list the data integrity faults of
          a release beside its security advisories, and preflight warns of those that
          are open. Entries of ``minio_release_extra`` can name fixed ones in ``fixed_faults``.'
        - '``verify.yml`` also checks the links and names between nodes, the parity,
          the holders of the VIP and drained nodes. It shows its table when it fails,
          too.'
        - '``verify.yml`` and ``status.yml`` fail while objects lack redundancy or
          cannot be repaired. ``verify.yml`` first waits for up to ``minio_verify_repair_timeout``
          seconds.'
        - apply - a bucket whose notification needs a restart gets its other settings
          at once. Only the notification waits.
        - apply - a manifest has at most 60,000 objects. A manifest file has at most
          20 MiB and 2,000,000 values, of which aliases may stand for 1,000,000. An
          empty file gets a warning.
        - apply - in a manifest, ``{\{``, ``{\%`` and ``{\#`` stand for ``{{``, ``{%``
          and ``{#``, except in secrets. Add a backslash to keep one between these
          characters.
        - apply - users, groups, service accounts and policies of the manifest take
          ``buckets``, a short form that grants a bucket or a prefix as ``read-only``,
          ``write-only``, ``read-write`` or ``append-only``.
        - 'bucket - ``cors: []`` removes the rules of a bucket. Leave the option out
          to keep rules that clients set.'
        - bucket - the option ``cors`` manages the CORS rules of a bucket on the patched
          server. The manifest, ``manifest_info``, drift detection, backup and restore
          include them.
        - heal - the result ``buckets`` has the counts of each bucket.
        - minio_grafana - after installing Grafana, the role runs the health check
          of the data source, and fails if Grafana cannot query Prometheus.
        - minio_prometheus - the alert ``MinioSystemDiskFull`` fires when ``/`` or
          ``/var`` of a host has less than ``system_free_percent`` free.
        - nginx' logs have a size limit (``minio_lb_log_mib``). Preflight checks the
          free space of ``/`` and ``/var``.
      release_summary: '**Update soon: the server of 1.1.0 and earlier can lose acknowledged
        data.** A short outage of one node, a client that disconnects during an overwrite,
        or a setting that changes during a restart is enough. It can lose objects,
        serve old content, or drop a bucket''s versioning, object lock or legal holds.
        This release patches those faults, and ``site.yml`` heals the cluster before
        and after its rolling restart. Then run ``heal.yml``, which names the objects
        that it cannot repair, and ``configure.yml --check --diff``, which shows bucket
        settings that differ from your manifest. No heal finds an object that was
        lost on all drives: compare with a backup or a second site. ``docs/update.md``
        has the steps, and ``docs/patches.md`` lists each fault.'
      security_fixes:
        - SSO guide - the recipes for Active Directory and Keycloak now remove the
          access keys of disabled and deleted people. The Keycloak recipe uses client
          roles, because the name of a subgroup could grant any policy. Compare your
          settings with the guide.
        - adopt.yml - passwords, settings, names and paths of the old cluster are
          written so that Ansible never runs them as templates.
        - apply - with LDAP, ``${aws:username}`` in a user's policy stood for the
          root user, so all users shared one folder. It is now replaced by the user's
          name, and a condition on the user's name is rejected.
        - manifest_info - text that any MinIO user can write, such as the description
          of an access key, ran as a template on the controller once the export was
          stored as variables. Template markers are now escaped (``{{`` as ``{\{``),
          and ``apply`` reads them back. Search files from earlier exports and from
          ``adopt.yml`` for ``{{``, ``{%`` and ``#jinja2``.
    fragments:
      - applications.yml
      - awx-and-platforms.yml
      - bucket-cors.yml
      - dashboards-and-quoting.yml
      - hosts-change.yml
      - integrity-patches.yml
      - manifest-safety.yml
      - manual-terms.yml
      - redundancy.yml
      - s3-compatibility.yml
      - sso.yml
      - virtual-host-style.yml
    plugins:
      callback:
        - description: Show changes, failures and messages, and end with a summary.
          name: brief
          namespace: null
      inventory:
        - description: Let jobs in AWX read the inventory files of their project.
          name: awx_project
          namespace: null
    release_date: '2026-12-27'
  1.3.0:
    changes:
      bugfixes:
        - A path relative to the working directory is found in ``minio_backup_restore_archive``,
          ``minio_server_maintenance_tasks``, ``minio_packages``, ``minio_adopt_ca_file``
          and ``minio_awx_ssh_key_file``.
        - MinIO patches - RestoreObject keeps a version's size, ETag, checksum, tags,
          locks and order, no longer undoes a concurrent overwrite or delete, and
          works with several pools.
        - MinIO patches - a copy no longer shares the tier object or the restore status
          of its source. A copy onto the same key stays readable if it changes compression
          or the SSE-C key.
        - MinIO patches - a heal no longer deletes a shard that a tiered version shares
          with its copy, and no longer skips versions on a busy host.
        - MinIO patches - a presigned POST may have the condition ``starts-with``
          on ``$tagging``.
        - MinIO patches - batch key rotation keeps tags and the order of versions,
          and applies the job's KMS context.
        - MinIO patches - deleting an object's versions in the console no longer deletes
          other objects whose keys begin with its name.
        - MinIO patches - the console's share links name the S3 port, so they open
          outside the administrators' networks.
        - The default build deletes versions on full drives. It reserves 8 MiB on
          each drive for that (DATA-57).
        - The default build lists and deletes keys on which the drives disagree while
          a node is down (DATA-55, DATA-56).
        - The default build restores a settings file from one drive, instead of answering
          503 for good (DATA-58).
        - The demo and the tests no longer reject Ubuntu 26.04.
        - The manual lists the checks to run after an update. It says that reads stop
          with write quorum in most layouts, that a move to Silo drops the data integrity
          patches, and that a new audit webhook needs ``restart.yml``.
        - '``configure.yml``, ``heal.yml``, ``restore.yml`` and ``resync.yml`` work
          with ``minio_lock: false``. They failed with an undefined variable.'
        - '``rotate_credentials.yml`` no longer ignores ``minio_care_accounts``, the
          former name of ``minio_accounts``.'
        - '``stop.yml`` and ``start.yml`` keep a node drained if ``minio_lb_drained``
          is set only for the load balancers.'
        - '``stop.yml`` no longer fails with ``-e minio_stop_hours=48``.'
        - adopt.yml - renames or leaves out settings that preflight rejects, moves
          queue directories in environment variables to ``/var/lib/minio-queue``,
          reads ports from ``MINIO_ADDRESS`` and ``MINIO_CONSOLE_ADDRESS``, and recognises
          FS mode.
        - adopt.yml, manifest_info - work with a root account whose password equals
          its name, such as ``minioadmin``, and that has service accounts.
        - apply - one mistake in a manifest gives one error, with the likely spelling
          of a misspelt key or value.
        - apply and the IAM modules - fail after changing an account or policy while
          a replicated site is offline, because that site can undo the change.
        - backup.yml - works while a host is down. It needs a quorum of nodes, and
          ``minio_backup_host``.
        - configure.yml - hosts that the controller cannot reach by SSH are no longer
          reported as down, with changes pending.
        - 'credentials.yml - the generated ``rclone.conf`` can upload with ``minio_server_encryption:
          all``. Generate it again.'
        - decommission.yml - fails on releases with DATA-38 if a lifecycle rule expires
          current versions in a versioned bucket.
        - drift.yml - needs no ``callbacks_enabled``, which newer releases of AWX
          override.
        - drift.yml - reports foreign systemd drop-ins, masked units, disabled timers
          and a disabled firewall. Preflight warns of drop-ins and masks.
        - expand.yml and restarts while a node or drive is away no longer heal all
          objects on the default build.
        - heal - a short stop of the healing node no longer ends the wait of ``replace_drive.yml``.
        - heal - only the objects that failed are retried, also for a new drive. ``recursive=false``
          scans no objects on the default build.
        - minio-healer - the scrub continues where it was. On other builds an interrupted
          bucket no longer holds up the others.
        - minio-healer, heal.yml - on unpatched builds, also repair a node that has
          started with default bucket settings, and so without versioning.
        - minio_backup - ``minio_backup_paths`` in ``/home`` and ``/root`` are no
          longer silently left out, and ``minio_backup_dir`` can be there.
        - minio_grafana - Grafana no longer downloads plugins at each start. The new
          settings restart it once.
        - minio_grafana - changing the admin password works if Grafana's user cannot
          enter the SSH user's home.
        - minio_grafana - the signing key of the APT repository is refreshed, so that
          Grafana keeps getting updates.
        - minio_preflight - a missing manifest file, or an undefined variable in a
          manifest, is named.
        - minio_prometheus - alerts link to a runbook that Prometheus serves. The
          former default of ``minio_prometheus_runbook_url`` did not exist.
        - minio_prometheus - alerts, silences and the readiness check work with ``minio_prometheus_listen_address``,
          and with a path in ``minio_prometheus_external_url`` or ``minio_prometheus_alertmanager_external_url``.
          The report follows that path, too.
        - minio_prometheus - links in notifications use the IP address in ``ansible_host``
          if the inventory name has no domain, except with your own certificates.
        - minio_prometheus - the metrics of repairs, requests and certificates are
          collected with ``minio_server_listen_address``, too.
        - minio_prometheus - your own certificates no longer need the address 127.0.0.1
          for the readiness check and for the silences of ``stop.yml``.
        - minio_report - a monitoring host without ``ansible_host`` is queried by
          its name, not as localhost.
        - monitoring - MinioTierUnreachable fires when a tier is down.
        - monitoring - alerts are delivered when the certificates have expired.
        - move.yml - ``minio_move_tasks`` may be relative to the current folder, and
          is checked before the copy.
        - move.yml - a failed cutover rolls back or resumes, and says which. Add the
          step ``rollback`` to your ``minio_move_tasks``.
        - move.yml - a second cutover fails while an old server runs, instead of copying
          nothing.
        - move.yml - checks queue directories, and key and certificate files such
          as those for KES, before the copy.
        - move.yml - no longer loses an overwrite that follows another write of the
          key within one second.
        - move.yml, move_live.yml - stop if the manifest would undo a change on the
          old cluster. ``minio_move_skip_checks`` overrides this.
        - move_live.yml - does not unlink the clusters while the new one lacks a version,
          tag or lock.
        - move_live.yml - names the keys below another object's key, which an unpatched
          server does not replicate, and keeps the link.
        - release - a patch file that lacks the dot between two edits is reported
          with the line number.
        - replication_resync, resync.yml - fail if objects have not arrived. With
          the new option ``targets``, which the playbook takes from the manifest,
          they compare both sides.
        - report.yml - the capacity chart shows no forecast from less than an hour
          of metrics. It contradicted the tile "Days until full".
        - restore.yml - works if the cluster had a tier.
        - server - ListMultipartUploads no longer reads the uploads of other buckets
          and keys for each request.
        - server - a DeleteObjects request that an offline drive missed is repaired
          (DATA-60).
        - server - a POST upload gets the bucket's default retention, and is replicated
          (DATA-69).
        - server - a POST upload no longer replaces a folder marker that is under
          retention or legal hold (DATA-62).
        - server - a batch job that pulls keeps tags, and a change of the sites no
          longer deadlocks site replication.
        - server - a bucket's content is removed only with a record of its deletion.
          The patches of 1.2.0 erased a bucket that most drives lacked, for example
          after hosts had started from old snapshots.
        - server - a drive whose writes hang goes offline within 30 seconds, also
          while it serves reads (DATA-59).
        - server - a heal sets aside what it cannot explain, logs it, and keeps it
          for seven days. The data is put back when the current disks return, and
          deleted versions stay deleted.
        - server - a listing no longer takes a drive whose walk has failed for an
          empty drive.
        - server - a multipart upload that a power loss has destroyed during its completion
          gets ``NoSuchUpload`` or ``InvalidPart``. It answered 503 until it expired,
          and counted as a failed repair (DATA-54).
        - server - a new audit or log webhook gets the entries of every node without
          a restart (DATA-70). A ``queue_dir`` that cannot be opened crashes no node.
        - server - a node that stops during a service freeze or speed test answers
          waiting requests with 503. It answered 200 without running them (DATA-63).
        - server - a replica keeps its retention and legal hold, and replication undoes
          no tag change (DATA-64, DATA-65). Update both sites, then run ``resync.yml``.
        - server - a running upload that has lost a drive counts as a pending repair,
          so a rolling restart waits up to ten minutes for it (DATA-61).
        - server - a stray directory on a drive no longer fails ListBuckets while
          another node is down.
        - server - after a tiered version is deleted, the version below it is listed,
          and does not expire as noncurrent (DATA-42).
        - server - an object that a drive refuses to repair is reported with that
          drive, and no longer blocks all maintenance.
        - server - batch expiry respects retention and legal hold, and replicated
          deletes respect COMPLIANCE retention (DATA-41).
        - server - changes that a replica has missed are retried within a minute,
          also after a restart (DATA-68). A hung target blocks no write.
        - server - decommission, rebalance and the heal of a new drive include versions
          whose expiry is due (DATA-38). A move no longer undoes deletes and overwrites,
          or changes the ETag of an encrypted multipart object (DATA-43).
        - server - in a replicated bucket, a second DELETE no longer brings the object
          back, and a deleted version no longer hides the current one (DATA-67).
        - server - lifecycle expiry keeps the tier's copy of a version below its delete
          marker (DATA-37), and the end of a restore period no longer hides the object
          (DATA-39). Each expiry is evaluated again under the key's lock, on all pools
          (DATA-40).
        - server - objects with a FULL_OBJECT checksum, a cleared retention or SSE-C
          are replicated correctly. SSE-C objects are no longer compressed (DATA-66).
        - server - requests keep their locks when two nodes reconnect. A request that
          has lost its lock gets status 503 instead of 499.
        - server - site replication no longer destroys the objects of a bucket that
          was empty and deleted on another site (DATA-72).
        - server - the heal of a new drive pauses while another node reboots, and
          continues where it was.
        - server - the repair of many small missed versions of a key writes their
          data once.
        - server - the scrub blocks no reader of an intact object, and pending repairs
          are not read again and again during an outage.
        - server - uploads and downloads go on without a node that is frozen or cut
          off. They waited for it, and could keep their key locked.
        - server, site_replication, move_live.yml - linking sites keeps each bucket's
          default retention, and disabled access keys stay disabled (DATA-71). If
          you have linked sites, run ``configure.yml``, and check buckets and keys
          outside the manifest.
        - verify - fails if a replication target, another site or a tier is unusable,
          or a notification target is not loaded. So do the playbooks that end with
          it.
        - verify - the module no longer fails its write quorum check when it is called
          without ``probes``, as in its example.
        - verify.yml and the modules - an upload over a slow link no longer fails
          after 10 seconds.
      minor_changes:
        - A patch name in ``minio_release_corrections`` selects that patch as 1.2.0
          released it. ``all`` and ``1.3.0`` have later fixes.
        - Molecule - ``converge``, ``idempotence``, ``verify``, ``login`` and ``destroy``
          work in the default scenario, which takes an image from ``MOLECULE_IMAGE``
          and replaces the scenario ``images``. The long scenario is now ``make molecule
          SCENARIO=full``.
        - The archive includes the manual. Its new page ``docs/known_issues.md`` lists
          open faults with their workarounds.
        - The default build has the admin console, with users, groups, policies, access
          keys, bucket settings, events, logs and graphs from the cluster's Prometheus
          (``docs/console.md``). With OIDC, the login form for other users is under
          ``Other Authentication Methods``.
        - The demo builds MinIO while it creates the hosts.
        - The list of ``ansible-doc -l`` marks the plugins that only the roles use
          as internal.
        - The server's patches are in the folder ``patches``, as Go files with tests.
          ``make server-tree``, ``make server-check`` and ``make server-patches``
          edit, test and export them. The sets ``1.1.0`` and ``1.2.0`` are frozen.
        - The tables of preflight and ``verify.yml`` are readable with Ansible's default
          output, too.
        - With ``minio_release_corrections`` set to ``all`` and a patch of your own
          for the console, that patch must fit version 1.7.6 of ``github.com/minio/console``.
          The sets ``1.1.0`` and ``1.2.0`` keep their console.
        - adopt.yml - writes an inventory for ``move_live.yml`` from a single server,
          several pools or another number of hosts. It lists the accounts that will
          notice.
        - brief callback - the summary names buckets, accounts, packages, files and
          units. Plays without output are hidden.
        - bucket_compare - this new module compares the versions of buckets on two
          servers, and on request their tags, locks and bytes.
        - bucket_rewind, rewind.yml - restore a versioned bucket or prefix to a point
          in time. Run ``awx.yml`` again for the job template.
        - failover.yml, rebuild.yml, failback.yml - recover from a lost site, with
          bucket replication or site replication. See ``docs/replication.md``.
        - heal - shows the time left. On the patched server it continues after a reboot,
          and with ``state_path`` after an interrupted run.
        - heal, pool - ``stall_timeout`` waits as long as there is progress. Heals,
          decommissions and rebalances no longer fail for their duration.
        - heal.yml resets lost settings files with ``minio_heal_reset_settings=true``.
        - make test - runs a rolling restart under load, and every public module.
        - make test-nightly - resumes after an interruption, and records each suite's
          result and commit in ``build/suites.tsv``.
        - minio_prometheus - the alert ``MinioDataSetAside`` and the metrics ``oracle1_minio_set_aside``
          and ``oracle1_minio_leftovers`` report data that a node keeps, although
          the other drives lack it.
        - minio_server - each node logs who wrote and deleted objects, in ``/var/log/minio-changes``.
          ``minio_server_change_log_mib`` limits the size.
        - minio_server_heal_timeout, minio_verify_repair_timeout - the wait for the
          patched server's repairs counts from their last progress.
        - minio_tls - hosts renew their certificates for five years without a playbook
          run. They hold certificates that are signed in advance; ``minio_tls_renew_years=0``
          turns this off.
        - monitoring - the alert MinioEventsUndelivered reports bucket notifications
          that fail or wait.
        - monitoring - the alert MinioReplicationLate, two panels and ``status.yml``
          show the number and age of versions that are not replicated.
        - monitoring - the alert ``MinioScrubOverdue``.
        - move.yml, move_live.yml - check the room on the new drives first. ``move.yml``
          compares the drives before it starts the new cluster.
        - preflight - warns of a bucket that is tiered but not replicated.
        - release - a run shows the progress of a build or download.
        - server - reads of small objects, uploads of new ones, and bulk deletes of
          versions are faster.
        - site.yml - a run without changes is faster.
        - verify.yml names lost settings files, stray directories, set-aside data,
          and each object that cannot be repaired with its drive.
      release_summary: '**Update soon: the server of 1.2.0 and earlier can destroy
        data, and report success.** Lifecycle expiry, tiers, RestoreObject, a decommission,
        key rotation, replication and deletes in the console can lose versions or
        drop their locks. Hosts that start from old snapshots can erase a bucket.
        ``move.yml``, ``move_live.yml`` and ``resync.yml`` could miss objects, and
        linking two sites removed each bucket''s default retention. This release patches
        those faults, but it cannot bring back lost versions. After ``site.yml``,
        run ``heal.yml`` and ``configure.yml --check --diff``, and compare important
        buckets with a backup or a second site. If you replicate, update both sites
        and run ``resync.yml``. ``docs/update.md`` has the steps, and ``docs/patches.md``
        lists each fault.'
      security_fixes:
        - MinIO patches - a bulk delete of ``a//b`` no longer deletes ``a/b``, which
          also bypassed Deny statements (ORACLE1-2026-005).
        - MinIO patches - a policy with many wildcards no longer takes exponential
          time (ORACLE1-2026-004).
        - MinIO patches - the console verifies the certificate of the OIDC provider
          (ORACLE1-2026-001), limits WebSocket messages (ORACLE1-2026-002), and rejects
          changes that pages of other origins request (ORACLE1-2026-003).
    fragments:
      - admin-console.yml
      - age.yml
      - form-uploads-and-freeze.yml
      - hung-drives.yml
      - interrupted-completion.yml
      - lifecycle-and-moves.yml
      - manual.yml
      - messages.yml
      - molecule.yml
      - moving-in.yml
      - patches-folder.yml
      - proven-copies.yml
      - replicas.yml
      - restore-copy-rotation.yml
      - runs.yml
      - scale.yml
      - set-aside.yml
      - summary.yml
      - variables.yml
      - ways-out-of-503.yml
      - who-and-drift.yml
    modules:
      - description: Compare buckets with their copies on another server.
        name: bucket_compare
        namespace: ''
      - description: Restore a versioned bucket to an earlier time.
        name: bucket_rewind
        namespace: ''
    release_date: '2026-12-30'
  1.4.0:
    changes:
      bugfixes:
        - A drill or a rebuild could make an undone delete or upload current again.
          The steps name such keys, and ask for ``minio_recovery_keep``.
        - A grant on a folder works with pyarrow, pandas and s3fs at that folder.
          It also allows reading the key with the folder's name.
        - A manifest variable, or a key in it, that is defined twice for one group
          or host is refused. Prune could delete the users of the first definition.
        - A missing service account whose ``expiration`` has passed is skipped with
          a warning. It failed configure.yml and failover.yml.
        - In AWX, a bucket or prefix such as ``0042`` stays text. Rewind could restore
          other keys.
        - Preflight suggests only layouts that it accepts.
        - The manual, the runbook and ``verify.yml`` give ``mc`` with its full path,
          because Red Hat's ``sudo`` does not search ``/usr/local/bin``.
        - The node exporter accepts ``minio_server_networks``, as the firewall does.
        - While all nodes of an unpatched cluster stopped, as in a takeover on the
          same hosts, clients without a load balancer could get a false 404, or an
          acknowledged delete that deleted nothing. The servers now hold these clients
          first.
        - With site replication, rebuild.yml fills whichever site is empty. It advised
          destroying the site that had the data.
        - console - a bucket's users are right, and event and replication rules can
          be deleted.
        - console - a zip is complete or fails, and follows Rewind. An object shows
          all its versions (DATA-82).
        - console - unchanged dialogs keep a Deny, a token, a tag filter and a quota.
          A new password leaves a user disabled (DATA-83).
        - console - unchanged dialogs keep versioning, anonymous rules, retention
          and compression as they are.
        - destroy.yml - removes the APT source of a Grafana mirror on Ubuntu 22.04.
        - destroy.yml - stops Grafana before it removes the package. On Red Hat's
          family, it failed to delete the running Grafana's user.
        - drift.yml keeps the differences of the manifest if one of its objects fails.
        - failback.yml locks the applications out only when the primary has the objects,
          and lets them in again after any failure.
        - failover.yml does not depend on the primary's tunnel (``minio_standby.proxy_command``).
        - heal - an object that a drive cannot check counts as failed.
        - heal - on an unpatched build, the repair of bucket settings reports a node
          that is still starting, instead of skipping it.
        - minio_backup - backups can be made in FIPS mode. They now use a SHA-384
          KDF for EC recipients, and OAEP for RSA recipients.
        - minio_grafana - ``grafana_version`` can downgrade Grafana.
        - minio_grafana - a second cluster gets its own data source in a shared Grafana.
          ``#`` and ``;`` in ``minio_grafana_settings`` stay part of the value.
        - minio_grafana - bucket sizes cover more than 100 buckets, rates follow ``minio_prometheus_interval``,
          and no object counts twice in "Objects by size".
        - minio_host - ``destroy.yml`` works while firewalld is stopped.
        - minio_host - with firewalld, the ports open in the zones in which the other
          hosts and the clients arrive, not only in the default zone.
        - minio_lb - a restart of nginx cuts no transfer, also when a package update
          or needrestart causes it. needrestart no longer moves the VIP.
        - minio_lb - nginx accepts the configuration for more than 30 nodes. It failed
          with ``could not build map_hash``.
        - minio_lb - nginx accepts the configuration on ARM kernels with 64 KiB pages.
          It failed with ``zone "minio_s3" is too small``.
        - minio_lb - under SELinux, nginx can read the marker for a nearly full disk.
        - minio_lb - views of the console's login page do not count against the limit
          of ten logins a minute.
        - minio_preflight - a disabled ufw, as on Ubuntu, no longer hides a closed
          port.
        - minio_preflight - on Red Hat's family, a second run no longer fails because
          of the sample configuration in keepalived's package.
        - minio_prometheus - ``MinioBackupTooOld`` reported an age of decades if no
          backup had ever succeeded.
        - minio_prometheus - ``MinioReplicationBacklog`` could not reach its threshold,
          and ``MinioVersionSkew`` missed two builds of one release.
        - minio_prometheus - a dead host sends one message. ``MinioDriveOffline``
          names node and drive. Slow uploads raise no latency alert.
        - modules - a time after the year 9999 in UTC gets an error, not a traceback.
        - move.yml rejects a running old server whose deployment ID differs from the
          inventory, before it copies.
        - move_live.yml completes an initial sync that failed or was interrupted.
          A second run left out root's service accounts and disabled accounts.
        - policy, bucket - conditions work with an IPv4 address in IPv6 notation,
          and with a year below 1000.
        - report.yml can say "Healthy" on the default build, and omits accepted advisories.
        - restart.yml - names the nodes that got neither ``minio_server_maintenance_tasks``
          nor a reboot, because they were down or restarted together.
        - restore - if OpenSSL's FIPS mode rejects an older backup, the module decrypts
          it with the default provider, and warns.
        - rewind.yml refuses a time at which the bucket was empty (``minio_rewind_allow_empty``),
          and keeps the header ``Expires``. It prints the undo time first, and keeps
          that time after an interruption.
        - server - LDAP users with a long or non-Latin DN can log in.
        - server - ListBuckets has pages, GetObjectAttributes reports parts as they
          were uploaded, and a failed decryption gets 500 (DATA-80).
        - server - S3 Select keeps quoted line breaks (DATA-81).
        - server - ``mc tag set`` and the console can tag an object. A request with
          an unsigned payload got HTTP 500.
        - server - ``s3cmd cp``, minio-js and exclusive writes of s3fs work with the
          grants. An expired key can be created with ``If-None-Match``.
        - server - a Kafka target with ``batch_size`` no longer gets a single event
          again at each ``batch_commit_timeout`` (DATA-91).
        - server - a bucket in ``minio_prometheus_buckets`` could get the request
          counters of another one.
        - server - a listing of versions no longer skips an object if the previous
          page's last key is deleted, as when a client empties a bucket. A page of
          hidden entries no longer ends a listing, and listings with a delimiter other
          than ``/`` end (DATA-90). As in S3, listings omit a common prefix that does
          not sort after the marker. The modules that compare or rewind buckets avoid
          the skip on other builds, too, unless the versions of one key fill a page.
        - server - a node that was cut off rejects deleted and disabled users, also
          if another node fails before the repair (DATA-89). It also drops the detached
          policy of an LDAP user.
        - server - a repair or heal is done only if each part was checked, and an
          unreadable shard is rewritten (DATA-73, DATA-74). Run a deep ``heal.yml``
          after the update.
        - server - after another build has run, a node compares all objects instead
          of trusting its journal (DATA-75).
        - server - decommission and rebalance remove an object only when each drive
          of the target has it.
        - server - each new drive is healed, also if it comes seconds after another
          one, or if the node crashes during its format (DATA-88). ``replace_node.yml``
          could wait in vain for a host with several drives.
        - server - events in a ``queue_dir`` survive stops, crashes and power losses.
          No target, refused event or damaged file blocks others (DATA-78, DATA-79).
        - server - listings omit no object that moves between pools (DATA-85).
        - server - locked versions, and buckets that looked empty, survive hosts that
          ran from old snapshots (DATA-76, DATA-77).
        - server - the repair of a bucket is retried until a full drive has created
          it (DATA-87).
        - server - the usable capacity follows the fullest drive of each pool, and
          wrong keys raise ``MinioRequestsRejected``.
        - server - uploads survive a decommission, and a bulk delete adds one delete
          marker to a key in several pools (DATA-86).
        - site_replication - ending the replication also removes a leftover rule whose
          target is gone. Such a rule could outlive ``move_live.yml``.
        - verify.yml accepts pools with different write quorums.
      deprecated_features:
        - The internal filter ``new_drives``, which no role uses, will be removed
          in 2.0.0.
      minor_changes:
        - A host can be in several pools, so a cluster grows by a drive in each host,
          or by a fourth host. A pool can have its own ``set_size``.
        - A single host with two drives or more grows to three hosts (``docs/single_host.md``).
        - Applications keep writing during decommission.yml and rebalance.yml, if
          all nodes run the default build.
        - The guides describe the default build, and ``docs/other_builds.md`` has
          all that differs on Silo, upstream and older patch sets. ``docs/buckets.md``
          explains public buckets, versioning, lifecycle rules and tiers, and ``docs/reference/untested.md``
          lists what is not tested.
        - The sample ``inventories/backup`` installs a backup site of one host, where
          no credential of the cluster can remove a version. ``retrieve.yml`` brings
          back an object, a bucket or all buckets. The report lists the buckets without
          a second copy.
        - Your own Prometheus can monitor the cluster, with the group ``minio_exporters``
          and ``minio_prometheus_export_dir``.
        - adopt.yml names each flag of the old servers that it leaves out, such as
          ``--sftp``.
        - adopt.yml takes over a cluster with several pools in place.
        - awx.yml creates the templates Add a pool, Remove a pool, Deploy, Restore
          and Resync. The execution environment pins Ansible and its collections.
        - benchmark.yml measures drives, network and S3, and names the bottleneck.
        - compare.yml compares all that the manifest replicates. ``failover.yml --check``
          is a readiness report, and fails if the standby is not ready.
        - config - a new notification target gets a ``queue_dir``, unless you set
          one or an empty one.
        - drift.yml lists users, groups, keys, attached policies and public buckets
          that the manifest does not grant. ``minio_configure_unlisted`` can count
          them as drift. The module ``apply`` has the option ``unlisted``.
        - minio_grafana - ``grafana_version`` holds the package against the host's
          updates. Removing the variable lifts the hold. On Red Hat's family, the
          role installs dnf's versionlock plugin for it.
        - minio_host - ``minio_firewall_zones`` chooses the zones of firewalld in
          which the cluster's ports open.
        - minio_host - the hosts connect to each other's ports before a drive is formatted.
          A closed port is named with both hosts, whatever firewall closes it.
        - minio_lb - ``minio_lb_acme_names`` gets a public certificate that renews
          itself, beside the private CA.
        - minio_lb - ``minio_lb_directives`` adds your own nginx directives.
        - minio_preflight - rejects an OS family without settings in the roles, and
          a ``/usr/bin/python3`` older than 3.9.
        - minio_prometheus - ``minio_prometheus_heartbeat`` lets an outside service
          notice when the monitoring stops.
        - minio_prometheus - new alerts ``MinioDriveErrors``, ``MinioNodeRestarting``
          and ``MinioBucketNearQuota``.
        - minio_prometheus - several monitors send each message once, and the sample
          has two. They use port 9148, TCP and UDP. If you use your own firewall,
          open it between the monitors and close it to others.
        - minio_release_corrections - a pinned collection version keeps its Go version
          and libraries. A change of them gives the default build a new name.
        - minio_server - ``minio_server_set_aside_days`` sets how long set-aside data
          stays.
        - replication_resync - the action ``initial_sync`` finishes the initial sync
          of a replicated site.
        - restart.yml - hands the VIP over before ``minio_server_maintenance_tasks``
          run.
        - rewind.yml takes ``minio_rewind_key``, and times as ``mc ls`` prints them.
        - server - GETs need less CPU time.
        - server - a download delays a write of its key by five seconds at most. A
          download of several parts can then break off.
        - server - repairs fetch no deletion records, and apply many missed deletes
          of versions in one write.
        - site.yml, restart.yml - restart each service that runs a binary or library
          which an OS update has replaced. ``drift.yml`` reports these services.
        - tests - ``make test-release`` runs the suites that a release must pass,
          and ``make test-status`` lists those that have not passed on today's inputs.
          The record is ``tests/results.json`` instead of ``build/suites.tsv``. Long
          searches for faults run only in ``make test-nightly``.
        - tests - the scenario ``tls`` is part of ``operations``. ``make molecule``
          accepts both names.
        - verify.yml warns of an AMQP target without ``delivery_mode=2`` or ``publisher_confirms``.
      release_summary: '**Update soon: the server of 1.3.0 and earlier can report
        damaged data as repaired.** A drive can lack parts after a repair or a deep
        heal, so that the next failure loses the object. A new drive can stay unhealed.
        After a network partition, a node can keep revoked access. A ``read-write``
        account can remove all versions with a forced delete. Hosts that start from
        old snapshots can destroy locked versions, a restart can lose queued notifications,
        and listings can omit objects. This release patches those faults, but it cannot
        bring back lost versions. After ``site.yml``, run a deep ``heal.yml``, and
        compare important buckets with a backup or a second site. ``docs/update.md``
        has the steps, and ``docs/patches.md`` lists each fault.'
      security_fixes:
        - server - a forced delete in a versioned bucket needs ``s3:DeleteObjectVersion``.
          A ``read-write`` account could remove all versions (DATA-84).
        - server - a policy with ``NotAction`` is enforced on every node, and no longer
          stops backups. A repeated key gets 400 (ORACLE1-2026-006).
        - server - an unreadable account or policy stops no other, and denies the
          affected requests. ``verify.yml`` names it (ORACLE1-2026-007).
        - server - built with go-jose 4.1.9 and sftp 1.13.13.
        - server - revoking STS tokens reaches all nodes (ORACLE1-2026-008). A batch
          job needs permissions on its bucket (ORACLE1-2026-009).
        - server - with site replication, a user or key that is disabled while a site
          is down is disabled there when it returns (ORACLE1-2026-010).
    fragments:
      - backup-fips.yml
      - errors-are-no-success.yml
      - frozen_sets.yml
      - grafana-version.yml
      - growth.yml
      - manual.yml
      - new-drives-filter.yml
      - nginx_page_sizes.yml
      - operator-truth.yml
      - platforms.yml
      - recovery.yml
      - sudo-mc.yml
      - summary.yml
      - takeover.yml
      - test-results.yml
    release_date: '2027-01-04'
  1.5.0:
    changes:
      bugfixes:
        - A backup site receives new tags and locks of objects that are compressed
          and encrypted.
        - A failed order shows the CA's reason, in the run and in the journal. Debian
          12's certbot printed only an ``AttributeError``.
        - A failed validation shows the command's standard output, too. If nginx,
          keepalived or the watchdog fails after a restart, the run shows its log.
        - A healthy renewal of the public certificate no longer raises ``MinioCertificateExpiry``.
          For that certificate, the alert waits for the last quarter of the lifetime,
          and ``MinioCertificateExpiryCritical`` for the last sixth, so that lifetimes
          of 64 or 45 days work, too.
        - A host that was removed from the inventory is cleaned up through its SSH
          address, which can be in another network.
        - Hosts with DNS names and no IP addresses in the inventory can have a VIP.
          Their node exporters accept the monitors, and their Alertmanagers are joined.
        - The controller no longer uses an SSH alias in ``ansible_host`` as an HTTPS
          address.
        - The firewall, the node exporters and the admin API accept the cluster's
          hosts from each address that they use to reach each other and the VIP.
        - The manifest rejects two buckets with one replication target, because a
          restore would mix their objects.
        - The port test no longer blames a firewall for a node exporter that does
          not know a new monitor yet.
        - The server sends delete markers that are older than the replication rule
          (DATA-111).
        - The server's batch job that pulls serves no deleted key, keeps a bucket's
          null version (DATA-110), compresses, and does not show the source's secret
          key in its description.
        - ansible.cfg - a playbook no longer waits for good if a host freezes while
          its SSH connection is open.
        - compare.yml - fails for a missing delete marker, and for keys in ``versioning_excluded_prefixes``.
          The report names these prefixes, too.
        - docs - ``rewind.yml``, ``retrieve.yml``, ``compare.yml`` and ``failover.yml``
          do work while a host is down.
        - docs - ``security.md`` names port 9148, which Alertmanager uses without
          encryption.
        - docs - the steps for a full cluster freed no space in buckets with versioning.
        - expand.yml - a stopped or failed decommission no longer blocks a new pool.
          ``-e minio_topology_stop=true`` stops a running move first.
        - expand.yml, remove_pool.yml - an interrupted run continues, also if a node
          has restarted meanwhile.
        - expand.yml, remove_pool.yml - new nodes got no watchdog, and the other hosts'
          watchdogs kept the old list of nodes.
        - minio_lb - nginx starts while the DNS record of a node is missing, and ``site.yml``
          continues without a host whose record is gone.
        - minio_lb - with several networks, every load balancer held the VIP, or clients
          did not hear of a failover. VRRP now runs on the interface of ``minio_address``,
          and the VIP sits on the interface of its subnet. ``minio_lb_interface``
          applies to a VIP outside all subnets. Run ``site.yml`` if your hosts have
          several networks.
        - minio_preflight - checks ``minio_admin_networks`` against the controller's
          source address towards the endpoint. The load balancer's 403 names that
          variable and the client's address.
        - minio_preflight - recognizes the drives of a removed pool, and prints the
          command that wipes them. It shows each drive's free space.
        - minio_preflight - rejects a ``--limit`` that adds a load balancer or changes
          the VIP on only some hosts. Several hosts then held the VIP.
        - policy - the guard of a policy with ``s3:*`` no longer stops the replication
          that another policy allows on other buckets. The next run rewrites such
          policies once.
        - rebalance.yml - fails while a pool is decommissioned or stopped, because
          the rebalance could leave no pool for new objects.
        - release - the error of a failed build recommends ``minio_release_source=download``
          only if the release has a download.
        - release - with ``GOTOOLCHAIN=local``, in the environment or from ``go env
          -w``, the build downloads no Go. It uses the installed Go of the pinned
          minor version, and warns that the bytes differ from the released ones.
        - remove_pool.yml - fails instead of changing the default parity together
          with the first pool. Set ``minio_server_parity`` as the error says.
        - remove_pool.yml - uninstalls the services of the pool's hosts and updates
          the firewalls, so that no ``site.yml`` is needed afterwards.
        - replace_drive.yml - keeps a working drive if a node does not say whether
          objects need it. With a locked root user, that check always passed.
        - replace_drive.yml, replace_node.yml, verify.yml - a version that the remaining
          drives cannot rebuild fails the run, and is named with the command that
          brings it back. The run used to report that nothing had failed.
        - replace_node.yml, remove_pool.yml - the scheduled backups ended without
          an alert when their host was replaced or removed.
        - retrieve.yml - brings back objects from an encrypted backup to a cluster
          without a key, uploads with gaps in their part numbers, objects that a tier
          has lost, and objects with a legal hold to a bucket without object lock.
        - retrieve.yml - continues past a damaged version, names it at the end, and
          counts only the versions that it has verified.
        - retrieve.yml - serves no deleted key, also not after an interruption, and
          asks before it revives a key that the cluster has deleted.
        - rewind.yml - warns if nothing is restored because the keys did not exist
          at that time.
        - rotate_credentials.yml - also rotates the secret key of the backup account.
        - server - a batch job that pulls objects obeys default retention, default
          encryption and quotas, and sends events. POST uploads and copies onto their
          own key obey quotas (DATA-102).
        - server - a bucket has its object lock from the moment it is visible, also
          after a crash (DATA-99).
        - server - a decommission continues as soon as its node has restarted, and
          can always be stopped. A failed decommission no longer starts again by itself.
        - server - a decommission fails if it leaves objects that cannot be read.
          A full drive keeps the shards that a replaced drive could still complete.
        - server - a decommission starts again after an interruption if hosts are
          in both pools.
        - server - a drive without a free block takes buckets, settings and the state
          of the pools. So a full cluster starts with a new pool, and a full pool
          can be decommissioned or rebalanced.
        - server - a metadata change beside an upload no longer gives the new data
          the old ETag or size (DATA-95).
        - server - a node that started while its peers took no HTTP request, as after
          the replacement of expired certificates, could take the accounts and settings
          of an older build for lost. It then denied their requests for minutes.
        - server - all ranges of compressed, encrypted objects can be read (DATA-98).
        - server - copies, conditional writes and parts no longer go to a full pool,
          where they failed or got no parity (DATA-94). They go to a pool with room,
          or get 507.
        - server - during a decommission or rebalance, a client such as minio-js could
          continue the move's upload, and replace the bytes of a version, also of
          a locked one (DATA-92). Replication and batch jobs can no longer replace
          a locked version either (DATA-93).
        - server - in 1.4.0, an overwrite broke off a download of several parts, and
          wget and rclone resumed it with the new object, without an error (DATA-96).
          A write waits for the end of a download again, as in 1.3.0. ``If-Range``
          is honoured, and a read error aborts a compressed response (DATA-97).
        - site.yml orders a missing, expired or overdue public certificate in every
          run. It used to order only when a file of the load balancer changed.
        - verify.yml - fails if a node does not say whether versions or settings are
          lost.
        - verify.yml - no longer waits two minutes for repairs while a drive is dead.
        - verify.yml no longer fails the check ``write quorum`` if ``--limit`` selects
          only load balancers.
      minor_changes:
        - The alerts ``MinioVipMissing`` and ``MinioVipDuplicate`` fire if no load
          balancer holds the virtual IP, or several do.
        - The sample of the backup site has monitoring, and the bucket ``oracle1-sources``.
          With that bucket, a second cluster cannot add a rule for the same backup.
        - '``minio_drill`` gives a test cluster no replication, so that a restore
          drill cannot write into the backup. The module ``restore`` has the option
          ``replication`` for that.'
        - bucket - warns about a Deny in a bucket policy, which binds only anonymous
          requests, and prints the IAM policy that binds users.
        - compare.yml - compares tags and locks, and reads a sample of each replica.
          ``minio_recovery_read`` reads everything, and with ``minio_recovery_keep=primary``
          it repairs damaged copies. ``resync.yml`` fails if its sample is unreadable.
        - decommission.yml - ``-e minio_topology_recommission=true`` puts a pool whose
          decommission was stopped back into service. The module ``pool`` has the
          action ``recommission``. The plan names the pool's hosts and drives.
        - destroy.yml keeps the public certificates and the ACME account in ``/var/lib/minio-lb-acme``,
          so that a reinstallation does not use up the CA's weekly limit.
        - docs - ``emergencies.md`` has the commands for dead or slow hardware, a
          full or lost cluster, a deleted file and a lost vault.
        - docs - ``getting_started.md`` shows an existing project with an INI inventory,
          ``requirements.yml`` and ``import_playbook``.
        - docs - the manual claims only tests with a recorded result. Virtual machines,
          the installation on ARM, Ubuntu 22.04 and 26.04, RHEL 10, and direct updates
          from older releases are listed in ``docs/reference/untested.md``.
        - docs - the manual is shorter. The tables of faults, limits, untested parts
          and older updates are in ``docs/reference``. Backups, builds, the firewall
          and known issues have one page each, and the pages that earlier messages
          name still lead there.
        - docs - the recovery from a lost site is described step by step.
        - docs - usage and quotas can lag by 16 cycles of the scanner.
        - expand.yml, decommission.yml, rebalance.yml, remove_pool.yml, replace_drive.yml,
          replace_node.yml - the last lines give the capacity, the free space and
          the next step.
        - minio_backup - once ``backup.yml`` has run, ``site.yml`` applies the inventory's
          backup settings. An empty ``minio_backup_schedule`` turns backups off. While
          the first node is down, the default backup host is the next one.
        - minio_preflight - checks the controller's Python libraries, and its way
          to the API. It also rejects a VIP without load balancers, addresses on which
          VRRP cannot work, names that a host cannot resolve, and ACME on Red Hat's
          family without EPEL.
        - minio_preflight - for drives or hosts that were added without a pool, prints
          the lines to paste, with the parity if it could change later.
        - minio_prometheus - the alert ``MinioBackupMissing`` fires when backups have
          ended with their host.
        - minio_prometheus - the alert ``MinioSlowerThanPeers`` names a drive or host
          that is much slower than its peers. It needs the new scrape job ``minio-drive-latency``,
          so export the files again if you use your own Prometheus.
        - retrieve.yml - the cluster pulls a prefix or bucket with a batch job, and
          the controller only plans and compares. ``minio_recovery_read`` also replaces
          the unreadable versions of a prefix.
        - stop.yml - with ``--limit``, the host gives up the VIP until ``start.yml``,
          if another load balancer can take it.
        - verify - the options ``monitors`` and ``warn_only`` are new.
        - verify.yml - a check that passes with a warning has the status ``WARN``
          in the table.
        - verify.yml - the check ``services`` fails if the watchdog, the firewall,
          the backup timer or another service is missing, stopped or disabled.
        - verify.yml, and so site.yml, fails if a Prometheus target of the cluster
          is down, if a load balancer has no valid certificate for a name of ``minio_lb_acme_names``,
          or if the VIP is not on the interface of its subnet. It now also connects
          to hosts that are only in ``minio_monitoring``. Maintenance playbooks that
          do not set up the monitoring or the public certificate only warn of those
          two.
        - verify.yml, benchmark.yml - warn of such a drive or host. The new check
          ``speed`` never fails.
      release_summary: '**Update before a decommission or rebalance, and check your
        data afterwards.** During such a move, the server of 1.4.0 can let a client''s
        upload replace a version, even a locked one. If an object was overwritten
        during a download, wget and rclone may have saved a mix of both versions,
        without an error. A bucket can lack its object lock, and an account that may
        create buckets could remove it. Objects that a batch job pulled are not encrypted.
        A drive''s replacement reported success although versions were lost. A backup
        site can lack delete markers, tags and locks, so that a restore serves deleted
        objects. This release fixes those faults, but it does not undo them. After
        ``site.yml``, run a deep ``heal.yml`` and ``drift.yml``. If you replicate,
        also run ``resync.yml`` and ``compare.yml``. ``docs/update.md`` has the commands.'
      security_fixes:
        - Red Hat's family gets Prometheus 3.13.5, a long-term support release, instead
          of 3.5.0, which is no longer supported and lacks the fixes for CVE-2026-40179,
          CVE-2026-42151 and CVE-2026-42154. The monitoring services restart once.
          An air-gapped controller needs the new archive in its cache.
        - server - ``NotAction`` withholds the deletion of versions, also with a replication
          header (DATA-101).
        - server - an account with only ``s3:CreateBucket`` could remove the object
          lock and all other settings of an existing bucket, with the header ``x-minio-force-create``
          (DATA-100). Run ``drift.yml`` to check your buckets.
    fragments:
      - addresses.yml
      - backup-comes-back.yml
      - host-changes.yml
      - local-go.yml
      - manual.yml
      - prometheus-3-13.yml
      - slow-parts.yml
      - summary.yml
      - tests.yml
      - verify-services.yml
      - vip-alerts.yml
      - way-out.yml
      - write-rules.yml
    release_date: '2027-01-04'
  2.0.0:
    changes:
      breaking_changes:
        - "**Step 1: Update the controller.** It needs Python 3.15 and ansible-core\
          \ 2.22. The hosts still need only Python 3.9. In your checkout, run::\n\n\
          \    git pull --no-rebase --no-edit --autostash origin main\n    python3.15\
          \ -m venv --clear .venv\n    echo 'export ANSIBLE_VAULT_PASSWORD_FILE=~/.minio-vault'\
          \ >> .venv/bin/activate\n    . .venv/bin/activate && pip install ansible\
          \ -r requirements.txt\n\n- ``--clear`` deletes ``.venv``. If your vault's\
          \ password is not in ``~/.minio-vault``, change that line.\n- The build\
          \ of MinIO downloads Go 1.27.5. With ``GOTOOLCHAIN=local``, install Go 1.27\
          \ first.\n- **AWX:** ``awx.awx`` no longer comes with this collection. Run\
          \ ``ansible-galaxy collection install awx.awx``, then\n  `build a new image\
          \ and run awx.yml <docs/update.md#after-the-update>`__, which also updates\
          \ the surveys.\n"
        - "**Step 2: Correct the inventory.** Run ``playbooks/preflight.yml``, which\
          \ changes nothing, until it passes.\n\n- **A cluster without encryption\
          \ at rest** must set ``minio_server_encryption``, because each of its drives\
          \ holds all secret keys.\n  ``none`` changes nothing. ``buckets``, the default\
          \ for new clusters, encrypts accounts and settings, but no object. It restarts\
          \ all nodes\n  together once, cannot be undone, and calls for a `rotation\
          \ of the secrets <docs/encryption.md#switch-it-on-in-an-existing-cluster>`__.\n\
          \  With ``buckets``, put the key into the vault before you ever change the\
          \ master secret.\n- **An unknown variable** stops every playbook, which\
          \ names the nearest known one. Up to 1.5.0, ``rewind.yml -e minio_rewind_kye=report.pdf``\n\
          \  rewound the whole bucket. A misspelt variable had no effect, so check\
          \ what it does once it is right. \"Removed Features\" lists\n  the names\
          \ of version 0.1.0, and ``minio_topology_set_aside``.\n- **Rename a variable\
          \ of your own** if it begins with `one of our prefixes <docs/reference/checks.md#names-of-variables>`__,\
          \ such as\n  ``minio_server_``, or nearly matches one of ours. Also rename\
          \ it if it begins with ``minio_`` and comes from ``-e``, an AWX survey or\n\
          \  ``minio_awx_secrets``.\n- ``minio_release_corrections`` rejects ``1.1.0``\
          \ to ``1.4.0``, paths into those sets, and the names of single patches.\
          \ Write ``all`` or\n  ``1.5.0``. Your own patch files still apply, but their\
          \ header ``needs`` selects nothing, so list ``all`` beside them.\n- **A\
          \ master secret** that begins or ends with an invisible character gets a\
          \ warning. Leave it as it is. Preflight refuses it for a new cluster,\n\
          \  so set ``minio_preflight_keep_master_secret: true`` to rebuild yours\
          \ on blank hosts.\n"
        - "**Step 3: Correct the manifest.** Run ``playbooks/configure.yml --check\
          \ --diff`` until it shows only changes that you want. The same rules hold\n\
          for the modules, so run your own playbooks with ``--check --diff``, too.\n\
          \n- **Input that was misread is rejected**, and the error names the place.\
          \ Check what it has deleted or granted so far: ``prefix: #recycle/``\n \
          \ expired the whole bucket, an empty CORS file allowed all origins, and\
          \ a missing comma in JSON cancelled a Deny.\n  `The rules for input <docs/reference/input.md>`__\
          \ have all cases.\n\n  - A null, an empty filter, an empty ``user`` or ``secret_key``,\
          \ or an empty string for a list: leave the option out, use ``default(omit)``,\
          \ or\n    write ``[]`` or ``{}``. Write ``{}`` into an empty manifest file.\n\
          \  - The settings ``cors_allow_origin``, ``enable``, ``root_access`` and\
          \ ``stale_uploads_expiry`` take null in place of an empty string.\n    ``secrets``\
          \ takes an empty string in place of null.\n  - A count with a point or a\
          \ leading zero, or a size such as ``1.000GiB``: write digits only, and add\
          \ ``| int`` to a Jinja division.\n    An unquoted ``0042`` in a tag, prefix\
          \ or setting now stays ``0042``; it was 34.\n  - Several prefixes in one\
          \ string, or a name that is empty or ends with a comma: write a list.\n\
          \  - JSON that is not strict, an empty ``Condition`` or ``Resource``, or\
          \ two ARNs in one string: correct the named line.\n\n- **A list that is\
          \ given is the whole list:** ``policies``, ``members``, ``tags``, ``lifecycle``,\
          \ ``notification``, ``replication`` and ``sites``.\n  Every ``*_authoritative``\
          \ option, and ``authoritative`` of ``policy_attachment``, defaults to ``true``.\
          \ For each ``Would remove from``, add the\n  entry to the list, or `share\
          \ the list <docs/configuration.md#remove-an-entry-from-a-list>`__ with ``*_authoritative:\
          \ false``. Set that also\n  in each task that adds or removes a single entry.\n\
          - **An account's** ``policies``, ``buckets`` and entry in ``policy_attachments``\
          \ make one list. So an account with only ``buckets`` loses its\n  other\
          \ policies, and one with only ``policies`` loses the grants of an earlier\
          \ ``buckets``.\n- **A secret that differs is replaced.** ``update_secret``\
          \ defaults to ``when_different`` for users, service accounts, ``config``,\
          \ ``ldap``,\n  ``openid``, tiers and replication targets. For each ``Would\
          \ rotate`` that you do not want, correct the vault, or set\n  ``update_secret:\
          \ on_create``. Delete ``update_secret: always``. Each tier's secret is sent\
          \ once, so its remote storage must be reachable.\n- **A user with a new\
          \ secret key** loses its temporary credentials, and the access keys that\
          \ the manifest does not list. List those that must\n  stay under ``service_accounts``,\
          \ or in the user's ``keep_access_keys``.\n- **A derived secret key** that\
          \ was replaced, or whose account was removed, is not set again. The error\
          \ has the line for\n  ``minio_secret_generations``. A name in that variable\
          \ that is no credential stops the run. For a removed account, list it with\n\
          \  ``state: absent`` for one run, and then delete both. If only your own\
          \ playbook uses the name, move its lookup into the inventory.\n- **A prune**\
          \ fails if it must keep an object, such as a policy that an account has.\
          \ Add the object to the manifest, or remove what needs it.\n  A pruned user\
          \ is removed with its access keys.\n- ``proxy`` **of a replication target**\
          \ becomes ``false``, because the cluster served objects from the replica\
          \ that it had deleted.\n  Set ``proxy: true`` if two sites shall read through\
          \ each other.\n- **Existing audit and AMQP targets** keep settings that\
          \ lose entries at a restart. Add ``queue_dir: /var/lib/minio-queue/NAME``\
          \ to the\n  ``settings`` of an audit target, and ``delivery_mode: 2`` and\
          \ ``publisher_confirms: true`` to those of an AMQP target. In a cluster\
          \ that\n  was taken over on its hosts, give that folder to each target whose\
          \ ``queue_dir`` ``verify.yml`` reports.\n"
        - "**Step 4: Prepare policies, quotas and applications for the new server.**\n\
          \n- **A Deny in a bucket policy binds every account,** also root (ORACLE1-2026-030).\
          \ If a statement would bind users, ``site.yml`` stops before\n  it replaces\
          \ a server. `Decide whom it binds <docs/update.md#a-deny-in-a-bucket-policy>`__.\n\
          - **A proxy that connects to the nodes directly** must be in ``minio_lb_trusted_proxies``.\
          \ Otherwise it counts as the client in policies and logs\n  (SN-2026-018).\
          \ ``aws:SecureTransport`` follows its ``X-Forwarded-Proto``.\n- **A quota**\
          \ refuses the first write that does not fit, also a part or a replica. Compare\
          \ ``mc du --versions`` with ``mc quota info``.\n  Raise each quota that\
          \ is exceeded, or that a regular upload exceeds until its cleanup.\n- **New\
          \ policies** are `rejected <docs/reference/s3_responses.md#bucket-policies>`__\
          \ if the server would evaluate them otherwise than AWS,\n  also in a rebuild\
          \ or for an STS session. Stored ones work as before. Instead of a ``Principal``\
          \ other than ``*``, name users in a condition on\n  ``aws:username``. Remove\
          \ ``ForAnyValue:`` from ``StringNot...``, which keeps its meaning. Rewrite\
          \ ``ForAllValues:StringNot...``, and\n  ``NumericNotEquals`` or ``DateNotEquals``\
          \ in a Deny.\n- **Policies with** ``Null`` on ``aws:Referer``, ``aws:UserAgent``,\
          \ ``aws:username``, ``aws:userid`` or ``s3:versionid`` now match a missing\
          \ value.\n  A Deny of ``s3:ListBucketVersions`` or ``s3:...VersionTagging``\
          \ now holds. Check both kinds.\n- **A forced delete or a batch job** gets\
          \ 403 if a Deny could match a key below its prefix. Use ``mc rm -r``, or\
          \ a narrower prefix.\n  A forced delete also deletes the data in a tier,\
          \ so it takes longer, and needs that tier.\n- **A batch job** takes only\
          \ the objects that meet all conditions of its filter. Let running jobs end\
          \ first. For either of two tags, start two\n  jobs. Remove unknown fields,\
          \ negative ages and empty filters, such as ``tags: []``, which expired every\
          \ object.\n- **An upload of** ``/a`` gets 400 if it would replace an object\
          \ that was written as ``a`` (DATA-121). Remove the leading slash if anything\
          \ else\n  writes those keys, also ``mc mirror`` or the console.\n- **Scripts\
          \ that page through versions and delete** must send ``NextKeyMarker`` and\
          \ ``NextVersionIdMarker``, as the SDKs' paginators do.\n  Markers that are\
          \ made from the last entry can get 400.\n- **Scripts with** ``mc rm --versions\
          \ --non-current`` can bring deleted objects back. Use `the batch job <docs/emergencies.md#the-cluster-is-full>`__.\n\
          - **Rules that the server ignored** are rejected: EventBridge, ``ReplicaKmsKeyID``,\
          \ a second transition in a lifecycle rule, and\n  ``NewerNoncurrentVersions``\
          \ in a transition. Remove them from your requests.\n- **All conditions of\
          \ a POST policy** are enforced, also a ``content-length-range`` of 0. Remove\
          \ those that your form does not meet.\n"
        - "**Step 5: Update the cluster.** Run ``site.yml --check --diff``, and then\
          \ ``site.yml``. That builds the server, and restarts one node at a time.\n\
          If you chose ``buckets`` in step 2, all nodes restart together instead.\
          \ Rotate the secrets afterwards.\n\n- **Every node gets the package** ``python3-cryptography``.\
          \ Air-gapped nodes need it in the bundle or your mirror. If\n  ``ansible_python_interpreter``\
          \ is not the distribution's Python, install ``cryptography`` for that Python.\n\
          - **A drive that has only a** ``path`` gets `two options <docs/hosts.md#drives-at-boot>`__\
          \ in ``/etc/fstab``, or a line if nothing would mount it\n  at boot. If\
          \ another tool manages that file, add them there.\n- **Your own Prometheus**\
          \ needs a new token, because the accounts ``prometheus`` and ``oracle1-backup``\
          \ become ``oracle1-prometheus-CLUSTER`` and\n  ``oracle1-backup-CLUSTER``.\
          \ Add ``-e minio_prometheus_export_dir=~/prometheus`` to the run, and copy\
          \ the files there at once.\n"
        - "**Step 6: Update the backup site, and your commands for a restore.**\n\n\
          - **Run** ``site.yml -i inventories/backup``. If the cluster's lifecycle\
          \ rule has ``noncurrent_expire_newer_versions: 3``, as the sample does,\n\
          \  add that to the site's rule first. Then run ``resync.yml``, and ``compare.yml\
          \ -e minio_recovery_read=/``. That now fails for a wrong\n  encryption key,\
          \ for SSE-C objects on an older build, and for a GOVERNANCE lock where the\
          \ cluster has COMPLIANCE.\n- ``retrieve.yml`` **brings back only the current\
          \ version of each key,** and needs the default build. For a lost cluster\
          \ or an old version, add\n  ``-e minio_retrieve_history=true``. For an earlier\
          \ state, replace it and the ``rewind.yml`` after it by one run with\n  ``-e\
          \ minio_retrieve_time=TIME``. Locked versions need a bucket that was created\
          \ with ``object_lock: true``.\n- ``minio_recovery_keep`` **has other names**\
          \ in three places:\n\n  - In ``retrieve.yml``, write ``minio_retrieve_newer=skip``\
          \ for ``primary``, and ``minio_retrieve_newer=restore`` for ``standby``.\n\
          \  - ``compare.yml`` only reads. To repair, run ``resync.yml -e minio_resync_damaged=PATH``.\
          \ After an undo, run\n    ``resync.yml -e minio_resync_undone=PATH``, which\
          \ `lists the keys first <docs/backup.md#pass-on-an-undo>`__.\n  - To take\
          \ over a backup site, also with ``rebuild.yml`` at a new address, give ``-e\
          \ minio_takeover_confirm=CLUSTER_NAME``. That also accepts\n    the objects\
          \ that the lost cluster has left in its tiers. A bucket of another name\
          \ cannot take over a backup.\n\n- **A new replication rule** needs `that\
          \ confirmation <docs/replication.md#a-replica-has-one-source>`__ once if its target\
          \ has no record and holds\n  other objects, or if the controller cannot\
          \ read the target.\n- **A test cluster with** ``minio_drill`` lacks the\
          \ mark of a drill, and is refused. On each test host, run\n  ``sudo touch\
          \ /etc/oracle1-minio-drill``. Remove ``minio_lb_address``, run ``destroy.yml\
          \ -e minio_server_destroy_data=true``, wipe the\n  drives, and `install\
          \ it again <docs/restore.md#practise-on-a-test-cluster>`__. A drill gets\
          \ only the notification, audit and log targets that\n  are named ``drill``,\
          \ uses the folder ``oracle1-drill`` in each tier, and sends no heartbeat.\n"
        - "**Step 7: Correct your scripts and playbooks.**\n\n- ``status.yml`` prints\
          \ a table instead of YAML. For data, call the module ``cluster_info``.\n\
          - **An unknown tag** in ``--tags`` or ``--skip-tags`` stops our playbooks.\
          \ ``site.yml --tags nginx`` deployed nothing, and succeeded.\n  Use `the\
          \ playbook's tags <docs/reference/checks.md#tags>`__.\n- **Text in** ``-e``\
          \ **that is no** ``NAME=VALUE`` **pair** stops the run. Quote a value with\
          \ a space:\n  ``-e \"minio_rewind_prefix='annual reports/'\"``.\n- ``rewind.yml``\
          \ refuses an empty ``minio_rewind_key`` or ``minio_rewind_prefix``. For\
          \ the whole bucket, leave the variable out.\n  In an AWX survey, an empty\
          \ answer still means all keys.\n- **A role for hosts,** such as ``minio_server``,\
          \ now `runs preflight <docs/reference/checks.md#a-role-on-its-own>`__ and\
          \ locks the cluster.\n  Replace ``serial`` with ``--limit``.\n- **In your\
          \ tasks,** delete the option ``region``, and use only the modules and lookups\
          \ of `the reference <docs/reference/README.md>`__.\n  The modules no longer\
          \ fail while a linked site is offline.\n- ``decommission.yml``, ``rebalance.yml``\
          \ and the module ``pool`` start a move only if every node is online, and\
          \ runs the default build or that of\n  1.5.0. ``minio_topology_stop`` stops\
          \ a move on every build. ``minio_topology_writes_stopped`` only gives up\
          \ the open uploads of a\n  decommissioned pool.\n- ``move_live.yml`` `uses\
          \ TLS <docs/migrate.md#replicate-to-the-new-hosts>`__, so the old cluster\
          \ needs an ``https`` URL, and must trust the\n  new CA. To replicate as\
          \ before, also in a migration that is under way, add ``-e minio_move_plain_text=true``.\n"
      bugfixes:
        - A CA bundle or certificate that lacks the line break between two blocks
          is rejected with that cause.
        - A backup site kept a GOVERNANCE lock that was changed to COMPLIANCE with
          an earlier date (DATA-172). Update that site, and run ``resync.yml``.
        - A batch job that pulls copied the objects that did not match ``tags`` or
          ``metadata``. A key rotation swapped ``createdAfter`` and ``createdBefore``,
          and ignored ``kmskey``. An expiry compared ``size`` after compression and
          encryption. Check the results of earlier jobs with these filters (DATA-122).
        - A delete that full drives refuse leaves its version readable (DATA-157).
        - A delete, an overwrite or an expiry frees a bucket's quota at once.
        - A drill with a forgotten address could remove the real cluster's replication,
          or stop and uninstall it. Its ``failover.yml`` and ``rebuild.yml`` could
          write into the real backup.
        - A forced delete of a bucket or prefix, ``force`` of the module ``bucket``,
          and ``prune_force`` delete the data in remote tiers, too (DATA-171). In
          a cluster with a tier they take longer, and fail while that tier does. Data
          that earlier deletes left in a tier stays there.
        - A listing of versions began a key again if the last version of a page was
          deleted. A script that keeps the newest versions then deleted all of them.
          A listing with ``max-keys=1`` ended early if its prefix was a key (DATA-120).
        - A refused copy onto the same key, tag, retention or legal hold leaves the
          object as it was (DATA-156). Full drives take tags and locks from their
          reserve.
        - A restore could serve a deleted key, if lifecycle rules removed its delete
          marker meanwhile, or if a client deleted it during the run (DATA-173, DATA-174).
          After a restore with 1.5.0 or earlier, check that deleted keys are still
          deleted.
        - A restore sent an event for every version, also of deleted keys. It now
          announces what a key serves, once.
        - A server that dies behind a TCP relay is reported as unreachable, not as
          a failed certificate verification.
        - A slow download no longer delays the repair or heal of its object's missing
          shard (patch ``heal-beside-readers``).
        - A write that a full drive cannot take gets 507, or goes to another pool.
          Small objects on XFS, and any write in the first seconds after the drive
          had filled, were acknowledged without parity (DATA-155).
        - An ``expiration`` at ``12.30`` is rejected. It was read as 12:00.
        - An error no longer repeats the whole of a huge name, rule id or key of the
          manifest.
        - An upload that began before its bucket was created gets 503, which SDKs
          retry. It was stored without the bucket's versioning, default retention
          and encryption. DeleteBucket removes the bucket's unfinished uploads (DATA-170).
        - Between ``rebuild.yml`` and ``failback.yml``, ``site.yml`` and ``configure.yml``
          added the lifecycle rules that expire objects before the last comparison.
          They now apply the rest of the manifest, and then fail with the next command.
          ``restore.yml`` refuses a backup with such rules until then.
        - Check mode rejects every invalid bucket name, and a real run rejects it
          before it creates other buckets.
        - CreateBucket answers while clients keep asking for the missing bucket. Readers
          that overlap no longer keep out a write of their key, an account or a settings
          file (patch ``writers-get-a-turn``).
        - Git ignores ``.reports`` in the inventory and the default folder ``drift``,
          also in a project of your own.
        - The alert ``MinioDriveErrors`` ends when the drive is replaced. It used
          to fire for the new drive.
        - The commands for a lost cluster work in their printed order.
        - The job of a restore whose node had died ran again hours later. A job now
          ends with its run.
        - The manual frees a full cluster with a batch expiry, which now starts on
          full drives, and on a host with one CPU. Its former command, ``mc rm --versions
          --non-current``, brought deleted objects back if it was interrupted or met
          a lock.
        - The policies of a disabled user or group can be changed. The account stays
          disabled meanwhile. This needs ``admin:ImportIAM``.
        - The policy that ``buckets`` generated is removed with its user or group,
          and when the account no longer has it.
        - 'The sample backup site keeps the three newest old versions of each key,
          as the sample cluster does. Add ``noncurrent_expire_newer_versions: 3``
          to your copy of its rule, and run ``resync.yml``. ``compare.yml`` names
          versions that the cluster keeps and that have expired on a replica.'
        - The temporary credentials of a removed user no longer work for a new user
          of that name.
        - Validating ``append-only`` grants takes linear time, and pruning sends no
          query for each policy.
        - With Python 3.13 and later, on the controller or a host, a CA of your own
          without a key usage or key identifiers is accepted, as MinIO accepts it.
        - With a mistyped or missing ``-i``, ``verify.yml``, ``configure.yml``, ``backup.yml``
          and other playbooks did nothing, and succeeded. They now fail.
        - With a new notification target, ``--check --diff`` shows the bucket's notification
          rule.
        - '``batch_job`` deleted more than it named if an age was negative or empty,
          or if a prefix or size had a comma. It now rejects these, also in check
          mode. It accepts a plain date, and days in the ages of ``keyrotate``.'
        - '``credentials.yml`` gave a user with a colon in its name the wrong access
          key.'
        - '``report.yml`` and ``diagnose.yml`` keep the mode of an existing folder.
          With ``minio_report_path`` or ``minio_diagnose_path``, they set the folder
          that you chose to 0750.'
        - '``restore.yml`` restores a backup with a notification target in one run,
          with a rolling restart. Its error for a cluster in use names ``minio_backup_restore_overwrite``.'
        - '``retrieve.yml``, ``compare.yml``, ``resync.yml`` and the playbooks of
          a failover reject the backup of another bucket or cluster, as ``configure.yml``
          does.'
        - adopt.yml - a cluster whose stored settings name a ``queue_dir`` keeps sending
          events after its takeover. The queue moves to ``/var/lib/minio-queue``.
        - bucket - a policy that names another bucket, or an empty ``Principal``,
          is rejected before the bucket is created.
        - bucket - the run names each Deny statement that a new ``access`` or ``policy``
          removes.
        - compare.yml - counts no failed download as a read. Its repair of an undo
          also buried a lost version of a key that it had not named.
        - config - a new audit target gets a queue on disk, so a restart loses no
          waiting entry. A new AMQP target gets ``delivery_mode`` 2 and ``publisher_confirms``,
          so a restart of RabbitMQ loses no event. Existing targets keep their settings;
          add ``queue_dir`` or those two to them.
        - console - anonymous access shows "custom" for ``public-objects`` and for
          other rules that it called "none" or "readonly" although they allow more.
        - console - in Rewind, *Share*, *Preview* and *Download* in an object's panel
          use the version of that time (DATA-150).
        - credentials.yml - the file ``env`` also sets ``CURL_CA_BUNDLE``, because
          curl prefers a value that the shell already has.
        - manifest_info - exports an object that contains the text of the caller's
          secret key, instead of failing.
        - minio_grafana - Grafana is installed on a new or replaced monitoring host
          although another one already has it. The run failed.
        - minio_host - the firewall lets in each address that a host connects from,
          such as the first of two in one subnet.
        - minio_lb - a load balancer takes the VIP again after a restart of its bond,
          VLAN or bridge, and after a boot at which the interface came late.
        - minio_server - MinIO starts although the XFS of a drive has shut down. A
          missing drive delays it by ten seconds instead of 90, and is mounted when
          it appears.
        - minio_server - the line of a drive in ``/etc/fstab`` keeps its type and
          options. Earlier releases wrote ``xfs`` for ext4, so the drive did not mount
          at the next boot. ``site.yml`` corrects the type. Add options again that
          were dropped, such as ``_netdev``.
        - replace_drive.yml - a node that does not respond, or responds with 429,
          stops the removal of a working drive. The new drive may have ext4.
        - replace_drive.yml - accepts a new drive that has a file system. It left
          its own temporary mount behind, and then refused the drive.
        - replace_node.yml - the new host can have another address. The other load
          balancers kept the old one, so two hosts held the VIP.
        - replication_resync - fails if the target cannot decrypt its sample, and
          warns of SSE-C and archived versions that it could not read.
        - report.yml, minio_grafana - with less than an hour of metrics, "Days until
          full" says "too early" instead of "never".
        - restart.yml - stops before it updates or reboots a host if no other load
          balancer could take the VIP. ``minio_server_allow_outage`` accepts that
          downtime.
        - server - STS tokens survive the restart of a linked site.
        - server - a batch job that resumes after a restart lists all keys again.
          It skipped unfinished keys, and reported success (DATA-180).
        - server - a bucket keeps its other settings if the key of its replication
          targets is lost.
        - server - the replication backlog no longer keeps a version that has arrived
          if one drive has missed its status.
      minor_changes:
        - A backup site gets the bucket ``oracle1-sources``, also if its manifest
          lacks it.
        - A failed run ends with its cause and the next command, also in AWX. ``verify.yml``
          names the cause before its consequences.
        - A grant on a bucket that neither the manifest nor the cluster has gets a
          warning with the nearest name.
        - A run shows the plan of the cluster only if it has new drives, and repeats
          a new warning at its end. ``preflight.yml`` always shows the plan.
        - In a drill, ``compare.yml`` checks that the test cluster has what the backup
          serves.
        - MinIO and ``mc`` are built with newer Go libraries.
        - Objects with SSE-C, and additional checksums, come back with ``retrieve.yml``.
        - Policy, lifecycle and CORS files have the limits of the manifest file.
        - The cluster remembers replaced derived keys, and the secrets of tiers, as
          fingerprints in policies named ``oracle1-state-*``.
        - The connection option ``drill`` makes a module fail unless the server belongs
          to a test cluster.
        - The execution environment is based on Fedora 45.
        - The last lines of a run name each account whose secret key was rotated.
        - The manifest file takes the tags ``!unsafe`` and ``!vault``.
        - The manual has "A key has leaked" in Emergencies, and "Offboard a user"
          in Credentials.
        - The run's last lines name every removed object, and every entry that leaves
          a list. The modules return these entries in ``removed_entries``.
        - With ``GOTOOLCHAIN=local``, a Go of a later minor version builds a release
          too, such as the server of 1.5.0 for a rollback.
        - '``retrieve.yml`` shows keys, bytes and room before it writes, and refuses
          what does not fit. ``--check`` lists every key.'
        - '``retrieve.yml`` takes ``minio_retrieve_time``, and then brings back each
          key as it was, from the cluster''s own versions or from a replica.'
        - '``rotate_credentials.yml`` neither deploys nor verifies if only the keys
          of users and service accounts have changed since the last ``site.yml``.'
        - apply - a name in ``prune_keep`` that ends with ``*`` stands for all names
          that begin with it.
        - apply - returns ``kept_users``, the existing users that ``prune_keep`` names.
        - apply and the IAM modules no longer fail after a change while a replicated
          site is offline. ``verify.yml`` still reports that site.
        - compare.yml - lists every key that differs, in a file if they are more than
          50.
        - compare.yml - needs less CPU on the servers, because a listing with metadata
          verifies its signature only once.
        - diagnose.yml - ``minio_diagnose_object`` shows who has written and deleted
          an object, in one sorted table.
        - minio_prometheus - the alert ``MinioVipNotReady`` fires for a load balancer
          that could not take the VIP.
        - minio_server - ``minio_server_directives`` adds your own directives to ``minio.service``.
        - restart.yml - ``--limit`` maintains only the named hosts.
        - server - GET and HEAD check the permissions for retention and legal holds
          only if the object has them.
        - status.yml - shows health, nodes, drives, space, the forecast, the largest
          buckets, repairs, the last backup, replication, certificates and alerts
          on one screen.
        - verify.yml - the check ``next boot`` fails if a drive would not be mounted,
          and ``VIP failover`` if a load balancer could not take the VIP.
      release_summary: "**Up to 1.5.0, a run could succeed although it had not done\
        \ what you wrote. Check these four things:**\n\n- **Keys that you believed\
        \ replaced.** A secret key that you changed in the vault was not sent, so\
        \ the old key still works. A rotated user\n  kept its access keys and temporary\
        \ credentials. ``configure.yml --check --diff`` names each secret that differs.\
        \ The next run replaces it.\n- **Permissions and rules that you believed removed.**\
        \ A policy, member, tag, or lifecycle, notification or replication rule that\
        \ you deleted from a\n  list is still in force. The same command names each\
        \ one. A Deny in a bucket policy bound no account. With site replication,\
        \ an outage could\n  bring back revoked users and keys: update all sites,\
        \ run ``configure.yml`` and ``drift.yml``, and revoke those again.\n- **Your\
        \ fstab.** Drives with ext4 have the type ``xfs`` in ``/etc/fstab``, so they\
        \ do not mount at the next boot. Run ``site.yml`` before you\n  reboot a host.\
        \ Your own mount options, such as ``_netdev``, were dropped: add them again.\n\
        - **Restores.** ``retrieve.yml`` could bring back deleted keys, so check that\
        \ they are still deleted. Check the results of batch jobs with\n  filters,\
        \ too: a pull took the opposite of ``tags`` and ``metadata``, and a key rotation\
        \ swapped its dates.\n\nTo update, follow the steps below in their order,\
        \ and skip the items that do not concern you. ``-i inventories/prod`` belongs\
        \ to each\nplaybook's command. `Update this collection <docs/update.md>`__\
        \ has the checks of your data afterwards, and the rollback.\n"
      removed_features:
        - Internal modules, filters, lookups and entry points of roles can change
          in any release. ``docs/reference`` lists what is public.
        - The internal filter ``pool_moving``, and all options of the internal module
          ``pool_content_info`` except ``drives``.
        - "The names of version 0.1.0 are gone. Use the name after the arrow, or delete\
          \ the line:\n\n- ``minio_server_cluster_name`` \u2192 ``minio_cluster_name``\n\
          - ``minio_lb_admin_networks`` \u2192 ``minio_admin_networks``\n- ``minio_configure_endpoint``\
          \ \u2192 ``minio_api_endpoint``\n- ``minio_configure_access_key`` \u2192\
          \ ``minio_api_access_key``\n- ``minio_configure_secret_key`` \u2192 ``minio_api_secret_key``\n\
          - ``minio_release_accept_advisories`` \u2192 ``minio_preflight_accept_advisories``\n\
          - ``minio_care_heal_buckets`` \u2192 ``minio_heal_buckets``\n- ``minio_care_heal_scan``\
          \ \u2192 ``minio_heal_scan``\n- ``minio_care_heal_report`` \u2192 ``minio_heal_report``\n\
          - ``minio_care_resync_buckets`` \u2192 ``minio_resync_buckets``\n- ``minio_care_accounts``\
          \ \u2192 ``minio_accounts``\n- ``minio_care_accounts_retire`` \u2192 ``minio_accounts_retire``\n\
          - ``minio_prometheus_capacity_warning_percent``, ``minio_prometheus_capacity_critical_percent``,\
          \ ``minio_prometheus_days_until_full``,\n  ``minio_prometheus_inodes_free_percent``,\
          \ ``minio_prometheus_error_percent``, ``minio_prometheus_api_error_percent``,\n\
          \  ``minio_prometheus_slow_seconds``, ``minio_prometheus_waiting_requests``,\
          \ ``minio_prometheus_rejected_per_second``,\n  ``minio_prometheus_heal_hours``,\
          \ ``minio_prometheus_scanner_hours``, ``minio_prometheus_usage_hours``,\
          \ ``minio_prometheus_replication_backlog``,\n  ``minio_prometheus_ilm_backlog``,\
          \ ``minio_prometheus_certificate_warning_days``, ``minio_prometheus_certificate_critical_days``,\n\
          \  ``minio_prometheus_clock_skew_seconds``, ``minio_prometheus_backup_hours``,\
          \ ``minio_prometheus_drift_hours`` \u2192 keys of\n  ``minio_prometheus_limits``,\
          \ without ``minio_prometheus_``\n- ``minio_care_endpoint``, ``minio_backup_admin_endpoint``,\
          \ ``minio_backup_endpoint``, ``minio_client_url``, ``minio_diagnose_endpoint``,\n\
          \  ``minio_prometheus_endpoint``, ``minio_report_endpoint``, ``minio_topology_endpoint``,\
          \ ``minio_upgrade_endpoint``, ``minio_verify_endpoint`` \u2192\n  ``minio_api_endpoint``\n\
          - ``minio_care_access_key``, ``minio_care_secret_key``, ``minio_backup_admin_access_key``,\
          \ ``minio_backup_admin_secret_key``,\n  ``minio_client_access_key``, ``minio_client_secret_key``,\
          \ ``minio_diagnose_access_key``, ``minio_diagnose_secret_key``,\n  ``minio_prometheus_access_key``,\
          \ ``minio_prometheus_secret_key``, ``minio_report_access_key``, ``minio_report_secret_key``,\n\
          \  ``minio_topology_access_key``, ``minio_topology_secret_key``, ``minio_upgrade_access_key``,\
          \ ``minio_upgrade_secret_key``,\n  ``minio_verify_access_key``, ``minio_verify_secret_key``\
          \ \u2192 ``minio_api_access_key``, ``minio_api_secret_key``\n- ``minio_care_ca_file``,\
          \ ``minio_backup_admin_ca_file``, ``minio_backup_ca_file``, ``minio_client_ca_file``,\
          \ ``minio_configure_ca_file``,\n  ``minio_diagnose_ca_file``, ``minio_prometheus_ca_file``,\
          \ ``minio_report_ca_file``, ``minio_topology_ca_file``, ``minio_upgrade_ca_file``,\n\
          \  ``minio_verify_ca_file``, ``minio_lb_server_ca``, ``minio_report_prometheus_ca``\
          \ \u2192 ``minio_tls_extra_authorities``, with the PEM text\n- ``minio_care_secrets_dir``,\
          \ ``minio_grafana_secrets_dir``, ``minio_prometheus_secrets_dir`` \u2192\
          \ ``minio_configure_secrets_dir``, one directory for\n  all\n- ``minio_lb_server_addresses``,\
          \ ``minio_prometheus_addresses``, ``minio_watchdog_addresses`` \u2192 ``minio_address``\
          \ of each host\n- ``minio_lb_servers``, ``minio_prometheus_servers``, ``minio_prometheus_balancers``,\
          \ ``minio_prometheus_monitors``, ``minio_watchdog_servers`` \u2192\n  the\
          \ groups ``minio_server``, ``minio_lb`` and ``minio_monitoring``\n- ``minio_server_api_address``,\
          \ ``minio_server_console_address`` \u2192 ``minio_server_networks`` limits\
          \ who may connect\n- ``minio_lb_metrics_networks`` \u2192 ``minio_admin_networks``\n\
          - ``minio_lb_tls``, ``minio_lb_server_tls``, ``minio_prometheus_tls``, ``minio_prometheus_web_tls``,\
          \ ``minio_watchdog_tls`` \u2192 ``minio_tls_source``\n- ``minio_lb_server_port``,\
          \ ``minio_prometheus_server_port``, ``minio_watchdog_port`` \u2192 ``minio_server_api_port``\n\
          - ``minio_lb_server_tls_name`` \u2192 ``minio_tls_shared_name``\n- ``minio_lb_server_console_port``\
          \ \u2192 ``minio_server_console_port``\n- ``minio_grafana_prometheus_ca``\
          \ \u2192 ``minio_grafana_prometheus_authority``, with the PEM text\n- ``minio_grafana_prometheus_user``,\
          \ ``minio_grafana_prometheus_password`` \u2192 ``minio_prometheus_web_user``,\
          \ ``minio_prometheus_web_password``\n- ``minio_backup_restore_key_file``\
          \ \u2192 ``minio_backup_restore_key``, with the key's text\n- ``minio_upgrade_release``,\
          \ ``minio_client_release`` \u2192 ``minio_release``, ``minio_release_client``\n\
          - any other variable that preflight of 1.5.0 called \"no longer configurable\"\
          \ \u2192 none; it had no effect\n- roles ``minio_care``, ``minio_topology``,\
          \ ``minio_upgrade`` \u2192 the playbooks, such as ``heal.yml``, ``decommission.yml``\
          \ and ``upgrade.yml``\n- roles ``minio_client``, ``minio_release`` \u2192\
          \ role ``minio_server``\n- roles ``minio_verify``, ``minio_diagnose`` \u2192\
          \ role ``minio_report`` with ``tasks_from: verify`` or ``diagnose``\n- modules\
          \ ``info``, ``export`` \u2192 ``cluster_info``, ``manifest_info``\n- module\
          \ ``server_tuning`` \u2192 ``ansible.posix.sysctl``, or the variable ``minio_server_tuning``\n\
          - modules ``diagnosis``, ``pool_content``, ``probe``, ``server_state``,\
          \ ``host_files``, ``host_packages``, ``host_units``; filters\n  ``drive_identity``,\
          \ ``new_drives``, ``pool_switch`` \u2192 none; they were internal\n- option\
          \ ``region`` of all modules \u2192 none; the server reports its region\n\
          - option ``bucket`` of ``replication_resync`` \u2192 ``buckets``\n- ``make\
          \ molecule SCENARIO=tls`` and ``images`` \u2192 ``operations`` and ``default``\n"
        - The variable ``minio_topology_set_aside``. Remove it from your inventory
          and commands. Copies in ``.minio.sys/superseded`` stay on the drives (``docs/topology.md``).
        - make certify - the target and ``certified.yml`` are removed. Preflight warns
          of every MinIO release except the default one.
      security_fixes:
        - A Deny in a bucket policy binds accounts (ORACLE1-2026-030), and a client
          cannot forge its address with ``X-Forwarded-For`` (SN-2026-018).
        - A Deny of ``s3:ListBucketVersions`` holds although ``s3:ListBucket`` is
          allowed, and so does a Deny of the actions on the tags of a version.
        - A fan-out upload needs the permission for each of its keys.
        - Policy conditions see the fields of a form upload, the versions in a bulk
          delete, the remaining retention days of an upload, and the signature version
          of an upload with a trailer. ``Null`` is true for a missing ``aws:Referer``,
          ``aws:UserAgent``, ``aws:username``, ``aws:userid`` or ``s3:versionid``.
        - The error for ``{{`` in a manifest file printed the secrets that followed
          it. It now names the line. If you have seen that error, change the secrets
          that it showed.
        - With ansible-core 2.22, a password in a URL or a connection string is masked
          in the output again.
        - bucket, apply - a bucket is created together with its policy, versioning,
          default retention and encryption, also on linked sites. An upload could
          arrive before them, and stayed unprotected (DATA-181).
        - server - a linked site that starts asks the other sites for revocations
          before it serves accounts, for four seconds at most.
        - server - a node that was cut off while STS tokens were revoked rejects them
          after its return.
        - server - after the removal of an overwritten built-in policy, all nodes
          use the built-in one again. Most kept the removed one for some minutes.
        - server - removing a user revokes its STS tokens. They worked again for a
          new user of the same name.
        - server - with a key, the definitions of batch jobs are encrypted, and so
          are the accounts, settings and tiers from before the key.
        - server - with site replication, a revocation now survives an outage and
          a late message (SN-2026-013). That covers removed users, access keys, groups,
          members and policies, detached policies, disabled accounts, revoked STS
          tokens, rotated secret keys and narrowed key policies. Update all sites,
          then run ``configure.yml`` and ``drift.yml``, and revoke again what an earlier
          outage has brought back.
    fragments:
      - 2.0.0.yml
      - adopted-queues.yml
      - claim.yml
      - compare-only-reads.yml
      - cuts.yml
      - deny.yml
      - empty-filters.yml
      - everyday-speed.yml
      - first-requests.yml
      - full-means-refused.yml
      - given-secrets.yml
      - next-boot.yml
      - no-starvation.yml
      - one-frozen-set.yml
      - one-name.yml
      - one-screen.yml
      - pages-and-filters.yml
      - retrieve.yml
      - revocations.yml
      - safe-defaults.yml
      - secrets-at-rest.yml
      - slips.yml
      - small-findings.yml
      - toolchain.yml
      - whole-lists.yml
    release_date: '2027-01-08'
