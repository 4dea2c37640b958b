---
# Buckets, policies, users and service accounts of the cluster, brought about by playbooks/configure.yml in one call.
# The keys of an entry are the options of oracle1.minio.bucket, policy, user and service_account. What is not named here is
# left alone, and so is what an entry does not mention. `ansible-playbook playbooks/configure.yml --check --diff` shows what
# differs. Where *_authoritative is true, the entry is the whole truth: what others added is shown and removed.
# It may be split: every variable whose name begins with minio_configure_manifest is a part of it, for example
# minio_configure_manifest_ocr in a file of the OCR team. Parts that contradict each other are refused.

minio_configure_manifest:
  buckets:
    # Documents and the results of their processing: everyone may read one whose name they know; nobody may list them, or write.
    - name: oracle1-documents
      access: public-objects
      tags: {service: documents, visibility: public}
      # Let documents expire after a year, and move them to a remote tier after 30 days. The tier must exist; expiry deletes
      # for good, so both are off until you decide.
      # lifecycle_authoritative: true
      # lifecycle:
      #   - id: expire-after-a-year
      #     expire_days: 365
      #     transition_days: 30
      #     transition_tier: GLACIER

    # Models (models/) and knowledge graphs (knowledge/).
    - name: oracle1-models
      access: private
      tags: {service: models, visibility: private}

    # Logs are kept for 90 days.
    - name: oracle1-logs
      access: private
      tags: {service: logs, visibility: private}
      lifecycle_authoritative: true
      lifecycle:
        - id: expire-logs
          expire_days: 90

    # Cached results live for 7 days.
    - name: oracle1-cache
      access: private
      tags: {service: cache, visibility: private}
      lifecycle_authoritative: true
      lifecycle:
        - id: time-to-live
          expire_days: 7

    # Nothing is lost by an overwrite or a delete for 90 days, and the 3 newest old versions stay for longer than that.
    - name: oracle1-backups
      access: private
      versioning: enabled
      tags: {service: backups, visibility: private}
      lifecycle_authoritative: true
      lifecycle:
        - id: expire-old-versions
          noncurrent_expire_days: 90
          noncurrent_expire_newer_versions: 3
        - id: remove-orphaned-delete-markers
          expire_delete_marker: true

  # One policy per service, with no more than it needs.
  policies:
    # Reads documents, writes what it made of them under ocr-results/.
    - name: oracle1-ocr
      policy:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action: [s3:GetBucketLocation, s3:ListBucket]
            Resource: arn:aws:s3:::oracle1-documents
          - Effect: Allow
            Action: s3:GetObject
            Resource: arn:aws:s3:::oracle1-documents/*
          - Effect: Allow
            Action: [s3:PutObject, s3:DeleteObject, s3:AbortMultipartUpload, s3:ListMultipartUploadParts]
            Resource: arn:aws:s3:::oracle1-documents/ocr-results/*

    # Reads documents, keeps its results in the cache.
    - name: oracle1-document-analyzer
      policy:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action: [s3:GetBucketLocation, s3:ListBucket]
            Resource: [arn:aws:s3:::oracle1-documents, arn:aws:s3:::oracle1-cache]
          - Effect: Allow
            Action: s3:GetObject
            Resource: arn:aws:s3:::oracle1-documents/*
          - Effect: Allow
            Action: [s3:GetObject, s3:PutObject, s3:DeleteObject, s3:AbortMultipartUpload, s3:ListMultipartUploadParts]
            Resource: arn:aws:s3:::oracle1-cache/*

    # Keeps knowledge graphs beside the models.
    - name: oracle1-knowledge
      policy:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action: s3:GetBucketLocation
            Resource: arn:aws:s3:::oracle1-models
          - Effect: Allow
            Action: s3:ListBucket
            Resource: arn:aws:s3:::oracle1-models
            Condition:
              StringLike:
                s3:prefix: knowledge/*
          - Effect: Allow
            Action: [s3:GetObject, s3:PutObject, s3:DeleteObject, s3:AbortMultipartUpload, s3:ListMultipartUploadParts]
            Resource: arn:aws:s3:::oracle1-models/knowledge/*

    # Stores optimised models.
    - name: oracle1-genetic
      policy:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action: s3:GetBucketLocation
            Resource: arn:aws:s3:::oracle1-models
          - Effect: Allow
            Action: s3:ListBucket
            Resource: arn:aws:s3:::oracle1-models
            Condition:
              StringLike:
                s3:prefix: models/*
          - Effect: Allow
            Action: [s3:GetObject, s3:PutObject, s3:DeleteObject, s3:AbortMultipartUpload, s3:ListMultipartUploadParts]
            Resource: arn:aws:s3:::oracle1-models/models/*

    # Reads models, writes nothing.
    - name: oracle1-edge
      policy:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action: s3:GetBucketLocation
            Resource: arn:aws:s3:::oracle1-models
          - Effect: Allow
            Action: s3:ListBucket
            Resource: arn:aws:s3:::oracle1-models
            Condition:
              StringLike:
                s3:prefix: models/*
          - Effect: Allow
            Action: s3:GetObject
            Resource: arn:aws:s3:::oracle1-models/models/*

  # The services sign in with their user's name as access key. A secret key that is not given here comes from the master secret, and
  #   ansible-playbook playbooks/credentials.yml -i inventories/prod -e minio_credentials=user:ocr
  # shows it. To choose it yourself, point secret_key at a variable in the vault.
  users:
    - name: ocr
      policies: [oracle1-ocr]
      policies_authoritative: true
    - name: document-analyzer
      policies: [oracle1-document-analyzer]
      policies_authoritative: true
    - name: knowledge
      policies: [oracle1-knowledge]
      policies_authoritative: true
    - name: genetic
      policies: [oracle1-genetic]
      policies_authoritative: true
    - name: edge
      policies: [oracle1-edge]
      policies_authoritative: true

  # Further credentials that act for a user, with an end date or narrower rights, for example for one device:
  # service_accounts:
  #   - access_key: edge-north-gate
  #     user: edge
  #     description: The device at the north gate
  #     expiration: "2027-06-30T00:00:00Z"
  service_accounts: []
