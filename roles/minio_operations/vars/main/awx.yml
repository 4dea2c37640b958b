---
# The job templates that playbooks/awx.yml creates, with their surveys. A survey question without a default is required.
__minio_awx_templates:
  - name: Site
    playbook: site
    about: Apply the whole inventory. Changes only what differs.
    survey:
      - &takeover {variable: minio_takeover_confirm, question: "Only if this cluster replaces a lost one: what is its name?", default: ""}
  - {name: Preflight, playbook: preflight, about: Validate variables and hosts. Changes nothing.}
  - {name: Configure, playbook: configure, about: "Buckets, policies and accounts from the manifest."}
  - {name: Verify, playbook: verify, about: "Check every node, then write an object and read it back."}
  - {name: Status, playbook: status, about: "Show health, space, repairs and alerts on one screen."}
  - {name: Report, playbook: report, about: Write an HTML report about the cluster.}
  - {name: Drift, playbook: drift, about: Report configuration drift. Changes nothing., type: check}
  - {name: Backup, playbook: backup, about: "Back up identities and settings, encrypted."}
  - {name: Diagnose, playbook: diagnose, about: Collect logs and state in an archive without secrets.}
  - name: Restart
    playbook: restart
    about: Rolling restart without downtime.
    survey:
      - {variable: minio_server_reboot, question: "Reboot the hosts?", choices: &switch ["false", "true"], default: "false"}
  - {name: Stop, playbook: stop, about: "Stop the cluster, or the nodes in the limit. They stay stopped until Start runs.", limit: true, dry_run: true}
  - {name: Start, playbook: start, about: "Start the nodes that the Stop job stopped.", limit: true}
  - name: Upgrade
    playbook: upgrade
    dry_run: true
    about: Rolling upgrade with automatic rollback on failure.
    survey:
      - variable: minio_release
        question: Which release?
        choices: "{{ __minio.release.catalogue | oracle1.minio.upgrades(minio_release) }}"
        default: "{{ minio_release }}"
      - {variable: minio_upgrade_allow_downgrade, question: "Allow a downgrade?", choices: *switch, default: "false"}
  - name: Heal
    playbook: heal
    about: Check every object and repair missing or damaged parts.
    survey:
      - {variable: minio_heal_scan, question: "Read all data and verify every checksum (deep)?", choices: [normal, deep], default: normal}
      - {variable: minio_heal_buckets, question: "Which buckets? Empty for all.", default: ""}
  - name: Rewind a bucket
    playbook: rewind
    dry_run: true
    about: Restore a versioned bucket to an earlier time. Removes no version.
    survey:
      - {variable: minio_rewind_bucket, question: "Which bucket?"}
      - {variable: minio_rewind_time, question: "Which time? For example 2026-01-31T13:55+01:00."}
      - {variable: minio_rewind_prefix, question: "Which prefix? Empty for all keys.", default: ""}
      - {variable: minio_rewind_key, question: "Or which single key?", default: ""}
      - {variable: minio_rewind_delete_new, question: "Add delete markers to keys that did not exist then?", choices: *switch, default: "true"}
  - {name: Deploy, playbook: deploy, about: "Install nodes and load balancers without the manifest, as Restore needs them."}
  - name: Restore
    playbook: restore
    dry_run: true
    about: Restore identities and settings into an empty cluster.
    survey:
      - {variable: minio_backup_restore_archive, question: "Which archive?"}
      - {variable: minio_backup_restore_confirm, question: "To confirm, what is the cluster's name?"}
      - *takeover
  - name: Resync
    playbook: resync
    dry_run: true
    about: Copy all objects again to a replica that has lost data, or repair some keys.
    survey:
      - {variable: minio_resync_buckets, question: "Which buckets? Empty for all.", default: ""}
      - {variable: minio_resync_damaged, question: "Or replace unreadable copies in which bucket, bucket/prefix/ or bucket/key?", default: ""}
      - {variable: minio_resync_undone, question: "Or pass on an undo in which bucket, bucket/prefix/ or bucket/key?", default: ""}
      - {variable: minio_resync_confirm, question: "Only if an earlier job has listed the undone keys: its code?", default: ""}
  - name: Benchmark
    playbook: benchmark
    about: Measure drives, network and S3. Requests wait for ten seconds.
    survey:
      - {variable: minio_benchmark_confirm, question: "Also if the cluster is in use?", choices: *switch, default: "false"}
  - name: Retrieve
    playbook: retrieve
    dry_run: true
    about: Bring back an object or a bucket, from old versions or from its replica.
    survey:
      - {variable: minio_retrieve_path, question: "Which bucket, bucket/prefix/ or bucket/key?"}
      - {variable: minio_retrieve_time, question: "As it was at which time, with a time zone? Empty for now.", default: ""}
      - {variable: minio_retrieve_hide_newer, question: "With a time: hide the keys that did not exist then?", choices: *switch, default: "false"}
      - {variable: minio_retrieve_history, question: "With all old versions?", choices: *switch, default: "false"}
      - {variable: minio_retrieve_newer, question: "Only if an earlier job has asked: restore or skip the newer versions?", default: ""}
      - &read {variable: minio_recovery_read, question: "Read which bucket, bucket/prefix/ or bucket/key in full? / is all.", default: ""}
  - name: Recover
    playbook: recover
    about: Bring a lost cluster back on new hosts, from the backup site.
    survey:
      - {variable: minio_takeover_confirm, question: "To confirm, what is the cluster's name?"}
  - {name: Compare, playbook: compare, about: Compare the buckets with their replicas., survey: [*read]}
  - name: Fail over
    playbook: failover
    dry_run: true
    about: Let the other site serve the applications.
    survey:
      - &keep {variable: minio_recovery_keep, question: "Only if an earlier job has asked: keep primary, standby or both?", default: ""}
      - *takeover
  - {name: Rebuild the site, playbook: rebuild, about: "Install this site again, and copy its objects back from the other site.", survey: [*keep, *takeover]}
  - {name: Fail back, playbook: failback, about: "Compare both sites, and end the failover.", survey: [*keep]}
  - name: Rotate the CA
    playbook: rotate_ca
    about: Rotate the private CA without downtime.
    survey:
      - {variable: minio_tls_rotation_until, question: "Drop the old CA? All clients must trust the new CA first.", choices: [trusted, dropped],
         default: trusted}
  - {name: Rotate credentials, playbook: rotate_credentials, about: Rotate credentials while the cluster stays online.}
  - name: Replace a drive
    playbook: replace_drive
    about: Replace a failed drive and wait until it is healed.
    survey:
      - {variable: minio_topology_host, question: "Which node?", choices: "{{ groups['minio_server'] }}"}
      - {variable: minio_topology_drive, question: "Which drive, by its mount point?"}
  - name: Replace a node
    playbook: replace_node
    about: Install a new host as this node, and restore its data.
    survey:
      - {variable: minio_topology_host, question: "Which node?", choices: "{{ groups['minio_server'] }}"}
  - {name: Add a pool, playbook: expand, about: Add the pool that is new in the inventory., dry_run: true}
  - {name: Remove a pool, playbook: remove_pool, about: Remove a decommissioned pool that has left the inventory., dry_run: true}
  - name: Decommission a pool
    playbook: decommission
    about: Move all objects out of a pool.
    survey:
      - {variable: minio_topology_pool, question: "Which pool, counted from 1?"}
      - {variable: minio_topology_writes_stopped, question: "Give up the multipart uploads that are still open in the pool?", choices: *switch}
  - name: Rebalance
    playbook: rebalance
    about: Rebalance objects across the pools.

# Job templates that change the cluster. They share an instance group that runs one job at a time.
__minio_awx_serialized:
  [Site, Configure, Restart, Stop, Start, Upgrade, Rotate the CA, Rotate credentials, Replace a drive, Replace a node, Decommission a pool, Rebalance,
   Add a pool, Remove a pool, Deploy, Restore, Recover, Rebuild the site, Fail back, Benchmark]

# Scheduled jobs. Times are in UTC.
__minio_awx_schedules:
  - {name: Drift every night, template: Drift, rrule: "DTSTART:20260101T030000Z RRULE:FREQ=DAILY;INTERVAL=1"}
  - {name: Verify every morning, template: Verify, rrule: "DTSTART:20260101T050000Z RRULE:FREQ=DAILY;INTERVAL=1"}

# The steps of the AWX workflow "Upgrade with approval". The first is a dry run, which rejects an unsafe release before approval is requested. The job Diagnose
# runs after a failed step and always fails itself, so that AWX marks the workflow as failed.
__minio_awx_steps:
  - {name: preflight, template: Upgrade, type: check, success: [backup], failure: [diagnose]}
  - {name: backup, template: Backup, success: [approve], failure: [diagnose]}
  - {name: approve, approval: "May the cluster be upgraded?", success: [upgrade]}
  - {name: upgrade, template: Upgrade, success: [verify], failure: [diagnose]}
  - {name: verify, template: Verify, failure: [diagnose]}
  - {name: diagnose, template: Diagnose}

# Names of this cluster's objects in AWX.
__minio_awx_name: "{{ minio_cluster_name }} MinIO"
__minio_awx_credentials: "{{ minio_awx_secrets | map('regex_replace', '^', __minio_awx_name ~ ' ') + [__minio_awx_name ~ ' SSH'] }}"
__minio_awx_notifications: "{{ [__minio_awx_name] if minio_awx_notification else [] }}"

# The inventory files that list the MinIO nodes.
__minio_awx_files: "{{ __minio.operations.inventory_files }}"
# Path of this run's inventory. With several -i options, it is the file that lists the nodes, or the
# folder if several files list them.
__minio_awx_source: >-
  {{ ansible_inventory_sources[0] if ansible_inventory_sources | length == 1
  else __minio_awx_files[0] if __minio_awx_files | length == 1 else __minio_awx_files[0] | dirname }}
# Path of the inventory for AWX, relative to the repository root.
__minio_awx_inventory: "{{ minio_awx_inventory or __minio_awx_source | realpath | relpath(playbook_dir | realpath | dirname) }}"

__minio_awx_given:
  image: "{{ minio_awx_image }}"
  inventory: "{{ __minio_awx_inventory }}"
  project_url: "{{ minio_awx_project_url }}"
  ssh_key_file: "{{ minio_awx_ssh_key_file }}"
  vault_credential: "{{ minio_awx_vault_credential }}"
  plugins: "{{ lookup('ansible.builtin.config', 'INVENTORY_ENABLED') }}"
  hosts: "{{ __minio.operations.ssh_hosts }}"

# Missing AWX objects that other objects depend on, such as the project. If there are any, check
# mode lists them instead of running the awx.awx modules.
__minio_awx_missing: >-
  {{ __minio_awx_found | oracle1.minio.awx_missing(__minio_awx_name, __minio_awx_credentials,
  __minio_awx_templates | map(attribute='name') + ['Upgrade with approval'], image=minio_awx_image is truthy, notification=minio_awx_notification is truthy) }}
__minio_awx_first_check: "{{ ansible_check_mode and __minio_awx_missing | length > 0 }}"
__minio_awx_pods: "{{ __minio_awx_found.groups | selectattr('name', 'eq', 'default') | selectattr('is_container_group') | first | default({}) }}"
