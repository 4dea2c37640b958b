---
breaking_changes:
  - >-
    An upload of ``/a`` gets 400 if it would replace an object that was written as ``a``. Remove the leading slash in applications that share
    keys with other writers. A batch job that pulls below a prefix counts such a key as failed (DATA-121).
  - >-
    ListObjectVersions gets 400 if a client makes its own markers, and the marker's version is deleted while its key remains.
    Send ``NextKeyMarker`` and ``NextVersionIdMarker``, as the SDKs' paginators do.
  - >-
    A batch job takes only the objects that meet all conditions of its filter. For objects with either of two tags, start two jobs. The server
    rejects an unknown field or a negative age. ``batch_job`` rejects a metadata key that cannot match, and on other builds the filters that
    those apply wrongly. Update the server first.
  - >-
    The server rejects EventBridge, ``ReplicaKmsKeyID``, a second transition in a lifecycle rule, and ``NewerNoncurrentVersions`` in a
    transition. It ignored them, so remove them from your requests.
  - >-
    All conditions of a POST policy are enforced, also a ``content-length-range`` of 0, several ranges, and fields such as ``Content-Language``.
    Remove the conditions that your form does not meet.
bugfixes:
  - >-
    A listing of versions began a key again if the last version of a page was deleted. A script that keeps the newest versions then deleted
    all of them. A listing with ``max-keys=1`` ended early if its prefix was a key (DATA-120).
  - >-
    A batch job that pulls copied the objects that did not match ``tags`` or ``metadata``. A key rotation swapped ``createdAfter`` and
    ``createdBefore``, and ignored ``kmskey``. An expiry compared ``size`` after compression and encryption. Check the results of earlier
    jobs with these filters (DATA-122).
