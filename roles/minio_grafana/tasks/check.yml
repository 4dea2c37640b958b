---
- name: check | Reject a weak admin password
  ansible.builtin.assert:
    that:
      - minio_grafana_admin_password | length >= 12
      - minio_grafana_admin_password | lower not in __minio_grafana_weak_passwords
      - minio_grafana_admin_user | lower not in minio_grafana_admin_password | lower
    fail_msg: >-
      minio_grafana_admin_password has fewer than 12 characters, is well known, or contains the user name {{ minio_grafana_admin_user }}. Leave
      it unset to derive it from the master secret, or generate one with `openssl rand -base64 30` and store it in the vault.
    quiet: true
  when: minio_grafana_install | bool
