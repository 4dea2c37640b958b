---
argument_specs:
  main:
    short_description: Healing, upgrades, new drives, nodes and pools of a running cluster
    description:
      - Shows the cluster's status on one screen. The other entry points (C(tasks_from)) perform the operations. The playbooks of the
        same names call them after preflight and before verification.
      - Each operation reports the affected node or pool and the remaining fault tolerance, and supports check mode.
    options:
      minio_benchmark_confirm:
        description: Let C(benchmark.yml) load a cluster that has objects.
        type: bool
        default: false
      minio_heal_buckets:
        description: Buckets to heal. If empty, all buckets are healed.
        type: list
        elements: str
        default: []
      minio_heal_scan:
        description: V(normal) looks for missing parts of objects, V(deep) reads everything and verifies every checksum.
        type: str
        choices: [normal, deep]
        default: normal
      minio_heal_reset_settings:
        description: Whether to reset the settings that C(verify.yml) reports as lost. Run C(configure.yml) afterwards.
        type: bool
        default: false
        version_added: 1.3.0
      minio_heal_report:
        description: A file on the controller for the heal result as JSON. If empty, no file is written.
        type: str
        default: ""
      minio_resync_buckets:
        description: Buckets to resync. If empty, all buckets that have replication rules are resynced.
        type: list
        elements: str
        default: []
      minio_resync_damaged:
        description: >-
          Instead of a full resync, read this path on the replica, and replace its unreadable versions with the cluster's.
          V(BUCKET), V(BUCKET/PREFIX/), V(BUCKET/KEY), or V(/) for all replicated buckets.
        type: str
        default: ""
        version_added: 2.0.0
      minio_resync_undone:
        description: >-
          Instead of a full resync, put the cluster's state on top on both sites after C(mc undo) in this path.
          V(BUCKET/KEY), or with O(minio_resync_confirm) also V(BUCKET), V(BUCKET/PREFIX/) or V(/).
        type: str
        default: ""
        version_added: 2.0.0
      minio_resync_confirm:
        description: The code with which C(resync.yml) has listed the keys of O(minio_resync_undone). It is valid only for that list.
        type: str
        default: ""
        version_added: 2.0.0
      minio_rewind_bucket:
        description: The versioned bucket that C(rewind.yml) restores.
        type: str
        default: ""
      minio_rewind_prefix:
        description: Restore only keys that begin with this prefix.
        type: str
      minio_rewind_time:
        description: The time to restore, with a time zone, such as V(2026-01-31T13:55+01:00).
        type: str
        default: ""
      minio_rewind_delete_new:
        description: Whether keys that did not exist at that time get a delete marker.
        type: bool
        default: true
      minio_rewind_key:
        description: Restore only this key.
        type: str
      minio_rewind_allow_empty:
        description: Accept a time at which the bucket had no object.
        type: bool
        default: false
      minio_retrieve_path:
        description: What C(retrieve.yml) brings back. V(BUCKET), V(BUCKET/PREFIX/), V(BUCKET/KEY), or V(/) for all replicated buckets.
        type: str
        default: ""
      minio_retrieve_time:
        description: The time whose versions C(retrieve.yml) brings back, with a time zone, such as V(2026-01-31T13:55+01:00). Empty for now.
        type: str
        default: ""
        version_added: 2.0.0
      minio_retrieve_history:
        description: Whether C(retrieve.yml) also brings back old versions and deleted keys, as for a lost cluster.
        type: bool
        default: false
        version_added: 2.0.0
      minio_retrieve_hide_newer:
        description: Whether the keys that did not exist at O(minio_retrieve_time) get a delete marker.
        type: bool
        default: false
        version_added: 3.0.0
      minio_retrieve_use_replicas:
        description: >-
          Set to V(false) to restore a time without the replicas, also with C(rewind.yml). A key whose version of that time was removed from the
          cluster then gets an older one, or looks new.
        type: bool
        default: true
        version_added: 3.0.0
      minio_retrieve_newer:
        description: >-
          For keys of which a replica has a newer version than the cluster. V(restore) makes it current, and V(skip) leaves the key as it is.
          Without it, C(retrieve.yml) lists these keys and stops.
        type: str
        default: ""
        version_added: 2.0.0
      minio_recovery_read:
        description: >-
          What to download in full, to find damage. C(compare.yml) reads it on the replica, and C(retrieve.yml) on the cluster.
          V(BUCKET), V(BUCKET/PREFIX/), V(BUCKET/KEY), or V(/) for all replicated buckets.
        type: str
        default: ""
        version_added: 1.5.0
      minio_recovery_keep:
        description: Whose state stays current for keys that the sites serve differently. Without it, a step names these keys and stops.
        type: str
        choices: ["", primary, standby, both]
        default: ""
      minio_standby:
        description: The site to which the buckets replicate, for C(failover.yml), C(rebuild.yml) and C(failback.yml). Site replication does not need it.
        type: dict
        default: {}
        options:
          endpoint:
            description: URL of that site, as in the replication rules.
            type: str
          access_key:
            description: Access key of an administrator there.
            type: str
          secret_key:
            description: The administrator's secret key.
            type: str
            no_log: true
          proxy_command:
            description: The controller's tunnel to that site, like C(minio_api_proxy_command). Empty connects directly. It applies to site replication, too.
            type: str
          primary_endpoint:
            description: URL at which that site reaches this one. Defaults to the first URL of C(minio_api_endpoint).
            type: str
      minio_accounts:
        description: Service accounts to rotate. Each gets a successor account with the same permissions.
        type: list
        elements: dict
        default: []
        options:
          access_key:
            description: Access key of the existing service account.
            type: str
            required: true
            no_log: false
          successor:
            description: Access key of the new service account that replaces it.
            type: str
            required: true
            no_log: false
      minio_accounts_retire:
        description: Whether to remove the old service accounts. This is the second step of the rotation.
        type: bool
        default: false
      minio_start_timeout:
        description: Seconds that C(start.yml) waits for hosts that are still booting. It then starts the reachable nodes.
        type: int
        default: 300
        version_added: 1.2.0
      minio_stop_hours:
        description: Hours to silence alerts about nodes that C(stop.yml) has stopped. C(start.yml) ends the silence earlier.
        type: float
        default: 24
      minio_upgrade_allow_downgrade:
        description: Whether to allow a downgrade to an older release.
        type: bool
        default: false
      minio_upgrade_allow_unknown:
        description: Whether to allow upgrading from a release that is not in the catalogue.
        type: bool
        default: false
      minio_topology_host:
        description: Inventory name of the node to replace, or of the node whose drive is replaced.
        type: str
        default: ""
      minio_topology_drive:
        description: Mount point of the drive to replace. The new device is taken from C(minio_server_drives).
        type: str
        default: ""
      minio_topology_healthy:
        description: Whether to allow replacing a healthy drive. The old drive is unmounted, but not wiped.
        type: bool
        default: false
      minio_topology_pool:
        description: The pool to decommission, by its position in C(minio_server_pools), starting at 1.
        type: int
        default: 0
      minio_topology_fill_limit:
        description: Maximum usage of the remaining pools after a decommission, in percent.
        type: float
        default: 85
      minio_topology_stop:
        description: Cancel a running decommission or rebalance instead of starting one. expand.yml and remove_pool.yml then go on.
        type: bool
        default: false
      minio_topology_recommission:
        description: Cancel the pool's decommission, and let the pool accept new objects again. Moved objects stay where they are.
        type: bool
        default: false
        version_added: 1.5.0
      minio_topology_writes_stopped:
        description: Confirms that no client writes any more, so that a decommission gives up the open multipart uploads of its pool.
        type: bool
        default: false
      minio_adopt_endpoint:
        description: S3 endpoint of the existing cluster that C(adopt.yml) inspects.
        type: str
        default: ""
      minio_adopt_ca_file:
        description: File on the controller with the CA certificate of the old cluster. Leave it empty for a public CA.
        type: str
        default: ""
      minio_adopt_hosts:
        description: Addresses of the new hosts. C(move.yml) needs one for each server of the old cluster.
        type: list
        elements: str
        default: []
      minio_adopt_into:
        description: Folder for the inventory that C(adopt.yml) writes. Existing files are not overwritten.
        type: str
        default: ""
      minio_move_from:
        description:
          - The source that C(move.yml) copies to this node. C(adopt.yml) writes it. C(host) is the inventory name of the old host, C(deployment)
            the cluster's deployment ID, and C(kept_by) the systemd unit or container that runs the old server.
          - C(drives) maps the mount point of each new drive to its source directory on the old host.
        type: dict
        default: {}
      minio_move_switch:
        description: Whether C(move.yml) stops the old cluster and starts the new one. Otherwise it only copies.
        type: bool
        default: false
      minio_move_tasks:
        description:
          - Your own task file for the cutover. It runs to pause client traffic (C(minio_move_step) is C(pause)), and again when the new
            cluster is online (C(resume)), or when a failed cutover has started the old servers again (C(rollback)).
        type: str
        default: ""
      minio_move_old_endpoint:
        description: URL of the old cluster as seen from the new hosts. It must still point to the old cluster after clients have moved.
        type: str
        default: ""
      minio_move_plain_text:
        description: >-
          Whether C(move_live.yml) replicates without TLS. Objects and the secret keys of users then cross the network in plain text.
          The old cluster then needs neither TLS nor the new CA.
        type: bool
        default: false
        version_added: 2.0.0
      minio_move_unlink:
        description: Whether C(move_live.yml) ends the replication between the old cluster and the new one.
        type: bool
        default: false
      minio_move_skip_checks:
        description: >-
          Checks that a migration skips. With V(manifest), the manifest is applied although it differs from the old cluster. With V(objects),
          the new cluster is not compared with the old one. V(nested_keys) skips only the search for keys below another object's key.
          V(room) skips the check that the data fits.
        type: list
        elements: str
        choices: [manifest, objects, nested_keys, room]
        default: []
      minio_awx_organization:
        description: The AWX organisation. It is created if it does not exist.
        type: str
        default: Default
      minio_awx_project_url:
        description: The Git repository with these playbooks and your inventory.
        type: str
        default: ""
      minio_awx_project_branch:
        description: Branch of the Git repository. If empty, the default branch is used.
        type: str
        default: ""
      minio_awx_project_credential:
        description: Name of the AWX credential (type Source Control) for the repository. Leave it empty for a public repository.
        type: str
        default: ""
      minio_awx_inventory:
        description: Path of the inventory, relative to the repository root. If empty, the inventory passed with C(-i) is used.
        type: str
        default: ""
      minio_awx_image:
        description: The image from C(make execution-environment). Required, unless you have chosen an execution environment in AWX.
        type: str
        default: ""
      minio_awx_image_credential:
        description: Name of the AWX credential (type Container Registry) for the image's registry. Leave it empty for a public registry.
        type: str
        default: ""
      minio_awx_secrets:
        description: The secrets that jobs receive as extra variables, by name. Defaults to the master secret.
        type: dict
        no_log: true
      minio_awx_ssh_key_file:
        description: Path of the hosts' SSH private key on the controller. If empty, the Machine credential C(CLUSTER MinIO SSH) must exist in AWX.
        type: str
        default: ""
      minio_awx_vault_credential:
        description: The credential in AWX with which jobs decrypt files such as TLS keys, of the type Vault. Empty for none.
        type: str
        default: ""
        version_added: 1.2.0
      minio_awx_update_secrets:
        description: Whether C(awx.yml) overwrites all secrets stored in AWX. AWX never returns secrets, so the playbook cannot detect changes.
        type: bool
        default: false
      minio_awx_notification:
        description: >-
          Notification for failed jobs and for upgrades that await approval, with C(type) and C(configuration) as in C(awx.awx.notification_template).
          If empty, no notifications are sent.
        type: dict
        default: {}

  accounts:
    short_description: Internal. Rotate service accounts
    description: For the roles and playbooks of this collection.

  adopt:
    short_description: Internal. Generate an inventory for an existing cluster
    description: For the roles and playbooks of this collection.

  awx:
    short_description: Internal. Set up the project, credentials and job templates in AWX
    description: For the roles and playbooks of this collection.

  decommission:
    short_description: Internal. Move a pool's objects to the other pools
    description: For the roles and playbooks of this collection.

  heal:
    short_description: Internal. Check every object and repair missing or damaged parts
    description: For the roles and playbooks of this collection.

  move:
    short_description: Internal. Copy the old cluster's drives to the new nodes, and optionally cut over
    description: For the roles and playbooks of this collection.

  move_live:
    short_description: Internal. Set up or remove site replication with the old cluster
    description: For the roles and playbooks of this collection.

  rebalance:
    short_description: Internal. Rebalance objects across the pools
    description: For the roles and playbooks of this collection.

  replace_drive:
    short_description: Internal. Replace a drive and wait until it is healed
    description: For the roles and playbooks of this collection.

  replace_node:
    short_description: Internal. Check that the other nodes can rebuild a node's data
    description: For the roles and playbooks of this collection.

  recovery:
    short_description: Internal. Run a step that involves the other site
    description: For the roles and playbooks of this collection.
    options:
      __minio_recovery_step:
        description: The step of the recovery.
        type: str
        choices: [failover, locate, rebuild, failback, compare, retrieve, recover]

  other_variables:
    short_description: Internal. Refuse the variables that belong to another restore playbook
    description: For the roles and playbooks of this collection.
    options:
      __minio_other_playbook:
        description: The playbook whose variables are refused.
        type: str
        choices: [retrieve, rewind]

  recovered:
    short_description: Internal. Show what recover.yml has brought back
    description: For the roles and playbooks of this collection.

  benchmark:
    short_description: Internal. Measure the drives, the network and S3
    description: For the roles and playbooks of this collection.

  resync:
    short_description: Internal. Replicate all objects to the replication targets again
    description: For the roles and playbooks of this collection.

  rewind:
    short_description: Internal. Restore a versioned bucket to an earlier time
    description: For the roles and playbooks of this collection.

  start:
    short_description: Internal. Start stopped nodes and resume client traffic
    description: For the roles and playbooks of this collection.

  stop:
    short_description: Internal. Drain and stop the cluster or some nodes
    description: For the roles and playbooks of this collection.

  power/boot:
    short_description: Internal. Wait until the hosts have booted
    description: For the roles and playbooks of this collection.

  pools/state:
    short_description: Internal. Read the cluster's drives, pools and buckets
    description: For the roles and playbooks of this collection.

  pools/summary:
    short_description: Internal. Show the capacity of the pools, and the next step
    description: For the roles and playbooks of this collection.

  pools/check_emptied:
    short_description: Internal. Check that no readable object is left on the drives of a decommissioned pool
    description: For the roles and playbooks of this collection.

  pools/compare:
    short_description: Internal. Validate the difference between the inventory's pools and the cluster's
    description: For the roles and playbooks of this collection.
    options: &pool_change
      __minio_topology_kind:
        description: The pool change that the playbook makes. Any other change is rejected.
        type: str
        choices: [append, remove]

  pools/switch:
    short_description: Internal. Restart the nodes with the new list of pools
    description: For the roles and playbooks of this collection.
    options: *pool_change

  remove_pool:
    short_description: Internal. Check that the removed pool is decommissioned and its hosts are in minio_decommissioned
    description: For the roles and playbooks of this collection.
    options: *pool_change

  move/check_live:
    short_description: Internal. Check the URL and the account of the old cluster before a live migration
    description: For the roles and playbooks of this collection.
    options: {}
  drives/check_names:
    short_description: Internal. Check that the node or drive to replace is in the inventory
    description: For the roles and playbooks of this collection.
    options:
      __minio_topology_needs_drive:
        description: Whether to check C(minio_topology_drive) as well as C(minio_topology_host).
        type: bool
        required: true

  drives/heal:
    short_description: Internal. Wait until new drives are healed
    description: For the roles and playbooks of this collection.
    options:
      __minio_topology_healed:
        description: The drives to wait for, as C(host:path).
        type: list
        elements: str

  upgrade:
    short_description: Internal. Run a rolling upgrade, with rollback on failure
    description: For the roles and playbooks of this collection.
    options:
      __minio_upgrade_migrate:
        description: Whether the new release belongs to another distribution of MinIO. All nodes then restart at once. False if unset.
        type: bool
