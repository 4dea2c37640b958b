---
bugfixes:
  - >-
    ``requirements.txt`` keeps ansible-core below 2.23, which cannot manage hosts with Python 3.9, such as RHEL 9.
  - >-
    minio_preflight - a host with Python 3.7 or 3.8 is named as too old. It got advice about SSH.
  - >-
    minio_watchdog - the service could hang when it was stopped, and then left a node fenced.
  - >-
    minio_grafana - the run fails if Grafana has not taken the new admin password. It recorded success if the first admin was deleted or
    demoted.
  - >-
    ``make demo``, ``make test`` and ``make bundle`` work where ``python3`` is older than 3.15 and Go is missing.
