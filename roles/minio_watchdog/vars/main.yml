---
__minio_watchdog_unit: minio-watchdog.service
__minio_watchdog_unit_file: /etc/systemd/system/{{ __minio_watchdog_unit }}
__minio_watchdog_program: /usr/local/lib/minio_watchdog/minio_watchdog.py
__minio_watchdog_settings: /etc/minio_watchdog.json
# What minio_lb writes on a balancer, and where its nginx looks for the servers that come back.
__minio_watchdog_balancer: /etc/nginx/minio_lb.json
__minio_watchdog_run_dir: /run/nginx_minio_returning
__minio_watchdog_packages: [nftables, "{{ {'RedHat': 'iproute'}[ansible_facts.os_family] | default('iproute2') }}"]

# Seconds that a server may take to answer that it lives. It is asked every second, or as soon as it has failed to answer.
__minio_watchdog_timeout: 1.5
# Times in a row, five times a second, that a host must have taken no connection until the others fence its server.
__minio_watchdog_gone_after: 5
# Times in a row that a server must have been silent until its own node kills it, and until the others fence it where they may.
__minio_watchdog_kill_after: 3
__minio_watchdog_fence_after: 4
# Times in a row that a fenced server must have answered until nodes speak with it again. Its own node kills it before.
__minio_watchdog_lift_after: 5
# Times in a row, once a second, that a server that was fenced or has refused must have said that it has its write quorum until a
# balancer sends it requests again. The patched server needs 5.
__minio_watchdog_settle: 17
# Seconds by which the clock of one server may differ from all others' until balancers send it no requests; 0 for any. Not below 5: the
# answers' dates have whole seconds, and some arrive late.
__minio_watchdog_clock_seconds: 10
