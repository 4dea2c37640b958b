---
all:
  vars:
    ansible_connection: community.docker.docker
    # Connect as root, because sudo fails in Red Hat containers if the Docker host is Ubuntu with AppArmor.
    ansible_user: root
    minio_master_secret: a-master-secret-that-only-protects-hosts-of-tests-7Qx2vT9s
    minio_server_drives: [{path: /mnt/minio/drive1}]
    minio_preflight_resources: warn
    minio_lb_address: 198.18.20.10
    # Fail on a missing Grafana only if MOLECULE_IMAGE is set. A machine that pulls a public image has the internet access that installing Grafana needs.
    minio_grafana_required: "{{ lookup('ansible.builtin.env', 'MOLECULE_IMAGE') | length > 0 }}"
    # If Grafana is optional, use an unreachable local URL instead of Grafana's package repository.
    grafana_apt_key: "{{ 'https://apt.grafana.com' if minio_grafana_required | bool else 'http://127.0.0.1:8099' }}/gpg.key"
  children:
    minio_server:
      hosts:
        # Give each node an IP address, because the controller is outside the Docker network and cannot resolve the host names.
        minio1: {minio_address: 198.18.20.11}
        minio2: {minio_address: 198.18.20.12}
        minio3: {minio_address: 198.18.20.13}
    minio_lb:
      hosts:
        minio1:
        minio2:
        minio3:
    minio_monitoring:
      hosts:
        minio3:
