---
__minio_lb_removed_packages:
  Debian: [nginx, nginx-common]
  RedHat: [nginx, nginx-core]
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

# Worker processes and listen backlog.
__minio_lb_worker_processes: auto
__minio_lb_reuseport: false
__minio_lb_accept_backlog: 4096

# Number of idle connections to the nodes that each nginx worker keeps open.
__minio_lb_keepalive_connections: 64
# Seconds until nginx closes an idle connection to a node (MinIO itself waits 30 s or more). Keep it
# short, because draining a node waits for these connections to close.
__minio_lb_keepalive_timeout: 5
__minio_lb_socket_keepalive: true

# The exploit-blocking rules. nginx gets those that the nodes' releases need.
__minio_lb_rules_file: rules.yml
# Directory with one marker file per drained node. It is in /etc/nginx so that SELinux lets nginx read it, and so that it survives a reboot.
__minio_lb_drained_dir: /etc/nginx/minio_lb_drained
# Directory in which the watchdog marks nodes that are back but not ready for requests yet. SELinux lets nginx read it, because systemd creates it
# and its path begins with /run/nginx.
__minio_lb_returning_dir: /run/nginx_minio_returning
__minio_lb_settings_file: /etc/nginx/minio_lb.json

# minio_lb_disk.py writes this file to tell nginx that its disk is nearly full.
__minio_lb_disk_full_mark: /run/nginx_minio_disk/full

# Marker file for a stopped cluster. While it exists, nginx responds with 503 and a Retry-After header of __minio_lb_retry_after seconds.
__minio_lb_stopped_mark: /etc/nginx/minio_lb_stopped
__minio_lb_retry_after: 60

# While this file exists, nginx asks minio-lb-hold.service about each request, and waits for the response.
__minio_lb_hold_switch: /run/nginx_minio_hold/on

# Timestamp file, touched when the socket unit opens the ports. If its unit file is newer, it is restarted.
__minio_lb_listening_stamp: /run/minio_lb.listening

# Timestamp file, touched when nginx starts or reloads. If a configuration file is newer, nginx is reloaded.
__minio_lb_stamp: /run/minio_lb.loaded

# The same for keepalived.
__minio_lb_address_stamp: /run/minio_lb_address.loaded

__minio_lb_ciphers: >-
  ECDHE-ECDSA-AES128-GCM-SHA256:ECDHE-RSA-AES128-GCM-SHA256:ECDHE-ECDSA-AES256-GCM-SHA384:ECDHE-RSA-AES256-GCM-SHA384:ECDHE-ECDSA-CHACHA20-POLY1305:ECDHE-RSA-CHACHA20-POLY1305
