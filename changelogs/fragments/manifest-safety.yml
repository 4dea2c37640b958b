---
security_fixes:
  - >-
    manifest_info - text that any MinIO user can write, such as the description of an access key, ran as a template on the controller once
    the export was stored as variables. Template markers are now escaped (``{{`` as ``{\{``), and ``apply`` reads them back. Search files
    from earlier exports and from ``adopt.yml`` for ``{{``, ``{%`` and ``#jinja2``.
  - adopt.yml - passwords, settings, names and paths of the old cluster are written so that Ansible never runs them as templates.
minor_changes:
  - >-
    apply - in a manifest, ``{\{``, ``{\%`` and ``{\#`` stand for ``{{``, ``{%`` and ``{#``, except in secrets. Add a backslash to keep one
    between these characters.
  - >-
    apply - a manifest has at most 60,000 objects. A manifest file has at most 20 MiB and 2,000,000 values, of which aliases may stand for
    1,000,000. An empty file gets a warning.
  - apply - a bucket whose notification needs a restart gets its other settings at once. Only the notification waits.
bugfixes:
  - >-
    bucket - unknown keys inside a lifecycle rule in the form of ``mc`` or AWS are rejected. ``Filter: {prefix: tmp/}`` expired the whole bucket.
    Unknown keys in a policy's ``Principal`` and duplicate keys in JSON text are rejected, too.
  - bucket - lifecycle exports of older ``mc`` versions, and of the AWS CLI without transitions, are accepted.
  - >-
    bucket - a rejected change of a replication target deleted the working replication. The new target is checked first, and the old one is
    restored after a later failure.
  - site_replication - when linking a site fails, the error names the sites that the same run has removed.
  - apply - prune removed a policy, user, group or access key that the manifest named with extra slashes, such as ``/team-readers``.
  - apply - errors about an unknown option or an invalid choice name the object.
  - manifest_info - no longer uses ``remove_values``, which ansible-core deprecates.
  - site_replication - adding a site no longer times out after 30 seconds while MinIO copies the buckets' settings and users to it.
