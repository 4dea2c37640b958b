---
# --- verify.yml --------------------------------------------------------------------------------------------------------

# Red when a served certificate lives for fewer days than this.
minio_verify_certificate_days: 14

# Seconds to wait for pending repairs, such as those after a restart. Red when objects still lack redundancy then.
minio_verify_repair_timeout: 120

# On the controller: a JSON file with all checks, for a pipeline or a page. Empty: none is written.
minio_verify_report: ""

# --- report.yml --------------------------------------------------------------------------------------------------------

# On the controller: the page, and how many hours its charts go back.
minio_report_path: "{{ inventory_dir }}/.reports/{{ minio_cluster_name }}.html"
minio_report_hours: 24

# Whether the cluster is compared with the manifest, which reads every object of it.
minio_report_drift: true

# --- diagnose.yml ------------------------------------------------------------------------------------------------------

# On the controller: the archive, replaced by every run; and how many hours of logs it looks at.
minio_diagnose_path: "{{ inventory_dir }}/.reports/{{ minio_cluster_name }}-diagnosis.tar.gz"
minio_diagnose_hours: 24

# Whether the playbook fails when the archive is made. It does in a workflow of AWX, where it follows a step that failed: else the workflow
# would end well.
minio_diagnose_fail: false

# --- report.yml and diagnose.yml ---------------------------------------------------------------------------------------

# A directory on the hosts to which both copy what they have made. AWX deletes the files of a job. Empty: they stay on the controller.
minio_report_keep_dir: "{{ '/var/lib/oracle1-minio/reports' if awx_job_id is defined else '' }}"
