---
# yaml-language-server: $schema=../../../../meta/manifest.schema.json
minio_configure_manifest:
  # The cluster creates its buckets here. List one only to give it other lifecycle rules than MINIO_KEEP_VERSIONS_DAYS, with `object_lock: true`.
  buckets:
    # Records which cluster replicates into each bucket, so that a second one is rejected.
    - {name: oracle1-sources, versioning: enabled}

  # The cluster's account. It adds buckets, versions and delete markers, and reads them back.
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
              - s3:CreateBucket
              - s3:DeleteObject
              - s3:PutObject
              - s3:PutObjectLegalHold
              - s3:PutObjectRetention
              - s3:PutObjectTagging
              - s3:ReplicateDelete
              - s3:ReplicateObject
            Resource: ["arn:aws:s3:::*"]
          - {Effect: Deny, Action: ["s3:DeleteObjectVersion"], Resource: ["arn:aws:s3:::*"]}
