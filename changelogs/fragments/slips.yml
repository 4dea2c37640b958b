---
breaking_changes:
  - >-
    The manifest and all modules reject a null option or section, and an empty string in place of a list or dictionary. Up to 1.5.0,
    ``prefix: #recycle/`` expired the whole bucket, and an empty CORS file allowed all origins. Run ``configure.yml --check``, which names
    each place. Leave the option out, use ``default(omit)``, or write ``[]`` or ``{}`` for none. Write ``{}`` into an empty manifest file.
  - >-
    An empty filter is rejected in lifecycle, replication and notification rules, ``batch_job``, ``bucket_rewind`` and ``heal``, and so is an
    empty ``user`` or ``secret_key`` of an account. Leave the option out. For the settings ``cors_allow_origin``, ``enable``, ``root_access`` and
    ``stale_uploads_expiry``, write null in place of an empty string. In ``secrets``, write an empty string in place of null.
  - >-
    A count with a point or a leading zero, and a size or age such as ``1.000GiB``, are rejected. Write digits only, and add ``| int`` to a
    Jinja division. An unquoted ``0042`` in a tag, prefix or setting now stays ``0042``; it was 34.
  - >-
    A string with a comma is rejected for ``versioning_excluded_prefixes`` and for the prefixes of a batch job, and so is a name or list item
    that is empty or ends with a comma. Write a list.
  - >-
    Text for a dictionary, such as a policy file, must be strict JSON. Up to 1.5.0, a missing comma joined two resources, and cancelled a Deny.
    Correct the line that the error names. An empty ``Condition`` or ``Resource``, and two ARNs in one string, are rejected, too.
  - >-
    Preflight installs no new cluster whose ``minio_master_secret`` begins or ends with a line break, a space or another invisible character.
    An existing cluster gets a warning: leave its secret as it is. To rebuild it on blank hosts, set ``minio_preflight_keep_master_secret: true``.
security_fixes:
  - >-
    The error for ``{{`` in a manifest file printed the secrets that followed it. It now names the line. If you have seen that error, change
    the secrets that it showed.
minor_changes:
  - The manifest file takes the tags ``!unsafe`` and ``!vault``.
  - Policy, lifecycle and CORS files have the limits of the manifest file.
bugfixes:
  - >-
    ``batch_job`` deleted more than it named if an age was negative or empty, or if a prefix or size had a comma. It now rejects these, also
    in check mode. It accepts a plain date, and days in the ages of ``keyrotate``.
  - Check mode rejects every invalid bucket name, and a real run rejects it before it creates other buckets.
  - An ``expiration`` at ``12.30`` is rejected. It was read as 12:00.
  - A CA bundle or certificate that lacks the line break between two blocks is rejected with that cause.
