---
# MinIO's features, and the tools that manage each one. docs/generate.py renders this file as docs/reference/coverage.md, and
# tests/meta/test_coverage.py checks it against the modules. `ours` lists this collection's modules, as MODULE or MODULE.OPTION. A feature without a
# module needs a reason in `note`. `terraform` lists resources of the provider aminueza/minio 3.40, without the prefix minio_.
- group: Buckets
  rows:
    - feature: creation and removal
      ours:
        - bucket.name
        - bucket.state
        - bucket.force
      terraform:
        - s3_bucket
      mc: mb, rb
    - feature: versioning, excluded prefixes and folders
      ours:
        - bucket.versioning
        - bucket.versioning_excluded_prefixes
        - bucket.versioning_exclude_folders
      terraform:
        - s3_bucket_versioning
      mc: version
    - feature: object lock
      ours:
        - bucket.object_lock
      terraform:
        - s3_bucket_object_lock_configuration
      mc: mb --with-lock
    - feature: default retention
      ours:
        - bucket.default_retention
      terraform:
        - s3_bucket_retention
      mc: retention set --default
    - feature: quota
      ours:
        - bucket.quota
      terraform:
        - s3_bucket_quota
      mc: quota
    - feature: tags
      ours:
        - bucket.tags
        - bucket.tags_authoritative
      terraform:
        - s3_bucket_tags
      mc: tag
    - feature: canned anonymous access
      ours:
        - bucket.access
      terraform:
        - s3_bucket_anonymous_access
      mc: anonymous
    - feature: policy
      ours:
        - bucket.policy
      terraform:
        - s3_bucket_policy
      mc: anonymous set-json
    - feature: 'lifecycle: expiry, versions, delete markers, transitions, filters'
      ours:
        - bucket.lifecycle
        - bucket.lifecycle_authoritative
      terraform:
        - ilm_policy
        - ilm_rule
        - s3_bucket_lifecycle
      mc: ilm rule
    - feature: default encryption
      ours:
        - bucket.encryption
      terraform:
        - s3_bucket_server_side_encryption
      mc: encrypt
    - feature: event notification
      ours:
        - bucket.notification
        - bucket.notification_authoritative
      terraform:
        - s3_bucket_notification
      mc: event
    - feature: replication with its remote targets
      ours:
        - bucket.replication
        - bucket.replication_authoritative
      terraform:
        - s3_bucket_replication
      mc: replicate
    - feature: resync of a replication
      ours:
        - replication_resync
      terraform:
        - s3_bucket_replication_resync
      mc: replicate resync
    - feature: comparison of a bucket with its replica
      ours:
        - bucket_compare
      mc: diff
    - feature: point-in-time restore
      ours:
        - bucket_rewind
      mc: cp --rewind
    - feature: CORS of one bucket
      ours:
        - bucket.cors
        - config
      terraform:
        - s3_bucket_cors
      mc: cors
      note: needs the patched server; the subsystem api has the origins for buckets without rules
    - feature: removal of incomplete uploads
      ours:
        - config
      terraform:
        - s3_incomplete_upload_cleanup
      mc: rm --incomplete
      note: MinIO does it by itself, after stale_uploads_expiry of the subsystem api
    - feature: everything of all buckets in one call
      ours:
        - apply
        - manifest_info
      terraform:
        - bucket_metadata_import
      mc: admin cluster bucket
    - feature: objects, their tags, retention and legal hold
      terraform:
        - s3_object
        - s3_object_tags
        - s3_object_retention
        - s3_object_legal_hold
      mc: cp, tag, retention, legalhold
      note: 'none, because they are data: use a client, or amazon.aws.s3_object with endpoint_url'
- group: Identities
  rows:
    - feature: policies
      ours:
        - policy
      terraform:
        - iam_policy
      mc: admin policy
    - feature: users
      ours:
        - user
      terraform:
        - iam_user
      mc: admin user
    - feature: policies of a user
      ours:
        - user.policies
        - policy_attachment
      terraform:
        - iam_user_policy_attachment
      mc: admin policy attach
    - feature: groups
      ours:
        - group
      terraform:
        - iam_group
      mc: admin group
    - feature: members of a group
      ours:
        - group.members
        - group.members_authoritative
      terraform:
        - iam_group_membership
        - iam_group_user_attachment
        - iam_user_group_membership
      mc: admin group add
    - feature: policies of a group
      ours:
        - group.policies
        - policy_attachment
      terraform:
        - iam_group_policy
        - iam_group_policy_attachment
      mc: admin policy attach
    - feature: service accounts of any user
      ours:
        - service_account
      terraform:
        - iam_service_account
        - accesskey
      mc: admin accesskey
    - feature: LDAP
      ours:
        - ldap
      terraform:
        - iam_idp_ldap
      mc: idp ldap
    - feature: policies of LDAP users and groups
      ours:
        - policy_attachment
      terraform:
        - iam_ldap_user_policy_attachment
        - iam_ldap_group_policy_attachment
      mc: idp ldap policy attach
    - feature: OpenID
      ours:
        - openid
      terraform:
        - iam_idp_openid
      mc: idp openid
    - feature: all identities in one call
      ours:
        - apply
        - manifest_info
      terraform:
        - iam_import
      mc: admin cluster iam
- group: Server
  rows:
    - feature: any subsystem of the configuration
      ours:
        - config
      terraform:
        - config
        - server_config_api
        - server_config_etcd
        - server_config_heal
        - server_config_region
        - server_config_scanner
        - server_config_storage_class
      mc: admin config
    - feature: targets of notifications
      ours:
        - config
      terraform:
        - notify_amqp
        - notify_elasticsearch
        - notify_kafka
        - notify_mqtt
        - notify_mysql
        - notify_nats
        - notify_nsq
        - notify_postgres
        - notify_redis
        - notify_webhook
      mc: admin config set notify_*
    - feature: audit and log targets
      ours:
        - config
      terraform:
        - audit_webhook
        - audit_kafka
        - logger_webhook
      mc: admin config set audit_*
    - feature: restore of an older configuration
      terraform:
        - config_restore
      mc: admin config history
      note: 'none: apply an older state of your inventory'
    - feature: remote tiers
      ours:
        - tier
      terraform:
        - ilm_tier
      mc: ilm tier
    - feature: site replication
      ours:
        - site_replication
      terraform:
        - site_replication
      mc: admin replicate
    - feature: batch jobs
      ours:
        - batch_job
      terraform:
        - batch_job
      mc: batch
    - feature: restart and freeze
      ours:
        - service
      note: restart.yml restarts one node at a time
      terraform:
        - service_action
      mc: admin service
    - feature: decommission and rebalance of pools
      ours:
        - pool
      terraform:
        - pool_decommission
        - pool_rebalance
      mc: admin decommission, admin rebalance
    - feature: healing
      ours:
        - heal
      mc: admin heal
    - feature: backup and restore of identities, buckets' settings and configuration
      ours:
        - restore
      mc: admin cluster iam, admin cluster bucket
      note: the role minio_backup makes the backups, encrypted and on a schedule
    - feature: token for metrics
      note: monitoring.yml
      terraform:
        - prometheus_bearer_token
        - prometheus_config
      mc: admin prometheus generate
    - feature: keys of the KMS
      ours:
        - kms_key
      terraform:
        - kms_key
      mc: admin kms key
    - feature: 'facts: health, drives, quorum, capacity, pools, healing, usage, replication'
      ours:
        - cluster_info
        - verify
      mc: admin info
    - feature: profiling
      note: none, because it is for MinIO's developers
      mc: support profile
    - feature: speed test
      note: benchmark.yml
      mc: support perf
