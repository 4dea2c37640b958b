---
__minio_lb_packages:
  Debian: [nginx]
  RedHat: [nginx]
__minio_lb_removed_packages:
  Debian: [nginx, nginx-common]
  RedHat: [nginx, nginx-core]
__minio_lb_selinux: "{{ (ansible_facts.selinux | default({}, true)).status | default('disabled') == 'enabled' }}"
__minio_lb_selinux_packages:
  Debian: [policycoreutils-python-utils]
  RedHat: [python3-libsemanage, policycoreutils-python-utils]
__minio_lb_user:
  Debian: www-data
  RedHat: nginx

# Maximum number of attempts to forward a request to a node.
__minio_lb_tries: 3
# Seconds that nginx waits for a connection to a node.
__minio_lb_connect_timeout: 2
# Seconds for which nginx skips a node after it fails.
__minio_lb_fail_timeout: 1

# Seconds that running transfers get to finish after an nginx reload.
__minio_lb_shutdown_timeout: 3600

# Seconds for which nginx keeps reading and discarding the body of a rejected request, so that the client receives the error.
__minio_lb_lingering_time: 3600

# Maximum seconds that requests are held while all nodes restart at once. Must stay below the client timeout, which is 60 s in most SDKs.
__minio_lb_hold_timeout: 45

# Buffer sizes per connection in KiB: responses, request bodies and TLS records. nginx's default of 4 KiB loses most of the throughput.
__minio_lb_buffer_kib: 64
__minio_lb_body_buffer_kib: 64
__minio_lb_ssl_buffer_kib: 16

# While a node is drained, nginx buffers PUT bodies up to this size in KiB, so that it can retry
# them: a restarting node can make writes fail on the other nodes. The size covers most clients'
# multipart parts (5 to 16 MiB). Bodies above the normal limit, minio_lb_repeat_kib, go to disk.
__minio_lb_repeat_drained_kib: 16384

# Whether nginx buffers responses for slow clients, in memory only.
__minio_lb_buffering: false

# Worker processes, open file limit and listen backlog. Every client connection also needs a connection to a node.
__minio_lb_worker_processes: auto
__minio_lb_open_files: "{{ 2 * minio_lb_worker_connections | int + 384 }}"
__minio_lb_reuseport: false
__minio_lb_accept_backlog: 4096

# Number of idle connections to the nodes that each nginx worker keeps open.
__minio_lb_keepalive_connections: 64
# Seconds until nginx closes an idle connection to a node (MinIO itself waits 30 s or more). Keep it
# short, because draining a node waits for these connections to close.
__minio_lb_keepalive_timeout: 5
__minio_lb_socket_keepalive: true

__minio_lb_layout: >-
  {{ __minio_nodes | oracle1.minio.lb_layout(hostvars, minio_lb_drained, __minio_addresses) }}
# The exploit-blocking rules from files/rules.yml that the nodes' current release or their target release needs.
__minio_lb_rules: >-
  {{ lookup('ansible.builtin.file', role_path ~ '/files/rules.yml') | from_yaml
  | oracle1.minio.release_rules(__minio_release_builds.entries, __minio_release, __minio_lb_node_status.up, hostvars,
  __minio_lb_asked.results | default([])) }}
# Whether nginx completes a request after its client disconnects. It is needed for MinIO releases in which a cancelled write can destroy the object that it
# overwrites (bug DATA-1 in docs/patches.md).
__minio_lb_ignore_client_abort: >-
  {{ [{'closes': ['DATA-1']}]
  | oracle1.minio.release_rules(__minio_release_builds.entries, __minio_release, __minio_lb_node_status.up, hostvars,
  __minio_lb_asked.results | default([])) | length > 0 }}
__minio_lb_node_status: "{{ __minio_nodes | oracle1.minio.lb_node_status(__minio_down, hostvars) }}"
# Base domains of virtual-host style requests.
__minio_lb_domains: "{{ (minio_server_settings.MINIO_DOMAIN | default('') or minio_domain or '') | split(',') | select }}"
# The addresses that nginx listens on. They always include 127.0.0.1, which the roles use for their own requests to the load balancer.
__minio_lb_addresses: >-
  {{ minio_lb_listen_addresses + ([] if ['0.0.0.0', '127.0.0.1'] | intersect(minio_lb_listen_addresses) else ['127.0.0.1']) }}
# Directory with one marker file per drained node. It is in /etc/nginx so that SELinux lets nginx read it, and so that it survives a reboot.
__minio_lb_drained_dir: /etc/nginx/minio_lb_drained
# Directory in which the watchdog marks nodes that are back but not ready for requests yet. SELinux lets nginx read it, because systemd creates it
# and its path begins with /run/nginx.
__minio_lb_returning_dir: /run/nginx_minio_returning
__minio_lb_settings_file: /etc/nginx/minio_lb.json
# Settings that the module oracle1.minio.lb_drain and minio_lb_disk.py read on the load balancer.
__minio_lb_settings:
  directory: "{{ __minio_lb_drained_dir }}"
  port: "{{ minio_server_api_port | int }}"
  addresses: "{{ __minio_lb_layout.addresses }}"
  groups: "{{ __minio_lb_layout.groups[1:] | map(attribute='drained') }}"
  hold: "{{ __minio_lb_hold_unit }}"
  stopped: "{{ __minio_lb_stopped_mark }}"
  logs: "{{ [minio_lb_access_log, '/var/log/nginx/error.log'] | select | list }}"
  log_mib: "{{ minio_lb_log_mib | int }}"
  disk_full: "{{ __minio_lb_disk_full_mark }}"

# The script that a timer runs to rotate oversized logs, and to tell nginx when its disk is nearly full.
__minio_lb_disk_program: /usr/local/lib/minio_lb_disk.py
__minio_lb_disk_unit: /etc/systemd/system/minio-lb-disk
__minio_lb_disk_timer: {name: minio-lb-disk.timer}
__minio_lb_disk_full_mark: /run/nginx_minio_disk/full

# Marker file for a stopped cluster. While it exists, nginx responds with 503 and a Retry-After header of __minio_lb_retry_after seconds.
__minio_lb_stopped_mark: /etc/nginx/minio_lb_stopped
__minio_lb_retry_after: 60

# The systemd unit that pauses new client requests while all nodes restart at once. nginx sends it a subrequest for each request, and waits for the response.
__minio_lb_hold_unit: minio-lb-hold.service
__minio_lb_hold_program: /usr/local/lib/minio_lb_hold.py
__minio_lb_hold_switch: /run/nginx_minio_hold/on

# The socket unit keeps the listening ports open while nginx restarts.
__minio_lb_socket_unit: minio-lb.socket
# Timestamp file, touched when the socket unit opens the ports. If its unit file is newer, it is restarted.
__minio_lb_listening_stamp: /run/minio_lb.listening

__minio_lb_drop_in: /etc/systemd/system/nginx.service.d/minio_lb.conf
__minio_lb_stop_program: /usr/local/lib/minio_lb_stop.py
# Timestamp file, touched when nginx starts or reloads. If a configuration file is newer, nginx is reloaded.
__minio_lb_stamp: /run/minio_lb.loaded

# The keepalived unit for the virtual IP (VIP). It has its own name and configuration file, so that another keepalived on this host is not affected.
__minio_lb_address_unit: minio-lb-address.service
__minio_lb_address_config: /etc/keepalived/minio_lb.conf
__minio_lb_address_stamp: /run/minio_lb_address.loaded
__minio_lb_leave_program: /usr/local/lib/minio_lb_leave.py
# After a VIP failover, this service resets the client connections of the failed load balancer.
__minio_lb_clients_unit: minio-lb-clients.service
__minio_lb_clients_program: /usr/local/lib/minio_lb_clients.py
# This service restarts keepalived when one of its interfaces returns.
__minio_lb_watch_unit: minio-lb-watch.service
__minio_lb_watch_dir: /usr/local/lib/minio-lb-watch
__minio_lb_watch_program: "{{ __minio_lb_watch_dir }}/minio_lb_watch.py"
__minio_lb_vrrp_library: "{{ __minio_lb_watch_dir }}/vrrp.py"
__minio_lb_address_packages: [keepalived, nftables]
__minio_lb_vrrp: "{{ inventory_hostname | oracle1.minio.lb_vrrp(__minio_balancers, hostvars, __minio_addresses, minio_lb_address, minio_lb_interface) }}"

# The files of a load balancer, in the order in which they are written.
__minio_lb_files:
  - path: "{{ __minio_lb_stop_program }}"
    content: "{{ lookup('ansible.builtin.file', 'minio_lb_stop.py', rstrip=false) }}"
  - path: "{{ __minio_lb_drop_in | dirname }}"
    state: directory
  - path: "{{ __minio_lb_drop_in }}"
    content: "{{ lookup('oracle1.minio.template', 'drop-in.conf.j2') }}"
  - path: /etc/systemd/system/{{ __minio_lb_socket_unit }}
    content: "{{ lookup('oracle1.minio.template', 'minio-lb.socket.j2') }}"
  - path: "{{ __minio_lb_hold_program }}"
    content: "{{ lookup('ansible.builtin.file', 'minio_lb_hold.py', rstrip=false) }}"
  - path: /etc/systemd/system/{{ __minio_lb_hold_unit }}
    content: "{{ lookup('oracle1.minio.template', 'hold.service.j2') }}"
  - path: "{{ __minio_lb_disk_program }}"
    content: "{{ lookup('ansible.builtin.file', 'minio_lb_disk.py', rstrip=false) }}"
  - path: "{{ __minio_lb_disk_unit }}.service"
    content: "{{ lookup('oracle1.minio.template', 'disk.service.j2') }}"
  - path: "{{ __minio_lb_disk_unit }}.timer"
    content: "{{ lookup('oracle1.minio.template', 'disk.timer.j2') }}"
  - path: "{{ __minio_lb_drained_dir }}"
    state: directory
  - path: "{{ __minio_lb_settings_file }}"
    content: "{{ (__minio_lb_settings | to_nice_json ~ '\n') | string }}"
  - path: /etc/nginx/nginx.conf
    content: "{{ lookup('oracle1.minio.template', 'nginx.conf.j2') }}"
    validate: nginx -t -q -c %s
__minio_lb_nginx:
  name: nginx.service
  reads:
    - files: "{{ ['/etc/nginx/nginx.conf'] + ([minio_lb_certificate, minio_lb_certificate_key, __minio_ca_file] if __minio_tls else []) }}"
      stamp: "{{ __minio_lb_stamp }}"
      state: reloaded
    - files: ["{{ __minio_lb_drop_in }}"]
    - files: ["/etc/systemd/system/{{ __minio_lb_socket_unit }}"]
      stamp: "{{ __minio_lb_listening_stamp }}"
      unit: "{{ __minio_lb_socket_unit }}"
__minio_lb_stale: "{{ __minio_lb_kept.stale | default([]) }}"

__minio_lb_address_files:
  - path: "{{ __minio_lb_address_config | dirname }}"
    state: directory
  - path: "{{ __minio_lb_address_config }}"
    content: "{{ lookup('oracle1.minio.template', 'keepalived.conf.j2') }}"
    # keepalived --config-test has no useful exit status, so any output counts as an error.
    validate: sh -c '! keepalived --config-test --use-file %s 2>&1 | grep .'
  - path: "{{ __minio_lb_leave_program }}"
    content: "{{ lookup('ansible.builtin.file', 'minio_lb_leave.py', rstrip=false) }}"
  - path: "{{ __minio_lb_clients_program }}"
    content: "{{ lookup('ansible.builtin.file', 'minio_lb_clients.py', rstrip=false) }}"
  - {path: "{{ __minio_lb_watch_dir }}", state: directory}
  - path: "{{ __minio_lb_vrrp_library }}"
    content: "{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_node/vrrp.py', rstrip=false) }}"
  - path: "{{ __minio_lb_watch_program }}"
    content: "{{ lookup('ansible.builtin.file', 'minio_lb_watch.py', rstrip=false) }}"
  - path: /etc/systemd/system/{{ __minio_lb_watch_unit }}
    content: "{{ lookup('oracle1.minio.template', 'watch.service.j2') }}"
  - path: /etc/systemd/system/{{ __minio_lb_address_unit }}
    content: "{{ lookup('oracle1.minio.template', 'address.service.j2') }}"
  - path: /etc/systemd/system/{{ __minio_lb_clients_unit }}
    content: "{{ lookup('oracle1.minio.template', 'clients.service.j2') }}"
# needrestart comes with Ubuntu, and can be installed on Debian at any time.
__minio_lb_needrestart_file: /etc/needrestart/conf.d/minio_lb.conf
__minio_lb_needrestart_files:
  - {path: "{{ __minio_lb_needrestart_file | dirname }}", state: directory}
  - {path: "{{ __minio_lb_needrestart_file }}", content: "{{ lookup('ansible.builtin.file', 'needrestart.conf', rstrip=false) }}"}
__minio_lb_address_units:
  - name: "{{ __minio_lb_address_unit }}"
    reads:
      - files: ["{{ __minio_lb_address_config }}"]
        stamp: "{{ __minio_lb_address_stamp }}"
        state: reloaded
  - name: "{{ __minio_lb_clients_unit }}"
    reads:
      - files: ["{{ __minio_lb_clients_program }}", "/etc/systemd/system/{{ __minio_lb_clients_unit }}"]
  - name: "{{ __minio_lb_watch_unit }}"
    reads:
      - files: ["{{ __minio_lb_watch_program }}", "{{ __minio_lb_vrrp_library }}", "/etc/systemd/system/{{ __minio_lb_watch_unit }}"]
__minio_lb_address_stopped:
  - {name: "{{ __minio_lb_watch_unit }}", state: stopped}
  - {name: "{{ __minio_lb_address_unit }}", state: stopped}
  - {name: "{{ __minio_lb_clients_unit }}", state: stopped}

__minio_lb_acme_program: /usr/local/lib/minio_lb_acme.py
__minio_lb_acme_unit: /etc/systemd/system/minio-lb-acme
__minio_lb_acme_timer: {name: minio-lb-acme.timer, state: "{{ 'started' if minio_lb_acme_names else 'stopped' }}"}
__minio_lb_acme_files:
  - {path: "{{ __minio_lb_acme_dir }}", state: directory}
  - {path: "{{ __minio_lb_acme_dir }}/www", state: directory}
  - path: "{{ __minio_lb_acme_dir }}/order.json"
    content: "{{ ({'url': minio_lb_acme_url, 'email': minio_lb_acme_email, 'names': minio_lb_acme_names} | to_nice_json ~ '\n') | string }}"
  - {path: "{{ __minio_lb_acme_program }}", content: "{{ lookup('ansible.builtin.file', 'minio_lb_acme.py', rstrip=false) }}"}
  - {path: "{{ __minio_lb_acme_unit }}.service", content: "{{ lookup('oracle1.minio.template', 'acme.service.j2') }}"}
  - {path: "{{ __minio_lb_acme_unit }}.timer", content: "{{ lookup('oracle1.minio.template', 'acme.timer.j2') }}"}

__minio_lb_ciphers: >-
  ECDHE-ECDSA-AES128-GCM-SHA256:ECDHE-RSA-AES128-GCM-SHA256:ECDHE-ECDSA-AES256-GCM-SHA384:ECDHE-RSA-AES256-GCM-SHA384:ECDHE-ECDSA-CHACHA20-POLY1305:ECDHE-RSA-CHACHA20-POLY1305
