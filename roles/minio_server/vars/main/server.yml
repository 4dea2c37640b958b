---
__minio_server_account:
  name: "{{ minio_server_user }}"
  group: "{{ minio_server_group }}"
  groups: "{{ [__minio_tls_group] if __minio.tls else [] }}"
# systemd's start timeout for MinIO, in seconds. It must outlast a heal: in a rolling upgrade, node
# 1 becomes ready only after node 2 restarts, and node 2 first waits for node 1 to heal.
__minio_server_start_timeout: "{{ [2 * minio_server_heal_timeout | int, 600] | max }}"
# systemd's stop timeout for MinIO, in seconds.
__minio_server_stop_timeout: 120

# After a node starts, the role asks the admin API whether the drives are connected again. If the
# API refuses the query, the role waits this many seconds instead. MinIO tries to reconnect every 15
# seconds (a patched build every 2). 0 disables both the query and the wait.
__minio_server_settle_seconds: 17
# Seconds to wait until the node can stop without losing quorum.
__minio_server_guard_timeout: 120

# The CPU architectures for which MinIO binaries are needed: those of the nodes whose facts are known. If it is empty, the controller's architecture is used.
__minio_release_architectures: "{{ __minio.server.architectures }}"
__minio_release_wanted:
  - {component: server, release: "{{ __minio.release.name }}", architectures: "{{ __minio_release_architectures }}"}
  - {component: client, release: "{{ minio_release_client }}", architectures: "{{ __minio_release_architectures }}"}

__minio_server_fetched: "{{ minio_release_cache_dir }}/nodes/{{ __minio.server.checksum | split | first }}"

# Kernel settings for the nodes: only those that still help on kernel 5.10 and later. docs/hosts.md explains which of MinIO's recommendations are left out.
__minio_server_sysctl:
  vm.swappiness: 1
  vm.vfs_cache_pressure: 50
  vm.dirty_background_ratio: 3
  vm.dirty_ratio: 10
  net.core.somaxconn: 16384
  net.core.netdev_max_backlog: 16384
  net.core.rmem_max: 4194304
  net.core.wmem_max: 4194304
  net.ipv4.tcp_max_syn_backlog: 16384
  net.ipv4.tcp_slow_start_after_idle: 0
  net.ipv4.tcp_mtu_probing: 1
__minio_server_kernel_files:
  /sys/kernel/mm/transparent_hugepage/enabled: madvise
  /sys/kernel/mm/transparent_hugepage/defrag: defer+madvise
  /sys/kernel/mm/transparent_hugepage/khugepaged/max_ptes_none: 0

__minio_server_verbs:
  started: Start MinIO if it is stopped
  spared: Wait until the node is safe to stop
  held: Hold the requests of direct clients if the server is unpatched
  restarted: Restart MinIO once the node is safe to stop
  serving: Wait until MinIO is healthy and sees all drives

# The keys for encryption at rest: the `text` and the name of their `file`.
__minio_server_keys: "{{ lookup('oracle1.minio.encryption_keys') }}"
__minio_server_key_dir: /etc/minio

# The files of a node, in the order in which they are written. Several task files use them.
__minio_server_drive_files:
  - {path: /opt/minio, state: directory}
  - {path: /opt/minio/minio_drives.py, src: minio_drives.py}
  - {path: /etc/systemd/system/minio-drive@.service, template: minio-drive.service.j2}
  - {path: /etc/systemd/system/minio-dead-drives.service, template: minio-dead-drives.service.j2}
  - {path: /etc/udev/rules.d, state: directory}
  - {path: /etc/udev/rules.d/99-minio-drives.rules, template: drives.rules.j2}
  # The marker file of stop.yml. It is left over if the server was started by hand instead of by start.yml.
  - {path: /opt/minio/stopped, state: absent}
  - each: server.empty_drive_files
__minio_server_files:
  - files: "{{ __minio_server_drive_files }}"
  - {path: /usr/local/bin/minio, state: link, target: "{{ __minio.server.binary }}"}
  - only_with: server.uses_config
    files:
      - {path: /etc/minio, state: directory}
      # The server opens it with O_NOATIME, so it must own it. The unit still makes /etc read-only.
      - {path: /etc/minio/config.yml, template: config.yml.j2, owner: "{{ minio_server_user }}", group: "{{ minio_server_group }}", mode: "0400"}
  - each: server.key_files
  - files: "{{ __minio_trusted_proxy_files }}"
  # The default build reads this file for each graph of the console, so a change needs no restart.
  - only_with: monitors
    files:
      - {path: /etc/minio, state: directory}
      - {path: /etc/minio/console-prometheus.json, secret_template: console-prometheus.json.j2, group: "{{ minio_server_group }}", mode: "0640"}
  - {path: /etc/minio/console-prometheus.json, state: absent, unless: monitors}
  - {path: /etc/default/minio, secret_template: environment.j2, group: "{{ minio_server_group }}", mode: "0640"}
  - path: /etc/systemd/system/minio.service
    template: minio.service.j2
    # systemd only warns of a line that it cannot read. It names the line, so a warning from the user's directives on is an error.
    validate: >-
      sh -c 'd=$(mktemp -d) && u=$d/minio.service && cp %s $u && systemd-analyze verify $u 2>$d/said; r=$?; sed "s|$d/||" $d/said;
      n=$(sed -n "/^# minio_server_directives$/=" $u); for l in $(sed -n "s|^$u:\([0-9]*\):.*|\1|p" $d/said); do [ $l -gt ${n:-$l} ] && r=1; done;
      rm -r $d; exit $r'
# The block in /etc/hosts that lists the names of the nodes.
__minio_server_name_block:
  path: /etc/hosts
  state: block
  marker: MinIO nodes of {{ minio_cluster_name }}
# Files that destroy.yml removes. The systemd unit marks MinIO as installed by this collection. It is removed last, so that the
# next run can finish an interrupted removal.
__minio_server_removed:
  - "{{ __minio_server_name_block | combine({'content': ''}) }}"
  - {path: /etc/default/minio, state: absent}
  - {path: /etc/minio, state: absent}
  - {path: /usr/local/bin/minio, state: absent}
  # Keep the installation directory if MinIO was on this host before the collection managed it.
  - {path: "{{ __minio_server_install_dir }}", state: "{{ 'directory' if __minio_server_seen.facts.programs.minio.before else 'absent' }}"}
  - {path: /var/lib/minio-queue, state: absent}
  - {path: /etc/udev/rules.d/99-minio-drives.rules, state: absent}
  - {path: /etc/systemd/system/minio-dead-drives.service, state: absent}
  - {path: /etc/systemd/system/minio-drive@.service, state: absent}
  - {path: "{{ __minio_change_log }}", state: absent}
  - {path: /etc/systemd/system/minio.service, state: absent}
