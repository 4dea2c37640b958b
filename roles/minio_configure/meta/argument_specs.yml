---
argument_specs:
  main:
    short_description: Bring buckets, policies, users and service accounts to what the manifest says
    description:
      - Hands the manifest to the module oracle1.minio.apply in one task on the controller.
      - What the manifest does not name is left alone; an option that an entry leaves out is not managed.
      - The nodes are restarted one after the other for settings that they read only when they start, such as those of LDAP.
      - In check mode against a cluster that does not exist yet, everything is predicted to be created, and a warning says so.
    options:
      minio_configure_manifest:
        description:
          - What should exist; the option `manifest` of `oracle1.minio.apply`, which documents and types every entry.
          - Every other variable whose name begins with `minio_configure_manifest` is a part of it too. Parts may name the same
            object as long as they do not contradict each other.
        type: dict
        default: {}
      minio_configure_manifest_file:
        description:
          - File on the controller with more of the manifest, also one that `ansible-vault` has encrypted; the option `manifest_file` of
            `oracle1.minio.apply`. It is the fast way for thousands of objects.
          - It holds the keys of a manifest, such as `buckets`, as plain data without templates. Keep it outside of the inventory's
            directory, of which Ansible takes every file for a part of the inventory.
        type: str
        default: ""
      minio_configure_prune:
        description:
          - Kinds of objects that the manifest describes completely, so that all others of these kinds are removed; the option `prune` of
            `oracle1.minio.apply`, which says what stays all the same.
          - A kind of which the manifest holds nothing is refused, and a bucket that holds objects fails.
        type: list
        elements: str
        choices: [tiers, policies, users, groups, policy_attachments, service_accounts, buckets]
        default: []
      minio_credentials:
        description: Whose credential C(playbooks/credentials.yml) shows, such as V(user:ocr), V(service_account:device-1), V(root), V(prometheus)
          or V(grafana); V(ca) for the authorities that clients must trust, and V(encryption) for the key that opens the drives.
        type: str
        default: root
      minio_credentials_file:
        description: 'A file on the controller for the credential, which only its owner can read, and for V(ca) everybody. Empty: the playbook
          shows the credential.'
        type: str
        default: ''
      minio_credentials_dir:
        description:
          - A folder on the controller for the account in O(minio_credentials), with the files that S3 clients read. These are the CA, an C(env)
            file, an AWS profile, C(rclone.conf), an alias for C(mc) and a Kubernetes Secret.
          - Only its owner can read it. It must be new, empty, or written by an earlier run.
        type: str
        default: ''
        version_added: 1.2.0
      minio_credentials_install_dir:
        description: 'The absolute path at which clients will have that folder, if you copy it elsewhere. Empty: where it is written.'
        type: str
        default: ''
        version_added: 1.2.0
      minio_credentials_endpoint:
        description: 'The URL in that folder, such as V(https://s3.example.com:9000). Empty: the first of C(minio_api_endpoint).'
        type: str
        default: ''
        version_added: 1.2.0
