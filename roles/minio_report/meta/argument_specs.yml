---
argument_specs:
  main:
    short_description: One page about the cluster, with charts
    description:
      - Gathers what the cluster, its hosts and its Prometheus say, compares the cluster with its manifest, and writes one page of HTML on
        the controller that needs nothing else. A host that is away is shown, not fatal.
      - 'C(tasks_from=verify) proves that the cluster serves: health and certificate of every node and load balancer, nodes, drives, quorum and
        releases, and an object that is written, read back and deleted. It fails with the reason and the last log lines of the unit.'
      - C(tasks_from=diagnose) collects logs, drives, versions and configurations of every host in one archive, without secrets.
    options:
      minio_verify_certificate_days:
        description: C(verify.yml) fails if a certificate is valid for fewer days than this.
        type: int
        default: 14
      minio_verify_repair_timeout:
        description: Seconds that C(verify.yml) waits for pending repairs. It fails if objects still lack redundancy then.
        type: int
        default: 120
      minio_verify_report:
        description: A JSON file on the controller for the list of checks. Empty for none.
        type: str
        default: ""
      minio_report_path:
        description: The page, a file on the controller. Its directory is made.
        type: path
        default: "{{ inventory_dir }}/.reports/{{ minio_cluster_name }}.html"
      minio_report_hours:
        description: How many hours the charts go back.
        type: float
        default: 24
      minio_report_drift:
        description: Whether the cluster is compared with the manifest.
        type: bool
        default: true
      minio_diagnose_path:
        description: The archive, a file on the controller that every run replaces. Its directory is made.
        type: path
        default: "{{ inventory_dir }}/.reports/{{ minio_cluster_name }}-diagnosis.tar.gz"
      minio_diagnose_hours:
        description: How many hours of the journals are read.
        type: int
        default: 24
      minio_diagnose_fail:
        description: Whether the playbook fails when the archive is made. In a workflow of AWX, where it follows a step that failed, it always does.
        type: bool
        default: false
      minio_report_keep_dir:
        description: A directory on the hosts to which page and archive are copied, as in AWX, which deletes the files of a job. Empty for none.
        type: str
        default: "{{ '/var/lib/oracle1-minio/reports' if awx_job_id is defined else '' }}"
