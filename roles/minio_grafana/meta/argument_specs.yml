---
argument_specs:
  main:
    short_description: Grafana with the data source and dashboards of a MinIO cluster
    description:
      - The maintained role C(grafana.grafana.grafana) brings repository, package, configuration and service; this one adds
        data source, folder and dashboards as provisioning files, the home dashboard, and a password from the master secret.
      - Its variables, for example C(grafana_version), C(grafana_apt_repo_uri) or C(grafana_yum_repo) for a mirror, work here, too.
      - Needs gathered facts (C(min)) and, on the controller, the collection C(grafana.grafana).
    options:
      minio_grafana_install:
        description: Whether Grafana is installed. With V(false), only provisioning files are written for one that exists. One that this role
          installed earlier stays.
        type: bool
        default: true
      minio_grafana_required:
        description:
          - Whether a host fails that has no Grafana and does not reach the packages' repository. With V(false) it says so in one
            line and goes without.
        type: bool
        default: true
      minio_grafana_listen_address:
        description: Address that Grafana listens on.
        type: str
        default: "0.0.0.0"
      minio_grafana_admin_user:
        description: Name of the first administrator.
        type: str
        default: admin
      minio_grafana_admin_password:
        description: Password of the first administrator. A changed one arrives with the next run.
        type: str
        no_log: true
      minio_grafana_settings:
        description: Further settings of C(grafana.ini) by section. They win over the role's own.
        type: dict
        default: {}
      minio_grafana_prometheus_url:
        description: Where Grafana asks Prometheus. By default the Prometheus on the same host.
        type: str
      minio_grafana_prometheus_authority:
        description: >-
          Certificate of the authority that Prometheus has its own from, as text. By default the cluster's authority. Empty if Grafana's host trusts it already.
        type: str
      minio_grafana_provisioning_dir:
        description: Directory that Grafana provisions itself from.
        type: path
        default: /etc/grafana/provisioning
      minio_grafana_dashboards_dir:
        description: Directory for the dashboards' JSON. Holds nothing else.
        type: path
        default: /etc/grafana/minio_dashboards
      minio_grafana_group:
        description: Group that may read the provisioning files.
        type: str
        default: grafana
      minio_grafana_service:
        description: Unit to restart after a change, as Grafana reads data sources when it starts. Empty for none.
        type: str
        default: grafana-server

  leave:
    short_description: Internal. Remove the data source, and stop Grafana if this role installed it

  remove:
    short_description: Internal. Remove the data source and dashboards, and uninstall Grafana if this role installed it
