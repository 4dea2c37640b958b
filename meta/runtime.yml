---
requires_ansible: ">=2.22.0,<2.23"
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
    - status
    - tier
    - user
    - verify
plugin_routing:
  # The public modules that have no action plugin of their own. This one restores the numbers that YAML has changed.
  modules:
    batch_job: {action_plugin: oracle1.minio.bucket}
    cluster_info: {action_plugin: oracle1.minio.bucket}
    config: {action_plugin: oracle1.minio.bucket}
    group: {action_plugin: oracle1.minio.bucket}
    kms_key: {action_plugin: oracle1.minio.bucket}
    ldap: {action_plugin: oracle1.minio.bucket}
    manifest_info: {action_plugin: oracle1.minio.bucket}
    openid: {action_plugin: oracle1.minio.bucket}
    policy: {action_plugin: oracle1.minio.bucket}
    policy_attachment: {action_plugin: oracle1.minio.bucket}
    restore: {action_plugin: oracle1.minio.bucket}
    service: {action_plugin: oracle1.minio.bucket}
    service_account: {action_plugin: oracle1.minio.bucket}
    site_replication: {action_plugin: oracle1.minio.bucket}
    tier: {action_plugin: oracle1.minio.bucket}
    user: {action_plugin: oracle1.minio.bucket}
    verify: {action_plugin: oracle1.minio.bucket}
