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
