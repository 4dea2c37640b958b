---
# The sample cluster of effects.yml. `vars` is the inventory, and `results` is what each module returns.
# The other results of host_facts come from tests/unit/preflight/cluster.py.
usual:
  hosts:
    minio1: {vars: {ansible_host: 192.0.2.11}}
    minio2: {vars: {ansible_host: 192.0.2.12}}
    minio3: {vars: {ansible_host: 192.0.2.13}}
  vars:
    minio_master_secret: kV4v0m7sQp2XzR9cWb1LtY6nHd3FgJ8aUe5i
    minio_server_drives: [{path: /mnt/minio/drive1, label: MINIO1}]
    groups: {all: &nodes [minio1, minio2, minio3], minio_server: *nodes, minio_lb: [minio1, minio2], minio_monitoring: [minio1]}
    ansible_play_hosts: *nodes
    ansible_play_hosts_all: *nodes
    ansible_check_mode: false
    ansible_run_tags: [all]
    ansible_skip_tags: []
    ansible_verbosity: 0
    ansible_inventory_sources: [/project/inventory]
    inventory_file: /project/inventory/hosts.yml
    inventory_dir: /project/inventory
    playbook_dir: /project/playbooks
    ansible_facts:
      architecture: x86_64
      os_family: Debian
      distribution: Debian
      default_ipv4: {address: 192.0.2.11, interface: eth0}
      all_ipv4_addresses: [192.0.2.11]
    grafana_ini_default: {}
  results:
    apply: {results: []}
    endpoint_info: {ok: true, acme: {order_due: false}}
    cluster_info: {info: {versions: ["2025-09-07T16:13:09Z"], drives: [], buckets: []}}
    command: {rc: 1, stdout: ""}
    controller_info: {controller: {python: python3, library_error: "", endpoints: [], neighbours: [], own: []}}
    find: {files: []}
    host: {paths: [], stale: []}
    host_facts: {facts: {client: "", encryption: {plain: false},
                         certificates: {ca: "", extra: "", certificate: "", key_is_newer: false, authorities: [], files: []}}}
    host_refresh: {deferred: false}
    manifest_info: {manifest: {buckets: [], service_accounts: [{access_key: old, user: ocr}]}}
    member_info:
      member: {record: {}, written: 0, nodes: [], installed: false, deployed: "", parts: [],
               backup: {host: "", timer: false, metrics: false, unreported: false}}
    port_probe: {all_open: true}
    restore: {restore: {problems: [], restart_needed: false}}
    running_servers_info: {servers: []}
    server_info: {running: true, active_state: active, restart_due: false, reasons: []}
    standby: {standby: {restart_needed: false}}
    stat: {stat: {exists: false}}
    uri: {status: 200, json: []}

# Situations. Each is merged into the usual one.
limit: {vars: {ansible_play_hosts: [minio1], ansible_play_hosts_all: [minio1]}}
left_out: {vars: {__minio_server_kept: {skipped: true}}}
ignored_deny:
  results:
    bucket_policy_info: {error: "", policies: {data: &denying {Statement: [{Effect: Deny, Principal: "*", Action: s3:*, Resource: "arn:aws:s3:::data/*"}]}}}
old_deny:
  vars: {groups: {minio_old: [minio3]}}
  results: {manifest_info: {manifest: {buckets: [{name: data, policy: *denying}, {name: other}]}}}
saved_webhook: {results: {restore: {restore: {restart_needed: true}}}}
vip: {vars: {minio_lb_address: 192.0.2.10}}
dropped: {vars: {minio_tls_rotation_until: dropped}}
drained_on_balancer: {vars: {groups: {minio_lb: [minio2]}}, hosts: {minio2: {vars: {minio_lb_drained: [minio3]}}}}
firewalld: {results: {host_facts: {facts: {firewalld: true}}}}
vpn: {vars: {minio_vpn: true}}
proxy: {vars: {minio_http_proxy: "http://proxy:3128"}}
encrypted: {vars: {minio_server_encryption: all}}
plain: {results: {host_facts: {facts: {encryption: {plain: true}}}}}
unpatched: {vars: {minio_release_corrections: []}}
no_parity: {vars: {minio_server_parity: 0}}
two_drives: {vars: {minio_server_drives: [{path: /mnt/minio/drive1}, {path: /mnt/minio/drive2}]}}
own_tls: {vars: {minio_tls_source: files}}
user: {vars: {minio_configure_manifest: {users: [{name: ocr}]}}}
account: {vars: {minio_credentials: root}}
client_dir: {vars: {minio_credentials: root, minio_credentials_dir: /srv/client}}
check:
  vars: {ansible_check_mode: true}
receiver: {vars: {minio_prometheus_receivers: [{name: ops, webhook: {url: "https://example.com/hook"}}]}}
acme: {vars: {minio_lb_acme_names: [s3.example.com]}}
archive: {vars: {minio_backup_restore_archive: a.tar.cms}}
successor: {vars: {minio_accounts: [{access_key: old, successor: new}]}}
no_repository: {results: {uri: {status: -1}}}
small: {results: {host_facts: {facts: {cores: 1}}}}
skewed: {hosts: {minio2: {results: {host_facts: {facts: {time: {start: 1010.5, end: 1010.6}}}}}}}
stray_master: {vars: {minio_master_secret: "kV4v0m7sQp2XzR9cWb1LtY6nHd3FgJ8aUe5i\n"}}
blank: {results: {host_facts: {facts: {cluster: "", release: null}}}}
other_kms: {results: {host_facts: {facts: {encryption: {service: KES, digest: "", previous: []}}}}}
newer: {vars: {minio_release: RELEASE.2025-09-07T16-13-09Z}, results: {server_info: {running_release: RELEASE.2026-02-12T20-18-48Z}}}
unknown: {results: {server_info: {running_release: RELEASE.2020-01-01T00-00-00Z}}}
node_stopped: {hosts: {minio2: {results: {server_info: {running: false, active_state: inactive}}}}}
installed: {results: {member_info: {member: {installed: true}}}}
our_server: {results: {host_facts: {facts: {programs: {minio: {ours: true}}}}}}
host_gone:
  results:
    member_info: {member: {installed: true, record: {members: {minio1: {address: 192.0.2.11}, gone: {address: 192.0.2.99, parts: [exporter]}}}}}
two_pools:
  vars:
    minio_topology_pool: 1
    minio_server_pools: [{hosts: [minio1], drives: [/mnt/minio/drive1]}, {hosts: [minio2, minio3], drives: [/mnt/minio/drive1]}]
  results:
    cluster_info:
      info: {pools: [{index: 0, name: a, state: serving, total: 100, free: 70}, {index: 1, name: b, state: serving, total: 100, free: 70}]}
    pool_content_info:
      content: {drives: 1, uploads: 0, settings: {}, objects: &none {count: 0, names: []}, nested: *none}
one_upstream: {hosts: {minio2: {results: {server_info: {running_release: RELEASE.2026-02-12T20-18-48Z}}}}}
one_unknown: {hosts: {minio2: {results: {server_info: {running_release: null}}}}}
open_upload: {results: {pool_content_info: {content: {uploads: 1}}}}
offsite: {vars: {minio_backup_offsite: {endpoint: "https://example.com", access_key: a, secret_key: b, bucket: far}}}
new_drive:
  vars: {minio_topology_host: minio1, minio_topology_drive: /mnt/minio/drive1}
  results:
    cluster_info:
      info:
        drives:
          - {endpoint: "https://minio2:9001/mnt/minio/drive1", state: ok, healing: false}
          - {endpoint: "https://minio3:9001/mnt/minio/drive1", state: ok, healing: false}
    host_facts:
      facts:
        drives:
          - path: /mnt/minio/drive1
            mounted: true
            mount: {number: "8:16", source: /dev/sdb}
            device: {block: true, number: "8:32", path: /dev/sdc, signature: ""}
            format_json: {deployment_id: d}
old_server:
  vars: {ansible_play_hosts_all: [minio1], minio_adopt_hosts: [192.0.2.21, 192.0.2.22]}
  results:
    running_servers_info:
      servers:
        - <<: &old {port: 9000, console_port: 0, tls: false, user: minio, group: minio, root_user: admin, root_password: secret, environment: {},
                    kept_by: {kind: docker, name: old}, volumes: ["http://old{1...2}/data"]}
          pid: 1
          drives: [{path: /data, directory: /srv/a, mounted: false, format_error: "", format_json: {deployment_id: d, backend: xl, this: a, sets: [[a, b]]}}]
        - <<: *old
          pid: 2
          drives: [{path: /data, directory: /srv/b, mounted: false, format_error: "", format_json: {deployment_id: d, backend: xl, this: b, sets: [[a, b]]}}]
moving:
  vars:
    minio_move_from: {host: minio3, deployment: d, drives: {/mnt/minio/drive1: /srv/data}, kept_by: {kind: systemd, name: old.service}}
  results: {command: {rc: 0, stdout_lines: [root]}}
linked: {results: {manifest_info: {manifest: {site_replication: [{name: new}]}}}}
cutover: {vars: {minio_move_switch: true}}
awx:
  vars:
    __minio_awx_found: {credentials: [], notifications: []}
image: {vars: {minio_awx_image: example.com/minio}}
# The host's certificate is valid for 36500 days.
issued:
  results:
    host_facts:
      facts:
        certificates:
          certificate: |
            -----BEGIN CERTIFICATE-----
            MIIBODCB66ADAgECAhQJsuLFsjAzdEoz33jPPPRy+Q2z/zAFBgMrZXAwETEPMA0G
            A1UEAwwGbWluaW8xMCAXDTI2MTIyOTAwNDkyM1oYDzIxMjYxMjA1MDA0OTIzWjAR
            MQ8wDQYDVQQDDAZtaW5pbzEwKjAFBgMrZXADIQCYdKA5NmNHphDqihjeeeqMxm/7
            OvPHpF9FZCfyPZVjlKNTMFEwHQYDVR0OBBYEFLWa7e4/Hp3/F+wx0mH49firKrTB
            MB8GA1UdIwQYMBaAFLWa7e4/Hp3/F+wx0mH49firKrTBMA8GA1UdEwEB/wQFMAMB
            Af8wBQYDK2VwA0EAuvwsibqT+hchgRP8EGr9/YZCU7+anta4I5kVFpTmdTptylWv
            NtaftlhgigMNXYaRdjIkXnfEHrPpZRaF9OA7CA==
            -----END CERTIFICATE-----
