---
argument_specs:
  main:
    short_description: Healing, upgrades, new drives, nodes and pools of a running cluster
    description:
      - Shows what the cluster heals and replicates. What changes something are the entry points (C(tasks_from)), which the playbooks of
        the same names call, after preflight and before verify.
      - Each says which node or pool it is about and what may be lost meanwhile, and shows in check mode what it would do.
    options:
      minio_heal_buckets:
        description: Buckets to heal. All when empty.
        type: list
        elements: str
        default: []
      minio_heal_scan:
        description: V(normal) looks for missing parts of objects, V(deep) reads everything and verifies every checksum.
        type: str
        choices: [normal, deep]
        default: normal
      minio_heal_report:
        description: File on the controller for the result as JSON. Empty for none.
        type: str
        default: ""
      minio_resync_buckets:
        description: Buckets whose replication is sent again. All that have one when empty.
        type: list
        elements: str
        default: []
      minio_accounts:
        description: Service accounts that get a successor.
        type: list
        elements: dict
        default: []
        options:
          access_key:
            description: Access key of the account that there is.
            type: str
            required: true
            no_log: false
          successor:
            description: Access key of the one that takes its place.
            type: str
            required: true
            no_log: false
      minio_accounts_retire:
        description: Whether the old accounts are removed, which is the second step.
        type: bool
        default: false
      minio_start_timeout:
        description: Seconds that C(start.yml) waits for hosts that are still booting. Then it starts the others.
        type: int
        default: 300
        version_added: 1.2.0
      minio_stop_hours:
        description: Hours for which alerts about nodes that C(stop.yml) has stopped are silent, if C(start.yml) does not end that before.
        type: float
        default: 24
      minio_upgrade_allow_downgrade:
        description: Whether to go to an older release.
        type: bool
        default: false
      minio_upgrade_allow_unknown:
        description: Whether to leave a release that the catalogue does not have.
        type: bool
        default: false
      minio_topology_host:
        description: The node whose drive is replaced, or which is replaced, by its inventory name.
        type: str
        default: ""
      minio_topology_drive:
        description: The drive that is replaced, by its mount point. The new device is the one that C(minio_server_drives) names.
        type: str
        default: ""
      minio_topology_healthy:
        description: Whether a drive that works may be replaced. It is unmounted and otherwise left as it is.
        type: bool
        default: false
      minio_topology_pool:
        description: The pool to empty, by its place in C(minio_server_pools), from 1.
        type: int
        default: 0
      minio_topology_fill_limit:
        description: Percent to which the remaining pools may be filled.
        type: float
        default: 85
      minio_topology_stop:
        description: End a decommission or rebalance that runs, instead of starting one.
        type: bool
        default: false
      minio_topology_writes_stopped:
        description: Confirms that no client writes and that buckets and accounts do not change, which a decommission and a rebalance need. Clients may read.
        type: bool
        default: false
      minio_topology_set_aside:
        description:
          - Whether copies that another pool has superseded are set aside on their drives, below C(.minio.sys/superseded). The server would bring
            them back.
        type: bool
        default: false
      minio_adopt_endpoint:
        description: Where clients reach the cluster that C(adopt.yml) reads.
        type: str
        default: ""
      minio_adopt_ca_file:
        description: On the controller, the authority that signed the certificates of the old cluster. Empty for a public one.
        type: str
        default: ""
      minio_adopt_hosts:
        description: Addresses of the new hosts, one for each server of the old cluster.
        type: list
        elements: str
        default: []
      minio_adopt_into:
        description: Folder for the inventory that C(adopt.yml) writes. Files that exist stay as they are.
        type: str
        default: ""
      minio_move_from:
        description:
          - What C(move.yml) copies to this node, as C(adopt.yml) writes it. C(host) is the inventory name of the old machine, C(deployment)
            the id of the cluster, and C(kept_by) what keeps the old server running.
          - C(drives) has the folders there by the path of the drive that gets their content.
        type: dict
        default: {}
      minio_move_switch:
        description: Whether C(move.yml) stops the old cluster and starts the new one. Otherwise it only copies.
        type: bool
        default: false
      minio_move_tasks:
        description:
          - A file with the operator's own tasks. They run when clients are to wait (C(minio_move_step) is C(pause)), and again when the new
            cluster serves (C(resume)).
        type: str
        default: ""
      minio_move_old_endpoint:
        description: The address by which the new hosts reach the old cluster. It must remain the address of the old cluster when clients have moved.
        type: str
        default: ""
      minio_move_unlink:
        description: Whether C(move_live.yml) ends the replication between the old cluster and the new one.
        type: bool
        default: false
      minio_awx_organization:
        description: The organisation in AWX, which is made if there is none.
        type: str
        default: Default
      minio_awx_project_url:
        description: The Git repository with these playbooks and your inventory.
        type: str
        default: ""
      minio_awx_project_branch:
        description: Branch of the Git repository. Empty for the default one.
        type: str
        default: ""
      minio_awx_project_credential:
        description: The credential in AWX that opens the repository, of the type Source Control. Empty for a public one.
        type: str
        default: ""
      minio_awx_inventory:
        description: Path of the inventory in the Git repository, from its root. Empty for the one that you give with C(-i).
        type: str
        default: ""
      minio_awx_image:
        description: The image from C(make execution-environment). Required, unless you have chosen an execution environment in AWX.
        type: str
        default: ""
      minio_awx_image_credential:
        description: The credential in AWX that opens the image's registry, of the type Container Registry. Empty for a public one.
        type: str
        default: ""
      minio_awx_secrets:
        description: The secrets that jobs get as variables, by name. The master secret by default.
        type: dict
        no_log: true
      minio_awx_ssh_key_file:
        description: On the controller, the private key with which AWX signs in to the hosts. Without it there must be a credential of that name.
        type: str
        default: ""
      minio_awx_vault_credential:
        description: The credential in AWX with which jobs decrypt files such as TLS keys, of the type Vault. Empty for none.
        type: str
        default: ""
        version_added: 1.2.0
      minio_awx_update_secrets:
        description: Whether C(awx.yml) stores all secrets in AWX again. AWX never shows them, so the playbook cannot see whether they differ.
        type: bool
        default: false
      minio_awx_notification:
        description: >-
          Who is told of jobs that fail and of upgrades that wait for an approval, C(type) and C(configuration) as C(awx.awx.notification_template)
          takes them. Nobody when empty.
        type: dict
        default: {}
