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
  # Consecutive failed TCP connections to a host, at five a second, before the other hosts fence its server (block connections to it).
  gone_after: 5
  # Consecutive probe timeouts before the server's own node kills it.
  kill_after: 3
  # Consecutive probe timeouts before the other hosts fence the server, with minio_watchdog_fence.
  fence_after: 4
  # Consecutive successful probes before a node unblocks a fenced server. Higher than kill_after, so that the server is killed first. Hosts that are only load
  # balancers use `settle` instead.
  lift_after: 5
  # Consecutive probes, one a second, in which a returning server must report write quorum before load balancers use it again.
  # For the patched server 5 are enough.
  settle: 17
  # Clock skew in seconds, against all other servers, at which load balancers stop using a server. 0 disables the check.
  # Use at least 5: the Date header has whole seconds, and responses can be late.
  clock: 10
