---
all:
  vars:
    ansible_connection: community.docker.docker
    # Avoids sudo, which AppArmor on an Ubuntu host breaks in Red Hat containers.
    ansible_user: root
    minio_master_secret: a-master-secret-that-only-protects-hosts-of-tests-7Qx2vT9s
    minio_server_drives: [{path: /mnt/minio/drive1}]
    minio_preflight_resources: warn
    minio_lb_address: 198.18.20.10
    # Require Grafana only with a public image (MOLECULE_IMAGE): that implies internet access, which Grafana's package
    # repository needs.
    minio_grafana_required: "{{ lookup('ansible.builtin.env', 'MOLECULE_IMAGE') | length > 0 }}"
  children:
    minio_server:
      hosts:
        # The controller is outside the hosts' network and cannot resolve their names.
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
