---
# What playbooks/awx.yml makes in AWX. A template is a playbook that people start, with its questions; one without a default must be answered.
__minio_awx_templates:
  - {name: Site, playbook: site, about: Bring everything to what the inventory says. Changes only what differs.}
  - {name: Preflight, playbook: preflight, about: Judge variables and hosts. Changes nothing.}
  - {name: Configure, playbook: configure, about: "Buckets, policies and accounts from the manifest."}
  - {name: Verify, playbook: verify, about: "Look at every node, then write an object and read it back."}
  - {name: Status, playbook: status, about: What the cluster heals and replicates.}
  - {name: Report, playbook: report, about: One page about the cluster.}
  - {name: Drift, playbook: drift, about: What differs from the inventory. Changes nothing., type: check}
  - {name: Backup, playbook: backup, about: "Back up identities and settings, encrypted."}
  - {name: Diagnose, playbook: diagnose, about: One archive of logs and state without secrets.}
  - name: Restart
    playbook: restart
    about: Restart one node after the other while clients keep working.
    survey:
      - {variable: minio_server_reboot, question: "Reboot the hosts?", choices: &switch ["false", "true"], default: "false"}
  - {name: Stop, playbook: stop, about: "Stop the cluster or, by a limit, some nodes. They stay stopped until Start.", limit: true, dry_run: true}
  - {name: Start, playbook: start, about: "Start what Stop has stopped.", limit: true}
  - name: Upgrade
    playbook: upgrade
    dry_run: true
    about: "Change the release, one node after the other, and go back when one fails."
    survey:
      - variable: minio_release
        question: Which release?
        choices: "{{ __minio_release_entries | oracle1.minio.upgrades(minio_release) }}"
        default: "{{ minio_release }}"
      - {variable: minio_upgrade_allow_downgrade, question: "May it be an older one?", choices: *switch, default: "false"}
  - name: Heal
    playbook: heal
    about: Compare the copies of every object and repair them.
    survey:
      - {variable: minio_heal_scan, question: "Read all data and verify every checksum (deep)?", choices: [normal, deep], default: normal}
      - {variable: minio_heal_buckets, question: "Which buckets? Empty for all.", default: ""}
  - name: Rotate the CA
    playbook: rotate_ca
    about: A new certificate authority while clients keep working.
    survey:
      - {variable: minio_tls_rotation_until, question: "Drop the old one? All clients must trust the new one.", choices: [trusted, dropped],
         default: trusted}
  - {name: Rotate credentials, playbook: rotate_credentials, about: New credentials while clients keep working.}
  - name: Replace a drive
    playbook: replace_drive
    about: From a dead drive to a healed one.
    survey:
      - {variable: minio_topology_host, question: "Which node?", choices: "{{ groups['minio_server'] }}"}
      - {variable: minio_topology_drive, question: "Which drive, by its mount point?"}
  - name: Replace a node
    playbook: replace_node
    about: Install a new host as this node, and restore its data.
    survey:
      - {variable: minio_topology_host, question: "Which node?", choices: "{{ groups['minio_server'] }}"}
  - name: Decommission a pool
    playbook: decommission
    about: Move all objects out of a pool.
    survey:
      - {variable: minio_topology_pool, question: "Which pool, counted from 1?"}
      - {variable: minio_topology_writes_stopped, question: "Have all clients stopped writing?", choices: *switch}
  - name: Rebalance
    playbook: rebalance
    about: Even out the use of the pools.
    survey:
      - {variable: minio_topology_writes_stopped, question: "Have all clients stopped writing?", choices: *switch}

# Those that change servers wait for each other.
__minio_awx_alone:
  [Site, Configure, Restart, Stop, Start, Upgrade, Rotate the CA, Rotate credentials, Replace a drive, Replace a node, Decommission a pool, Rebalance]

# What runs by itself, by the clock of UTC.
__minio_awx_schedules:
  - {name: Drift every night, template: Drift, rrule: "DTSTART:20260101T030000Z RRULE:FREQ=DAILY;INTERVAL=1"}
  - {name: Verify every morning, template: Verify, rrule: "DTSTART:20260101T050000Z RRULE:FREQ=DAILY;INTERVAL=1"}

# The workflow "Upgrade with approval". Its first step is a dry run: it refuses a release before anybody is asked. Diagnose fails in a workflow,
# so that the workflow does, too.
__minio_awx_steps:
  - {name: preflight, template: Upgrade, type: check, success: [backup], failure: [diagnose]}
  - {name: backup, template: Backup, success: [approve], failure: [diagnose]}
  - {name: approve, approval: "May the cluster be upgraded?", success: [upgrade]}
  - {name: upgrade, template: Upgrade, success: [verify], failure: [diagnose]}
  - {name: verify, template: Verify, failure: [diagnose]}
  - {name: diagnose, template: Diagnose}

# What everything is called in AWX.
__minio_awx_name: "{{ minio_cluster_name }} MinIO"
__minio_awx_credentials: "{{ minio_awx_secrets | map('regex_replace', '^', __minio_awx_name ~ ' ') + [__minio_awx_name ~ ' SSH'] }}"
__minio_awx_told: "{{ [__minio_awx_name] if minio_awx_notification else [] }}"

# The inventory of this run, as AWX finds it from the repository's root. Of several -i, the nodes' file or their files' folder.
__minio_awx_files: "{{ groups['minio_server'] | map('extract', hostvars, 'inventory_file') | unique }}"
__minio_awx_source: >-
  {{ ansible_inventory_sources[0] if ansible_inventory_sources | length == 1
  else __minio_awx_files[0] if __minio_awx_files | length == 1 else __minio_awx_files[0] | dirname }}
__minio_awx_inventory: "{{ minio_awx_inventory or __minio_awx_source | realpath | relpath(playbook_dir | realpath | dirname) }}"

__minio_awx_given:
  image: "{{ minio_awx_image }}"
  inventory: "{{ __minio_awx_inventory }}"
  project_url: "{{ minio_awx_project_url }}"
  ssh_key_file: "{{ minio_awx_ssh_key_file }}"
  vault_credential: "{{ minio_awx_vault_credential }}"
  plugins: "{{ lookup('ansible.builtin.config', 'INVENTORY_ENABLED') }}"
  hosts: "{{ dict(groups['minio_server'] | zip(groups['minio_server'] | map('extract', hostvars) | map(attribute='ansible_host', default=''))) }}"

# Objects that others refer to, and that AWX does not have yet.
__minio_awx_missing: >-
  {{ ([] if __minio_awx_found.projects else ['the project'])
  + ([] if __minio_awx_found.inventories else ['the inventory'])
  + ([] if __minio_awx_found.environments or not minio_awx_image else ['the execution environment'])
  + ([] if __minio_awx_found.notifications or not minio_awx_notification else ['the notification'])
  + ([] if __minio_awx_name in __minio_awx_found.groups | map(attribute='name') else ['the instance group'])
  + __minio_awx_credentials | reject('in', __minio_awx_found.credentials | map(attribute='name') | list) | list
  + (__minio_awx_templates | map(attribute='name') + ['Upgrade with approval']) | map('regex_replace', '^', __minio_awx_name ~ ' - ')
  | reject('in', __minio_awx_found.templates | map(attribute='name') | list) | list }}
__minio_awx_first_check: "{{ ansible_check_mode and __minio_awx_missing | length > 0 }}"
__minio_awx_pods: "{{ __minio_awx_found.groups | selectattr('name', 'eq', 'default') | selectattr('is_container_group') | first | default({}) }}"
