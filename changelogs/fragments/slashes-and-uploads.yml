---
bugfixes:
  - >-
    server - an upload of ``a`` no longer replaces ``/a``, and a delete of ``/a`` or a change of its tags or locks no longer reaches ``a``.
    The same holds for ``//a`` and ``/a//b``, for folder markers, and for batch jobs into a bucket without versioning.
  - >-
    server - a move from ``a`` to ``/a``, as with ``aws s3 mv``, no longer deletes the object. Its copy gets 400.
  - >-
    server - a forced delete of ``a/`` or ``a/xl.meta`` no longer removes the object ``a``.
  - >-
    server - ListMultipartUploads for a key or prefix no longer gets slower with the uploads of other keys.
breaking_changes:
  - >-
    server - an upload of ``a`` gets 400 if the object was written as ``/a``, and a delete of ``/a`` if it was written as ``a``.
    Make all clients of a key write it the same way, or delete the listed key first.
  - >-
    server - a forced delete of the folder ``a/`` gets 400 while the object ``a`` exists. Delete the folder's keys without force, as with ``mc rm -r``.
