---
# More examples for test_slips.py, with the filters and limits that no example of the manual has.
- oracle1.minio.batch_job:
    expire:
      bucket: slips
      prefix: tmp/
      rules:
        - type: object
          name: "*.log"
          size: {greaterThan: 1KiB, lessThan: 10KiB}
          purge: {retainVersions: 1}
- oracle1.minio.batch_job:
    expire:
      bucket: slips
      rules:
        - type: object
          createdBefore: "2020-01-31"
          tags: [{key: keep, value: never}]
- oracle1.minio.service_account:
    account_access_key: auditor
    user: alice
    expiration: "2030-01-31 12:30"
    policy:
      Statement:
        - {Effect: Allow, Action: "s3:*", Resource: "arn:aws:s3:::*", Condition: {IpAddress: {aws:SourceIp: [192.0.2.0/24, 198.51.100.0/24]}}}
        - {Effect: Deny, Action: [s3:GetObject, s3:PutObject], Resource: ["arn:aws:s3:::payroll/*", "arn:aws:s3:::contracts/*"]}
- oracle1.minio.bucket:
    name: slips
    versioning: enabled
    versioning_excluded_prefixes: [tmp/, cache/]
    lifecycle:
      Rules:
        - ID: large
          Status: Enabled
          Filter: {And: {Tags: [{Key: keep, Value: never}], ObjectSizeGreaterThan: 1024}}
          Expiration: {Days: 1000}
    replication:
      - {id: some, prefix: public/, tags: {share: always}, target: {endpoint: "https://127.0.0.1:1", bucket: far}}
- oracle1.minio.bucket:
    name: slips
    object_lock: true
    default_retention: {mode: governance, days: 1000}
    lifecycle: [{id: logs, prefix: logs/, expire_days: 1000}]
- oracle1.minio.heal: {bucket: slips, prefix: tmp/, remove_dangling: true}
- minio_configure_manifest:
    service_accounts:
      - {access_key: reader, user: alice, buckets: {slips: read-only}}
