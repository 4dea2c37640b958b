---
bugfixes:
  - >-
    server - a quota no longer rejects writes that fit, such as completions side by side, parallel multipart overwrites, or a part that is sent
    again through another node.
  - >-
    server - a quota no longer counts what nobody can list. That was an interrupted replication, the parts of a deleted bucket of the same name,
    a deleted version that waits for replication, and the second copy of a key that moves to another pool.
  - >-
    server - an overwrite that goes to another pool removes the replaced copy, which took space and quota. A copy that an earlier version has
    left goes with the next overwrite, delete or move of its key.
minor_changes:
  - >-
    server - the parts of unfinished uploads no longer take room in a quota from objects. Together they can take up to twice the quota's size.
    An upload that cannot fit is still rejected at its first part that is too much.
