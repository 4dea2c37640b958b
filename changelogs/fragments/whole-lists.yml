---
minor_changes:
  - The run's last lines name every removed object, and every entry that leaves a list. The modules return these entries in ``removed_entries``.
  - A grant on a bucket that neither the manifest nor the cluster has gets a warning with the nearest name.
bugfixes:
  - The policy that ``buckets`` generated is removed with its user or group, and when the account no longer has it.
  - The policies of a disabled user or group can be changed. The account stays disabled meanwhile. This needs ``admin:ImportIAM``.
  - With a new notification target, ``--check --diff`` shows the bucket's notification rule.
  - Validating ``append-only`` grants takes linear time, and pruning sends no query for each policy.
