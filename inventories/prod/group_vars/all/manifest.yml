---
# Buckets, policies, users and service accounts of the cluster, brought about by playbooks/configure.yml in one call.
# The keys of an entry are the options of oracle1.minio.apply for its kind. What is not named here is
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

  # The services sign in with their user's name as access key. A secret key that is not given here comes from the master secret, and
  #   ansible-playbook playbooks/credentials.yml -i inventories/prod -e minio_credentials=user:ocr -e minio_credentials_dir=ocr-s3
  # writes it into a folder for S3 clients. To choose it yourself, point secret_key at a variable in the vault.
  # `buckets` grants a bucket or a prefix: read-only, write-only, read-write or append-only (docs/applications.md).
  users:
    # Reads documents, writes what it made of them under ocr-results/.
    - name: ocr
      buckets: {oracle1-documents: read-only, oracle1-documents/ocr-results: read-write}
      policies_authoritative: true
    # Reads documents, keeps its results in the cache.
    - name: document-analyzer
      buckets: {oracle1-documents: read-only, oracle1-cache: read-write}
      policies_authoritative: true
    # Keeps knowledge graphs beside the models.
    - name: knowledge
      buckets: {oracle1-models/knowledge: read-write}
      policies_authoritative: true
    # Stores optimised models.
    - name: genetic
      buckets: {oracle1-models/models: read-write}
      policies_authoritative: true
    # Reads models, writes nothing.
    - name: edge
      buckets: {oracle1-models/models: read-only}
      policies_authoritative: true

  # Further credentials that act for a user, with an end date or narrower rights, for example for one device:
  # service_accounts:
  #   - access_key: edge-north-gate
  #     user: edge
  #     description: The device at the north gate
  #     expiration: "2027-06-30T00:00:00Z"
  service_accounts: []
