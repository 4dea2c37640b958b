---
__minio_watchdog_unit: minio-watchdog.service
__minio_watchdog_unit_file: /etc/systemd/system/{{ __minio_watchdog_unit }}
__minio_watchdog_program: /usr/local/lib/minio_watchdog/minio_watchdog.py
__minio_watchdog_settings: /etc/minio_watchdog.json
# The settings file that the role minio_lb writes on a load balancer.
__minio_watchdog_balancer: /etc/nginx/minio_lb.json
# Directory in which the watchdog marks the MinIO servers that nginx must avoid.
__minio_watchdog_run_dir: /run/nginx_minio_returning
__minio_watchdog_packages: [nftables, "{{ {'RedHat': 'iproute'}[ansible_facts.os_family] | default('iproute2') }}"]

__minio_watchdog_limits:
  # Timeout of a liveness probe in seconds. Each server is probed once a second, and again at once after a timeout.
  timeout: 1.5
  # After this many consecutive failed TCP connections, a host counts as unreachable, and the other
  # hosts block connections to its MinIO server. The watchdog tries five times a second.
  gone_after: 5
  # Number of consecutive probe timeouts after which the watchdog kills the MinIO server on its own node.
  kill_after: 3
  # Number of consecutive probe timeouts after which the other hosts block connections to a hung MinIO server, if minio_watchdog_fence is true.
  fence_after: 4
  # A node unblocks a MinIO server after this many consecutive successful probes. Keep it above
  # `kill_after`, so that a hung server is killed first. Dedicated load balancers use `settle`
  # instead.
  lift_after: 5
  # After an outage, load balancers use a MinIO server again once it reports write quorum in this
  # many consecutive probes (one a second). A build with this collection's patches needs only 5.
  settle: 17
  # Load balancers stop using a server whose clock differs from all others by this many seconds. Use
  # at least 5: the Date header has whole seconds, and responses can be late.
  # 0 disables the check.
  clock: 10
