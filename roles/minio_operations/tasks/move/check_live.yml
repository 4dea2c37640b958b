---
- name: move | check_live | Require the connection settings of the old cluster
  ansible.builtin.assert:
    that:
      - minio_move_old_endpoint is match('https?://')
      - groups.minio_old | default([]) | length > 0
      - __minio_move_old_root.name | default('') | length > 0
      - __minio_move_old_root.secret_key | default('') | length > 0
      - __minio.balancers | length > 0
    quiet: true
    fail_msg: >-
      Replication from the old cluster to the new one was not set up. It requires minio_move_old_endpoint (the old cluster's URL as seen from the new hosts;
      current value: {{ minio_move_old_endpoint or 'empty' }}), the old hosts in the group minio_old, the old root user as the first user in
      minio_configure_manifest_old_root, and a host in minio_lb. playbooks/adopt.yml generates an inventory with all of these except the URL.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: move | check_live | Require TLS, unless plain text is asked for
  ansible.builtin.fail:
    msg: >-
      Nothing was changed. {{ 'minio_move_old_endpoint is ' ~ minio_move_old_endpoint if __minio.tls else 'minio_tls_source is none' }},
      so objects and the secret keys of users would cross the network in plain text. Give both clusters TLS and name the old one by its https URL,
      or add -e minio_move_plain_text=true if you trust that network.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  when:
    - minio_move_old_endpoint is match('http://') or not __minio.tls
    - not minio_move_plain_text | bool
    - not minio_move_unlink | bool
