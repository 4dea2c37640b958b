---
minor_changes:
  - The archive includes the manual. Its new page ``docs/known_issues.md`` lists open faults with their workarounds.
bugfixes:
  - The manual lists the checks to run after an update. It says that reads stop with write quorum in most layouts, that a move to Silo drops
    the data integrity patches, and that a new audit webhook needs ``restart.yml``.
