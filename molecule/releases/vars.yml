---
# This file describes only the test hosts. All other variables come from the sample inventory of the collection release under test.
minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/vdb
    format: true
minio_preflight_resources: warn
# Leave Grafana out. Nothing listens at this address, so the scenario never contacts Grafana's package repository.
minio_grafana_required: false
grafana_apt_key: http://127.0.0.1:8099/gpg.key
