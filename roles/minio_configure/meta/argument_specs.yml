---
argument_specs:
  main:
    short_description: Apply the manifest of buckets, policies, users and service accounts
    description:
      - Passes the manifest to the module oracle1.minio.apply, in one task on the controller.
      - Objects that the manifest does not list and options that an entry omits are left unchanged.
      - Settings that MinIO reads only at startup, such as LDAP, trigger a rolling restart.
      - In check mode against a cluster that does not exist yet, all objects are reported as new, with a warning.
    options:
      minio_configure_manifest:
        description:
          - The desired state. It is passed as the option `manifest` to `oracle1.minio.apply`, which documents all entries.
          - All other variables whose names begin with `minio_configure_manifest` are merged into it. Several variables may list the same
            object if their values do not conflict.
        type: dict
        default: {}
      minio_configure_manifest_file:
        description:
          - An additional manifest file on the controller, passed as the option `manifest_file` to `oracle1.minio.apply`. It may be
            encrypted with `ansible-vault`. For thousands of objects it is much faster than variables.
          - It contains manifest keys such as `buckets`, as plain data without templates. Keep it outside the inventory directory,
            because Ansible parses every file there as an inventory source.
        type: str
        default: ""
      minio_configure_plan:
        description: A file on the controller for the changes as Markdown, such as the plan of C(--check) for a pull request.
        type: str
        default: ""
        version_added: 3.0.0
      minio_configure_unlisted:
        description: What C(drift.yml) does with access that the manifest does not grant. V(report) lists it, and V(drift) also exits with 2.
        type: str
        choices: [ignore, report, drift]
        default: report
        version_added: 1.4.0
      minio_configure_prune:
        description:
          - Kinds of objects to prune. Objects of these kinds that are not in the manifest are deleted. See the option `prune` of
            `oracle1.minio.apply` for the exceptions.
          - A kind without any entry in the manifest is rejected. An object that must stay, such as a bucket that is not empty, fails the run.
        type: list
        elements: str
        choices: [tiers, policies, users, groups, policy_attachments, service_accounts, buckets]
        default: []
      minio_configure_review:
        description:
          - After the secret key of root or of an administrator has ended, runs fail while there is access that the manifest does not list.
          - V(start) begins such a review by hand, and the code in its error accepts exactly what it lists. Give either with C(-e).
        type: str
        default: ''
        version_added: 3.0.0
      minio_credentials:
        description: The credential that C(playbooks/credentials.yml) shows, such as V(user:ocr), V(service_account:device-1), V(root), V(prometheus)
          or V(grafana). V(ca) shows the CA bundle that clients must trust, and V(encryption) the key for encryption at rest. Separate several with commas.
        type: str
        default: ''
      minio_credentials_file:
        description: A file on the controller to write the credential to. Only its owner can read it, except for V(ca), which is world-readable.
          If empty, the playbook prints the credential.
        type: str
        default: ''
      minio_credentials_dir:
        description:
          - A folder on the controller for S3 client configuration files for the account in O(minio_credentials). It gets the CA certificate, an C(env)
            file, an AWS profile, C(rclone.conf), an alias for C(mc) and a Kubernetes Secret.
          - Only its owner can read the folder. It must be new, empty, or written by an earlier run.
          - Several accounts each get a subfolder, such as C(user-ocr).
        type: str
        default: ''
        version_added: 1.2.0
      minio_credentials_install_dir:
        description: The absolute path of the folder on the clients, if you copy it elsewhere. If empty, O(minio_credentials_dir) is used.
        type: str
        default: ''
        version_added: 1.2.0
      minio_credentials_endpoint:
        description: The endpoint URL in the client files, such as V(https://s3.example.com:9000). If empty, the first of C(minio_api_endpoint) is used.
        type: str
        default: ''
        version_added: 1.2.0

  credentials:
    short_description: Internal. Show an account's credentials, or write them to a file or a client folder
    description: For the roles and playbooks of this collection.

  generations:
    short_description: Internal. Reject a key version that belongs to no credential
    description: For the roles and playbooks of this collection.

  claim:
    short_description: Internal. Reject replication into another cluster's backup
    description: For the roles and playbooks of this collection.
