---
minor_changes:
  - The server's patches are in the folder ``patches``, as Go files with tests. ``make server-tree``, ``make server-check`` and
    ``make server-patches`` edit, test and export them. The sets ``1.1.0`` and ``1.2.0`` are frozen.
  - A patch name in ``minio_release_corrections`` selects that patch as 1.2.0 released it. Only ``all`` has later fixes.
bugfixes:
  - release - a patch file that lacks the dot between two edits is reported with the line number.
