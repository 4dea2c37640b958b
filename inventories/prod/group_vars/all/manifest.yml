---
# yaml-language-server: $schema=../../../../meta/manifest.schema.json
# yaml-language-server: $schema=../../../../meta/manifest.schema.json
# Buckets, policies, users and service accounts of the cluster. playbooks/configure.yml applies them in one module call.
# The keys of an entry are the options of oracle1.minio.apply for that kind of object. Unlisted objects and omitted options
# are left unchanged. `ansible-playbook playbooks/configure.yml --check --diff` shows the differences.
# A list that is given is the whole list: other policies, tags and rules are shown and removed.
# You can split the manifest: all variables whose names begin with minio_configure_manifest are merged, for example
# minio_configure_manifest_ocr in the OCR team's own file. Conflicting definitions are rejected.

minio_configure_manifest:
  buckets:
    # Documents and their processing results. PUBLIC: anyone who knows an object's key can read it. Anonymous listing and writing are denied.
    - name: oracle1-documents
      access: public-objects
      tags: {service: documents, visibility: public}
      # Move documents to a remote tier after 30 days and expire them after a year. Disabled by default, because the tier
      # must exist and expiry deletes objects permanently.
      # lifecycle:
      #   - id: expire-after-a-year
      #     expire_days: 365
      #     transition_days: 30
      #     transition_tier: GLACIER

    # Bucket for machine learning models (prefix models/) and knowledge graphs (prefix knowledge/).
    - name: oracle1-models
      access: private
      tags: {service: models, visibility: private}

    # Logs are kept for 90 days.
    - name: oracle1-logs
      access: private
      tags: {service: logs, visibility: private}
      lifecycle:
        - id: expire-logs
          expire_days: 90

    # Cached results expire after 7 days.
    - name: oracle1-cache
      access: private
      tags: {service: cache, visibility: private}
      lifecycle:
        - id: time-to-live
          expire_days: 7

    # Bucket for backups. Overwritten and deleted versions are kept for 90 days. The 3 newest noncurrent versions of an object do not expire.
    - name: oracle1-backups
      access: private
      versioning: enabled
      tags: {service: backups, visibility: private}
      lifecycle:
        - id: expire-old-versions
          noncurrent_expire_days: 90
          noncurrent_expire_newer_versions: 3
        - id: remove-orphaned-delete-markers
          expire_delete_marker: true

  # Each service uses its user name as access key. Secret keys are derived from the master secret unless they are set here.
  #   ansible-playbook playbooks/credentials.yml -i inventories/prod -e minio_credentials=user:ocr -e minio_credentials_dir=ocr-s3
  # writes the credentials into a folder for S3 clients. To choose a secret key yourself, set secret_key to a variable from the vault.
  # `buckets` grants access to a bucket or prefix: read-only, write-only, read-write or append-only (docs/applications.md).
  users:
    # Reads documents and writes its results under ocr-results/.
    - name: ocr
      buckets: {oracle1-documents: read-only, oracle1-documents/ocr-results: read-write}
    # Reads documents and stores its results in the cache bucket.
    - name: document-analyzer
      buckets: {oracle1-documents: read-only, oracle1-cache: read-write}
    # Sample user of a service that stores knowledge graphs in the models bucket.
    - name: knowledge
      buckets: {oracle1-models/knowledge: read-write}
    # Sample user of a service that stores optimised models in the models bucket.
    - name: genetic
      buckets: {oracle1-models/models: read-write}
    # Sample user for edge devices, with read-only access to the models.
    - name: edge
      buckets: {oracle1-models/models: read-only}

  # Service accounts are additional keys of a user, with an expiry date or fewer permissions, for example for one device:
  # service_accounts:
  #   - access_key: edge-north-gate
  #     user: edge
  #     description: The device at the north gate
  #     expiration: "2027-06-30T00:00:00Z"
  service_accounts: []
