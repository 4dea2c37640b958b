---
release_summary: >-
  **Update soon: the server of 1.1.0 and earlier can lose acknowledged data.** A short outage of one node, a client that disconnects during
  an overwrite, or a setting that changes during a restart is enough. It can lose objects, serve old content, or drop a bucket's versioning,
  object lock or legal holds. This release patches those faults, and ``site.yml`` heals the cluster before and after its rolling restart.
  Then run ``heal.yml``, which names the objects that it cannot repair, and ``configure.yml --check --diff``, which shows bucket settings
  that differ from your manifest. No heal finds an object that was lost on all drives: compare with a backup or a second site.
  ``docs/update.md`` has the steps, and ``docs/releases.md`` lists each fault.
major_changes:
  - >-
    The default server is built with patches for the data integrity faults DATA-1 to DATA-28, by which upstream's server loses acknowledged
    writes or returns wrong data (``docs/releases.md``). ``site.yml`` installs it by a rolling restart.
    ``minio_release_corrections: [1.1.0]`` selects the patches of 1.1.0 instead.
  - >-
    The patched server returns 503 where the result depends on a drive that does not respond, honours ``If-Match`` on DELETE and conditions on
    the target of CopyObject, and gives uploads with a legal hold header the bucket's default retention.
minor_changes:
  - A patch can name others in its header ``needs``, and ``minio_release_corrections`` pulls them in.
  - The build writes all patches as one unified diff, ``patches.diff``, beside the binary.
  - >-
    ``preflight.yml`` and ``upgrade.yml`` list the data integrity faults of a release beside its security advisories, and preflight warns of
    those that are open. Entries of ``minio_release_extra`` can name fixed ones in ``fixed_faults``.
bugfixes:
  - >-
    In front of servers without the patch for DATA-1, nginx lets a write finish when its client disconnects (``proxy_ignore_client_abort``).
    Such a disconnect could destroy the object that was being overwritten.
