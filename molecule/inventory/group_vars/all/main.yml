---
# What every scenario has in common; a scenario's own values are in molecule/NAME/vars.yml, its hosts and their groups in lab.json.
__molecule_state: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"

minio_master_secret: a-master-secret-that-only-protects-hosts-of-tests-7Qx2vT9s
minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/vdb
    format: true
minio_preflight_resources: warn

# The tests ask the nodes themselves, from this machine.
minio_server_networks: ["{{ ansible_host | regex_replace('\\.[0-9]+$', '.1') }}"]

# Virtual-host style requests: bucket names as host names under this domain.
minio_domain: s3.oracle1.test

# Where a lab has a monitoring host: a tenth of every duration, and messages to the tests' own receiver on this machine.
minio_prometheus_pace: 0.1
minio_prometheus_group_interval: 50
minio_prometheus_receivers:
  - name: tests
    webhook:
      url: "http://{{ hostvars[groups['minio_lb'][0]].ansible_host | regex_replace('\\.[0-9]+$', '.1') }}:19093/"
      token: "{{ lookup('oracle1.minio.secret', 'webhook') }}"

# Where a lab has a monitoring host: what stands in for Grafana, from a repository on that host (molecule/shared/prepare.yml).
grafana_apt_repo_uri: http://127.0.0.1:8099/
grafana_apt_key: http://127.0.0.1:8099/gpg.key
