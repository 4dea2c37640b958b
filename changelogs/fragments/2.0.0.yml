---
release_summary: |
  **Up to 1.5.0, a run could succeed although it had not done what you wrote. Check these four things:**

  - **Keys that you believed replaced.** A secret key that you changed in the vault was not sent, so the old key still works. A rotated user
    kept its access keys and temporary credentials. ``configure.yml --check --diff`` names each secret that differs. The next run replaces it.
  - **Permissions and rules that you believed removed.** A policy, member, tag, or lifecycle, notification or replication rule that you deleted from a
    list is still in force. The same command names each one. A Deny in a bucket policy bound no account. With site replication, an outage could
    bring back revoked users and keys: update all sites, run ``configure.yml`` and ``drift.yml``, and revoke those again.
  - **Your fstab.** Drives with ext4 have the type ``xfs`` in ``/etc/fstab``, so they do not mount at the next boot. Run ``site.yml`` before you
    reboot a host. Your own mount options, such as ``_netdev``, were dropped: add them again.
  - **Restores.** ``retrieve.yml`` could bring back deleted keys, so check that they are still deleted. Check the results of batch jobs with
    filters, too: a pull took the opposite of ``tags`` and ``metadata``, and a key rotation swapped its dates.

  To update, follow the steps below in their order, and skip the items that do not concern you. ``-i inventories/prod`` belongs to each
  playbook's command. `Update this collection <docs/update.md>`__ has the checks of your data afterwards, and the rollback.
breaking_changes:
  - |
    **Step 1: Update the controller.** It needs Python 3.15 and ansible-core 2.22. The hosts still need only Python 3.9. In your checkout, run::

        git pull --no-rebase --no-edit --autostash origin main
        python3.15 -m venv --clear .venv
        echo 'export ANSIBLE_VAULT_PASSWORD_FILE=~/.minio-vault' >> .venv/bin/activate
        . .venv/bin/activate && pip install ansible -r requirements.txt

    - ``--clear`` deletes ``.venv``. If your vault's password is not in ``~/.minio-vault``, change that line.
    - The build of MinIO downloads Go 1.27.5. With ``GOTOOLCHAIN=local``, install Go 1.27 first.
    - **AWX:** ``awx.awx`` no longer comes with this collection. Run ``ansible-galaxy collection install awx.awx``, then
      `build a new image and run awx.yml <docs/update.md#after-the-update>`__, which also updates the surveys.
  - |
    **Step 2: Correct the inventory.** Run ``playbooks/preflight.yml``, which changes nothing, until it passes.

    - **A cluster without encryption at rest** must set ``minio_server_encryption``, because each of its drives holds all secret keys.
      ``none`` changes nothing. ``buckets``, the default for new clusters, encrypts accounts and settings, but no object. It restarts all nodes
      together once, cannot be undone, and calls for a `rotation of the secrets <docs/encryption.md#switch-it-on-in-an-existing-cluster>`__.
      With ``buckets``, put the key into the vault before you ever change the master secret.
    - **An unknown variable** stops every playbook, which names the nearest known one. Up to 1.5.0, ``rewind.yml -e minio_rewind_kye=report.pdf``
      rewound the whole bucket. A misspelt variable had no effect, so check what it does once it is right. "Removed Features" lists
      the names of version 0.1.0, and ``minio_topology_set_aside``.
    - **Rename a variable of your own** if it begins with `one of our prefixes <docs/reference/checks.md#names-of-variables>`__, such as
      ``minio_server_``, or nearly matches one of ours. Also rename it if it begins with ``minio_`` and comes from ``-e``, an AWX survey or
      ``minio_awx_secrets``.
    - ``minio_release_corrections`` rejects ``1.1.0`` to ``1.4.0``, paths into those sets, and the names of single patches. Write ``all`` or
      ``1.5.0``. Your own patch files still apply, but their header ``needs`` selects nothing, so list ``all`` beside them.
    - **A master secret** that begins or ends with an invisible character gets a warning. Leave it as it is. Preflight refuses it for a new cluster,
      so set ``minio_preflight_keep_master_secret: true`` to rebuild yours on blank hosts.
  - |
    **Step 3: Correct the manifest.** Run ``playbooks/configure.yml --check --diff`` until it shows only changes that you want. The same rules hold
    for the modules, so run your own playbooks with ``--check --diff``, too.

    - **Input that was misread is rejected**, and the error names the place. Check what it has deleted or granted so far: ``prefix: #recycle/``
      expired the whole bucket, an empty CORS file allowed all origins, and a missing comma in JSON cancelled a Deny.
      `The rules for input <docs/reference/input.md>`__ have all cases.

      - A null, an empty filter, an empty ``user`` or ``secret_key``, or an empty string for a list: leave the option out, use ``default(omit)``, or
        write ``[]`` or ``{}``. Write ``{}`` into an empty manifest file.
      - The settings ``cors_allow_origin``, ``enable``, ``root_access`` and ``stale_uploads_expiry`` take null in place of an empty string.
        ``secrets`` takes an empty string in place of null.
      - A count with a point or a leading zero, or a size such as ``1.000GiB``: write digits only, and add ``| int`` to a Jinja division.
        An unquoted ``0042`` in a tag, prefix or setting now stays ``0042``; it was 34.
      - Several prefixes in one string, or a name that is empty or ends with a comma: write a list.
      - JSON that is not strict, an empty ``Condition`` or ``Resource``, or two ARNs in one string: correct the named line.

    - **A list that is given is the whole list:** ``policies``, ``members``, ``tags``, ``lifecycle``, ``notification``, ``replication`` and ``sites``.
      Every ``*_authoritative`` option, and ``authoritative`` of ``policy_attachment``, defaults to ``true``. For each ``Would remove from``, add the
      entry to the list, or `share the list <docs/configuration.md#remove-an-entry-from-a-list>`__ with ``*_authoritative: false``. Set that also
      in each task that adds or removes a single entry.
    - **An account's** ``policies``, ``buckets`` and entry in ``policy_attachments`` make one list. So an account with only ``buckets`` loses its
      other policies, and one with only ``policies`` loses the grants of an earlier ``buckets``.
    - **A secret that differs is replaced.** ``update_secret`` defaults to ``when_different`` for users, service accounts, ``config``, ``ldap``,
      ``openid``, tiers and replication targets. For each ``Would rotate`` that you do not want, correct the vault, or set
      ``update_secret: on_create``. Delete ``update_secret: always``. Each tier's secret is sent once, so its remote storage must be reachable.
    - **A user with a new secret key** loses its temporary credentials, and the access keys that the manifest does not list. List those that must
      stay under ``service_accounts``, or in the user's ``keep_access_keys``.
    - **A derived secret key** that was replaced, or whose account was removed, is not set again. The error has the line for
      ``minio_secret_generations``. A name in that variable that is no credential stops the run. For a removed account, list it with
      ``state: absent`` for one run, and then delete both. If only your own playbook uses the name, move its lookup into the inventory.
    - **A prune** fails if it must keep an object, such as a policy that an account has. Add the object to the manifest, or remove what needs it.
      A pruned user is removed with its access keys.
    - ``proxy`` **of a replication target** becomes ``false``, because the cluster served objects from the replica that it had deleted.
      Set ``proxy: true`` if two sites shall read through each other.
    - **Existing audit and AMQP targets** keep settings that lose entries at a restart. Add ``queue_dir: /var/lib/minio-queue/NAME`` to the
      ``settings`` of an audit target, and ``delivery_mode: 2`` and ``publisher_confirms: true`` to those of an AMQP target. In a cluster that
      was taken over on its hosts, give that folder to each target whose ``queue_dir`` ``verify.yml`` reports.
  - |
    **Step 4: Prepare policies, quotas and applications for the new server.**

    - **A Deny in a bucket policy binds every account,** also root (ORACLE1-2026-030). If a statement would bind users, ``site.yml`` stops before
      it replaces a server. `Decide whom it binds <docs/update.md#a-deny-in-a-bucket-policy>`__.
    - **A proxy that connects to the nodes directly** must be in ``minio_lb_trusted_proxies``. Otherwise it counts as the client in policies and logs
      (SN-2026-018). ``aws:SecureTransport`` follows its ``X-Forwarded-Proto``.
    - **A quota** refuses the first write that does not fit, also a part or a replica. Compare ``mc du --versions`` with ``mc quota info``.
      Raise each quota that is exceeded, or that a regular upload exceeds until its cleanup.
    - **New policies** are `rejected <docs/reference/s3_responses.md#bucket-policies>`__ if the server would evaluate them otherwise than AWS,
      also in a rebuild or for an STS session. Stored ones work as before. Instead of a ``Principal`` other than ``*``, name users in a condition on
      ``aws:username``. Remove ``ForAnyValue:`` from ``StringNot...``, which keeps its meaning. Rewrite ``ForAllValues:StringNot...``, and
      ``NumericNotEquals`` or ``DateNotEquals`` in a Deny.
    - **Policies with** ``Null`` on ``aws:Referer``, ``aws:UserAgent``, ``aws:username``, ``aws:userid`` or ``s3:versionid`` now match a missing value.
      A Deny of ``s3:ListBucketVersions`` or ``s3:...VersionTagging`` now holds. Check both kinds.
    - **A forced delete or a batch job** gets 403 if a Deny could match a key below its prefix. Use ``mc rm -r``, or a narrower prefix.
      A forced delete also deletes the data in a tier, so it takes longer, and needs that tier.
    - **A batch job** takes only the objects that meet all conditions of its filter. Let running jobs end first. For either of two tags, start two
      jobs. Remove unknown fields, negative ages and empty filters, such as ``tags: []``, which expired every object.
    - **An upload of** ``/a`` gets 400 if it would replace an object that was written as ``a`` (DATA-121). Remove the leading slash if anything else
      writes those keys, also ``mc mirror`` or the console.
    - **Scripts that page through versions and delete** must send ``NextKeyMarker`` and ``NextVersionIdMarker``, as the SDKs' paginators do.
      Markers that are made from the last entry can get 400.
    - **Scripts with** ``mc rm --versions --non-current`` can bring deleted objects back. Use `the batch job <docs/emergencies.md#the-cluster-is-full>`__.
    - **Rules that the server ignored** are rejected: EventBridge, ``ReplicaKmsKeyID``, a second transition in a lifecycle rule, and
      ``NewerNoncurrentVersions`` in a transition. Remove them from your requests.
    - **All conditions of a POST policy** are enforced, also a ``content-length-range`` of 0. Remove those that your form does not meet.
  - |
    **Step 5: Update the cluster.** Run ``site.yml --check --diff``, and then ``site.yml``. That builds the server, and restarts one node at a time.
    If you chose ``buckets`` in step 2, all nodes restart together instead. Rotate the secrets afterwards.

    - **Every node gets the package** ``python3-cryptography``. Air-gapped nodes need it in the bundle or your mirror. If
      ``ansible_python_interpreter`` is not the distribution's Python, install ``cryptography`` for that Python.
    - **A drive that has only a** ``path`` gets `two options <docs/hosts.md#drives-at-boot>`__ in ``/etc/fstab``, or a line if nothing would mount it
      at boot. If another tool manages that file, add them there.
    - **Your own Prometheus** needs a new token, because the accounts ``prometheus`` and ``oracle1-backup`` become ``oracle1-prometheus-CLUSTER`` and
      ``oracle1-backup-CLUSTER``. Add ``-e minio_prometheus_export_dir=~/prometheus`` to the run, and copy the files there at once.
  - |
    **Step 6: Update the backup site, and your commands for a restore.**

    - **Run** ``site.yml -i inventories/backup``. If the cluster's lifecycle rule has ``noncurrent_expire_newer_versions: 3``, as the sample does,
      add that to the site's rule first. Then run ``resync.yml``, and ``compare.yml -e minio_recovery_read=/``. That now fails for a wrong
      encryption key, for SSE-C objects on an older build, and for a GOVERNANCE lock where the cluster has COMPLIANCE.
    - ``retrieve.yml`` **brings back only the current version of each key,** and needs the default build. For a lost cluster or an old version, add
      ``-e minio_retrieve_history=true``. For an earlier state, replace it and the ``rewind.yml`` after it by one run with
      ``-e minio_retrieve_time=TIME``. Locked versions need a bucket that was created with ``object_lock: true``.
    - ``minio_recovery_keep`` **has other names** in three places:

      - In ``retrieve.yml``, write ``minio_retrieve_newer=skip`` for ``primary``, and ``minio_retrieve_newer=restore`` for ``standby``.
      - ``compare.yml`` only reads. To repair, run ``resync.yml -e minio_resync_damaged=PATH``. After an undo, run
        ``resync.yml -e minio_resync_undone=PATH``, which `lists the keys first <docs/backup.md#pass-on-an-undo>`__.
      - To take over a backup site, also with ``rebuild.yml`` at a new address, give ``-e minio_takeover_confirm=CLUSTER_NAME``. That also accepts
        the objects that the lost cluster has left in its tiers. A bucket of another name cannot take over a backup.

    - **A new replication rule** needs `that confirmation <docs/backup.md#bring-back-the-cluster>`__ once if its target has no record and holds
      other objects, or if the controller cannot read the target.
    - **A test cluster with** ``minio_drill`` lacks the mark of a drill, and is refused. On each test host, run
      ``sudo touch /etc/oracle1-minio-drill``. Remove ``minio_lb_address``, run ``destroy.yml -e minio_server_destroy_data=true``, wipe the
      drives, and `install it again <docs/backup.md#practise-on-a-test-cluster>`__. A drill gets only the notification, audit and log targets that
      are named ``drill``, uses the folder ``oracle1-drill`` in each tier, and sends no heartbeat.
  - |
    **Step 7: Correct your scripts and playbooks.**

    - ``status.yml`` prints a table instead of YAML. For data, call the module ``cluster_info``.
    - **An unknown tag** in ``--tags`` or ``--skip-tags`` stops our playbooks. ``site.yml --tags nginx`` deployed nothing, and succeeded.
      Use `the playbook's tags <docs/reference/checks.md#tags>`__.
    - **Text in** ``-e`` **that is no** ``NAME=VALUE`` **pair** stops the run. Quote a value with a space:
      ``-e "minio_rewind_prefix='annual reports/'"``.
    - ``rewind.yml`` refuses an empty ``minio_rewind_key`` or ``minio_rewind_prefix``. For the whole bucket, leave the variable out.
      In an AWX survey, an empty answer still means all keys.
    - **A role for hosts,** such as ``minio_server``, now `runs preflight <docs/reference/checks.md#a-role-on-its-own>`__ and locks the cluster.
      Replace ``serial`` with ``--limit``.
    - **In your tasks,** delete the option ``region``, and use only the modules and lookups of `the reference <docs/reference/README.md>`__.
      The modules no longer fail while a linked site is offline.
    - ``decommission.yml``, ``rebalance.yml`` and the module ``pool`` start a move only if every node is online, and runs the default build or that of
      1.5.0. ``minio_topology_stop`` stops a move on every build. ``minio_topology_writes_stopped`` only gives up the open uploads of a
      decommissioned pool.
    - ``move_live.yml`` `uses TLS <docs/migrate.md#replicate-to-the-new-hosts>`__, so the old cluster needs an ``https`` URL, and must trust the
      new CA. To replicate as before, also in a migration that is under way, add ``-e minio_move_plain_text=true``.
