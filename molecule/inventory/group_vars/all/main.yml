---
# Variables for all scenarios. Each scenario has its own variables in molecule/NAME/vars.yml, and its hosts and groups
# in lab.json.
__molecule_state: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"

minio_master_secret: a-master-secret-that-only-protects-hosts-of-tests-7Qx2vT9s
minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/vdb
    format: true
minio_preflight_resources: warn

# The tests connect directly from the controller to the nodes.
minio_server_networks: ["{{ ansible_host | regex_replace('\\.[0-9]+$', '.1') }}"]

# For virtual-host style requests, where each bucket is a subdomain of this domain.
minio_domain: s3.oracle1.test

# For labs with a monitoring host: cut all durations to a tenth, and send alerts to the tests' webhook on the
# controller.
minio_prometheus_pace: 0.1
minio_prometheus_group_interval: 50
minio_prometheus_receivers:
  - name: tests
    webhook:
      url: "http://{{ hostvars[groups['minio_lb'][0]].ansible_host | regex_replace('\\.[0-9]+$', '.1') }}:19093/"
      token: "{{ lookup('oracle1.minio.secret', 'webhook') }}"

# For labs with a monitoring host: install a Grafana stand-in from a repository on that host
# (molecule/shared/prepare.yml).
grafana_apt_repo_uri: http://127.0.0.1:8099/
grafana_apt_key: http://127.0.0.1:8099/gpg.key
