---
minio_configure_manifest:
  buckets:
    # One entry for each bucket. Object lock lets it receive the locks of the cluster's objects.
    - name: oracle1-backups
      object_lock: true
      # Keep at least what the cluster's rule keeps.
      lifecycle: [{id: old-versions, noncurrent_expire_days: 90, noncurrent_expire_newer_versions: 3}]
    # Records which cluster replicates into each bucket, so that a second one is rejected.
    - {name: oracle1-sources, versioning: enabled}

  # The cluster's account. It adds versions and delete markers, and reads them back.
  users:
    - {name: replicator, policies: [replicate]}
  policies:
    - name: replicate
      policy:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action:
              - s3:Get*
              - s3:List*
              - s3:AbortMultipartUpload
              - s3:DeleteObject
              - s3:PutObject
              - s3:PutObjectLegalHold
              - s3:PutObjectRetention
              - s3:PutObjectTagging
              - s3:ReplicateDelete
              - s3:ReplicateObject
            Resource: ["arn:aws:s3:::*"]
          - {Effect: Deny, Action: ["s3:DeleteObjectVersion"], Resource: ["arn:aws:s3:::*"]}
