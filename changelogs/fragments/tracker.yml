---
minor_changes:
  - >-
    server - ``docs/reference/fork.md`` has a verdict for each commit of the maintained fork, Silo.
  - >-
    preflight - it warns if the nodes run a build that lacks fixes, also that of 2.0.0. Its tables have the five worst faults, and all with ``-v``.
  - >-
    releases - the catalogue has Silo's three releases of December 2026, and its client of 26 December.
bugfixes:
  - >-
    releases - Silo's releases of September and November 2026 list the vulnerabilities that Silo has fixed since.
  - >-
    restore - a backup with a lifecycle rule of more than 106750 days is refused on a build that would apply the rule at once.
