---
requires_ansible: ">=2.19.0"
action_groups:
  # This group lets a play set the connection options once for all these modules:
  # module_defaults: {group/oracle1.minio.minio: {endpoint: ..., access_key: ..., secret_key: ...}}
  minio:
    - apply
    - batch_job
    - benchmark
    - bucket
    - bucket_compare
    - bucket_rewind
    - cluster_info
    - config
    - group
    - heal
    - kms_key
    - ldap
    - manifest_info
    - openid
    - policy
    - policy_attachment
    - pool
    - replication_resync
    - restore
    - service
    - service_account
    - site_replication
    - standby
    - tier
    - user
    - verify
plugin_routing:
  modules:
    # Module names from release 0.1.0.
    info:
      redirect: oracle1.minio.cluster_info
    export:
      redirect: oracle1.minio.manifest_info
    diagnosis:
      redirect: oracle1.minio.diagnosis_info
    pool_content:
      redirect: oracle1.minio.pool_content_info
    probe:
      redirect: oracle1.minio.endpoint_info
    server_state:
      redirect: oracle1.minio.server_info
    metadata_export:
      tombstone:
        removal_version: 1.0.0
        warning_text: The playbook backup.yml backs up users, policies and settings to encrypted archives.
    # These modules were merged into the host module.
    host_files: &host {redirect: oracle1.minio.host}
    host_packages: *host
    host_units: *host
    server_tuning:
      deprecation:
        removal_version: 2.0.0
        warning_text: Use ansible.posix.sysctl, or the variable minio_server_tuning.
  filter:
    authority:
      tombstone:
        removal_version: 1.0.0
        warning_text: The private CA comes from the master secret now. Use the lookup oracle1.minio.authority.
    drive_identity:
      deprecation:
        removal_version: 2.0.0
        warning_text: Use the playbook replace_drive.yml.
    new_drives:
      deprecation:
        removal_version: 2.0.0
        warning_text: Use the role minio_server.
    pool_switch:
      deprecation:
        removal_version: 2.0.0
        warning_text: Use the playbooks expand.yml and remove_pool.yml.
  action:
    host_files: *host
    host_packages: *host
    host_units: *host
