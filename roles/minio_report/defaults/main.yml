---
# --- verify.yml --------------------------------------------------------------------------------------------------------

# Verification fails if a served certificate expires in fewer days than this.
minio_verify_certificate_days: 14

# Seconds without progress to wait for pending repairs, for example after a restart. Verification fails if objects still have reduced redundancy afterwards.
minio_verify_repair_timeout: 120

# A JSON file on the controller for the results of all checks, for example for a CI pipeline. Empty: no file is written.
minio_verify_report: ""

# --- report.yml --------------------------------------------------------------------------------------------------------

# Path of the HTML report on the controller, and the time range of its charts in hours.
minio_report_path: "{{ inventory_dir }}/.reports/{{ minio_cluster_name }}.html"
minio_report_hours: 24

# Whether the report includes configuration drift. To find it, every bucket, user and policy of the manifest is read from the cluster.
minio_report_drift: true

# --- diagnose.yml ------------------------------------------------------------------------------------------------------

# Path of the support bundle on the controller. Each run of diagnose.yml overwrites it.
minio_diagnose_path: "{{ inventory_dir }}/.reports/{{ minio_cluster_name }}-diagnosis.tar.gz"
# Hours of logs to collect.
minio_diagnose_hours: 24

# Instead of the support bundle, show who has written and deleted this BUCKET/KEY, BUCKET/PREFIX/ or BUCKET.
minio_diagnose_object: ""

# Whether diagnose.yml fails after writing the support bundle. In an AWX workflow it always fails,
# because AWX would otherwise report success for a workflow whose earlier step failed.
minio_diagnose_fail: false

# --- report.yml and diagnose.yml ---------------------------------------------------------------------------------------

# A directory on the hosts for a copy of the HTML report and the support bundle, because AWX deletes a job's files. Empty: keep them only on the controller.
minio_report_keep_dir: "{{ '/var/lib/oracle1-minio/reports' if awx_job_id is defined else '' }}"
