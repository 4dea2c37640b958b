---
# Variables that all Molecule scenarios share. A scenario's own variables are in molecule/NAME/vars.yml, and its hosts and groups in
# molecule/NAME/lab.json.
__molecule_state: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"
# The controller has the address .1 of the test network.
__molecule_controller: "{{ hostvars[groups['minio_server'][0]].ansible_host | regex_replace('\\.[0-9]+$', '.1') }}"
# The controller's cache, which the roles and tests/support/packages.py share.
__molecule_cache: ~/.cache/oracle1.minio
# The default scenario's image is one of lab/lab.py, perhaps a look-alike (lab/lookalikes/README.md), or a public one.
__molecule_image: "{{ lookup('env', 'MOLECULE_IMAGE') or 'oracle1-lab:bookworm' }}"
__molecule_is_public: "{{ __molecule_image is not match('oracle1-lab:') }}"
__molecule_is_lookalike: "{{ __molecule_image is match('oracle1-lab:(rocky|ubuntu)') }}"
# Red Hat's family gets Prometheus from archives, for which molecule/shared/archives.yml has stand-ins.
__molecule_needs_archives: "{{ __molecule_image is match('oracle1-lab:rocky') }}"

minio_master_secret: a-master-secret-that-only-protects-hosts-of-tests-7Qx2vT9s
minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/vdb
    format: true
minio_preflight_resources: warn

# Let the controller reach MinIO's ports, because some tests bypass the load balancer.
minio_server_networks: ["{{ __molecule_controller }}"]

# The S3 domain, for tests of virtual-hosted-style requests (BUCKET.s3.oracle1.test).
minio_domain: s3.oracle1.test

# Cut Prometheus's intervals and alert delays to a tenth, so that alerts fire quickly. Alerts go to the tests' webhook
# on the controller.
minio_prometheus_pace: 0.1
minio_prometheus_group_interval: 50
minio_prometheus_receivers:
  - name: tests
    webhook:
      url: "http://{{ __molecule_controller }}:19093/"
      token: "{{ lookup('oracle1.minio.secret', 'webhook') }}"

# Install a mock Grafana package from a repository that molecule/shared/grafana.yml serves on the monitoring host.
grafana_apt_repo_uri: "{{ lookup('env', 'MOLECULE_GRAFANA_APT') or 'http://127.0.0.1:8099' }}/"
grafana_apt_key: "{{ grafana_apt_repo_uri }}gpg.key"
# Only the Rocky look-alikes have the mock as an RPM.
grafana_yum_repo: "{{ 'https://rpm.grafana.com' if __molecule_is_public or lookup('env', 'MOLECULE_GRAFANA_APT') else 'http://127.0.0.1:8099' }}"
grafana_yum_key: "{{ grafana_yum_repo }}/gpg.key"
