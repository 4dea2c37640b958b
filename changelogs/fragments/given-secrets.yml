---
breaking_changes:
  - >-
    ``update_secret`` defaults to ``when_different`` for users, service accounts, ``config``, ``ldap``, ``openid``, tiers and replication targets.
    Up to 1.5.0, a leaked secret that was replaced in the vault kept working. Run ``configure.yml --check --diff`` first: it names each secret that
    differs. Correct the vault, or give the entry ``update_secret: on_create``. Remove ``update_secret: always``. Each tier's secret is sent once,
    without a restart, so its remote storage must be reachable.
  - >-
    A user that gets another secret key loses its temporary credentials, and the access keys that the manifest does not list. Check mode names
    them. List the keys that must stay under ``service_accounts``, or in the new option ``keep_access_keys`` of the user.
  - >-
    A derived secret key that was replaced, or whose account was removed, is not set again. The error has the line to write into
    ``minio_secret_generations``. The cluster remembers such keys, and the secrets of tiers, as fingerprints in policies named ``oracle1-state-*``.
  - >-
    A name in ``minio_secret_generations`` that is no credential stops ``configure.yml``, ``site.yml`` and ``rotate_credentials.yml``. If you kept
    the key version of a removed account, list that account with ``state: absent`` for one run, and then delete both. If only your own playbook
    uses a name, move its lookup into a variable of the inventory.
minor_changes:
  - The last lines of a run name each account whose secret key was rotated.
  - The manual has "A key has leaked" in Emergencies, and "Offboard a user" in Credentials.
bugfixes:
  - The temporary credentials of a removed user no longer work for a new user of that name.
  - "``credentials.yml`` gave a user with a colon in its name the wrong access key."
