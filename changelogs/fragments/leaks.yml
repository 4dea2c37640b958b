---
security_fixes:
  - >-
    A new master secret also replaces the encryption key of accounts and settings (ORACLE1-2027-032). Put the old secret into
    ``minio_previous_master_secrets``, and run ``site.yml``. If you have changed it before, list the old one there, and remove ``minio_server_encryption_key``.
    Afterwards only the default build starts, until you remove the previous keys.
  - >-
    minio_configure - the review after a leak replaces the secret key of ``site-replicator-0``, which an administrator can export,
    and ends the sessions of OIDC.
  - >-
    minio_configure - a new root password removes root's unlisted access keys, and a new master secret replaces the derived secret keys without
    ``minio_secret_update``. After the secret key of root or an administrator has ended, runs fail, and name all access that the manifest does not list.
  - >-
    apply, user - a key no longer outlasts its user's rotation by having the name of a listed service account, or of one of the collection's accounts.
  - >-
    apply, user, service_account - an account that was removed outside the manifest, or whose owner has changed its secret key, does not get the old one back.
  - >-
    minio_configure - the rotation or removal of an access key of root fails while a linked site has a copy of it. With LDAP, these are the manifest's users.
  - >-
    apply - a Deny is written before the rights that it limits. While it is not in place, the accounts that it binds get no new rights.
  - >-
    ``minio_secret_generations`` is merged from all files of the inventory. A second definition no longer cancels a rotation.
bugfixes:
  - >-
    restore.yml - a backup opens after the key version of ``backup`` was raised.
  - >-
    apply - with ``policies_authoritative: false``, ``buckets`` keeps the grants of others. With LDAP, so does ``policies``, and an entry without lists.
  - >-
    apply - a part of the manifest with ``state: absent`` no longer removes what another part describes or grants. The manifest is rejected.
  - >-
    apply, bucket, policy, service_account - check mode names all actions, condition keys and operators that MinIO does not know.
  - >-
    ``--skip-tags always`` no longer skips the check of the variables' names.
minor_changes:
  - >-
    credentials.yml - ``minio_credentials`` takes several names, and the last lines say whose credentials were written.
  - >-
    The manual has procedures for an administrator who leaves, and for a leak of root's password or the master secret.
breaking_changes:
  - >-
    credentials.yml - ``minio_credentials`` has no default. For root's keys, add ``-e minio_credentials=root``.
  - >-
    minio_configure - before you rotate root, list its access keys under ``service_accounts`` with their ``secret_key``. If the rotation of root or of an
    administrator then fails for unlisted access that you want, accept it with the ``-e minio_configure_review=...`` of the error.
  - >-
    apply, user, service_account - an account fails if its secret key was changed outside the manifest. If its owner chooses the secret key, write
    ``update_secret: on_create``.
  - >-
    apply - ``prune_keep`` no longer spares an access key when its user is rotated. Name it in the user's ``keep_access_keys``.
  - >-
    apply - with ``policies_authoritative: false``, a bucket that leaves ``buckets`` stays granted. To take it away, apply the whole list once.
  - >-
    A key version that another file has overridden so far now rotates its credential. ``--check`` names the accounts.
    Define ``minio_configure_prune`` only once.
  - >-
    apply - a manifest that removes an object which another part describes, or a bucket that it grants, is rejected. Delete the entry or the grant.
