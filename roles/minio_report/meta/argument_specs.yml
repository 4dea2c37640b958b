---
argument_specs:
  main:
    short_description: Write an HTML report about the cluster, with charts
    description:
      - Collects data from the cluster, its hosts and Prometheus, compares the cluster with the manifest, and writes a self-contained HTML
        page on the controller. An unreachable host is listed in the report and does not fail the run.
      - C(tasks_from=verify) checks the health and certificate of every node and load balancer, as well as drives, quorum and releases.
        It also writes, reads and deletes a test object. A failure shows the reason and the last log lines of the systemd unit.
      - C(tasks_from=diagnose) collects logs, drives, versions and configurations of every host in one archive, without secrets.
    options:
      minio_verify_certificate_days:
        description: C(verify.yml) fails if a certificate is valid for fewer days than this.
        type: int
        default: 14
      minio_verify_repair_timeout:
        description: Seconds without progress that C(verify.yml) waits for pending repairs. It fails if objects still have reduced redundancy afterwards.
        type: int
        default: 120
      minio_verify_report:
        description: A JSON file on the controller for the results of all checks. If empty, no file is written.
        type: str
        default: ""
      minio_report_path:
        description: Path of the HTML report on the controller. Its directory is created if needed.
        type: path
        default: "{{ inventory_dir }}/.reports/{{ minio_cluster_name }}.html"
      minio_report_hours:
        description: Time range of the report's charts, in hours.
        type: float
        default: 24
      minio_report_drift:
        description: Whether the report includes configuration drift, that is, differences between the cluster and the manifest.
        type: bool
        default: true
      minio_diagnose_path:
        description: Path of the diagnostic archive on the controller. Every run overwrites it. Its directory is created if needed.
        type: path
        default: "{{ inventory_dir }}/.reports/{{ minio_cluster_name }}-diagnosis.tar.gz"
      minio_diagnose_hours:
        description: Hours of systemd journal to include in the diagnostic archive.
        type: int
        default: 24
      minio_diagnose_object:
        description: Instead of the archive, show who has written and deleted this V(BUCKET/KEY), V(BUCKET/PREFIX/) or V(BUCKET).
        type: str
        default: ""
      minio_diagnose_fail:
        description: Whether C(diagnose.yml) fails after it has written the archive. In an AWX workflow it always fails, because it follows a failed step.
        type: bool
        default: false
      minio_report_keep_dir:
        description: A directory on the hosts for a copy of the report and the archive, because AWX deletes a job's files. If empty, no copy is made.
        type: str
        default: "{{ '/var/lib/oracle1-minio/reports' if awx_job_id is defined else '' }}"

  verify:
    short_description: Check the health of the cluster and run an S3 round trip
    description: Call it with C(include_role) and the option C(tasks_from).

  diagnose:
    short_description: Collect logs and configuration of all hosts in one archive
    description: Call it with C(include_role) and the option C(tasks_from).

  changes:
    short_description: Internal. Show who has written and deleted an object
    description: The playbook C(diagnose.yml) calls it if C(minio_diagnose_object) is set.

  status:
    short_description: Internal. Show the cluster's status on one screen
    description: The role P(oracle1.minio.minio_operations#role) calls it.

  redundancy:
    short_description: Internal. Check each node for objects with reduced redundancy
    description: Registers the result of M(oracle1.minio.redundancy_info) as C(__minio_report_redundancy).
