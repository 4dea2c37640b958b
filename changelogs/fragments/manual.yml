---
minor_changes:
  - The archive includes the manual. Its new page ``docs/known_issues.md`` lists open faults with their workarounds.
bugfixes:
  - The manual lists the checks to run after an update. It says that reads stop with write quorum in most layouts, that a move to Silo drops
    the data integrity patches, and that a new audit webhook needs ``restart.yml``.
  - minio_prometheus - alerts link to a runbook that Prometheus serves. The former default of ``minio_prometheus_runbook_url`` did not exist.
  - minio_prometheus - links in notifications use the IP address in ``ansible_host`` if the inventory name has no domain, except with your own certificates.
  - report.yml - the capacity chart shows no forecast from less than an hour of metrics. It contradicted the tile "Days until full".
