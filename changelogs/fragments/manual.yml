---
minor_changes:
  - The guides describe the default build, and ``docs/other_builds.md`` has all that differs on Silo, upstream and older patch sets.
    ``docs/buckets.md`` explains public buckets, versioning, lifecycle rules and tiers, and ``docs/untested.md`` lists what is not tested.
