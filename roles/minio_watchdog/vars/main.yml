---
__minio_watchdog_unit: minio-watchdog.service
__minio_watchdog_unit_file: /etc/systemd/system/{{ __minio_watchdog_unit }}
__minio_watchdog_program: /usr/local/lib/minio_watchdog/minio_watchdog.py
__minio_watchdog_settings: /etc/minio_watchdog.json
# The settings file that minio_lb writes on a load balancer, and the directory in which nginx looks up the servers to avoid.
__minio_watchdog_balancer: /etc/nginx/minio_lb.json
__minio_watchdog_run_dir: /run/nginx_minio_returning
__minio_watchdog_packages: [nftables, "{{ {'RedHat': 'iproute'}[ansible_facts.os_family] | default('iproute2') }}"]

__minio_watchdog_limits:
  # Timeout of a liveness probe in seconds. Each server is probed once a second, and again at once after a timeout.
  timeout: 1.5
  # Number of consecutive failed TCP connections to a host (five attempts a second) after which the other hosts block connections to its MinIO server.
  gone_after: 5
  # Number of consecutive probe timeouts after which the watchdog kills the MinIO server on its own node.
  kill_after: 3
  # Number of consecutive probe timeouts after which the other hosts block connections to a hung MinIO server, if minio_watchdog_fence is true.
  fence_after: 4
  # Number of consecutive successful probes after which a node allows connections to a blocked MinIO server again. It is above kill_after, so that the hung
  # process is killed first. Hosts that are only load balancers use `settle` instead.
  lift_after: 5
  # Number of consecutive probes (one a second) in which a MinIO server that was down must report write quorum before load balancers use it again. A build with
  # this collection's patches needs only 5.
  settle: 17
  # Clock skew in seconds, against all other servers, at which load balancers stop using a server. 0 disables the check.
  # Use at least 5: the Date header has whole seconds, and responses can be late.
  clock: 10
