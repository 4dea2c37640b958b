---
breaking_changes:
  - >-
    A list that is given is the whole list, in the manifest and in the modules: ``policies``, ``members``, ``tags``, ``lifecycle``,
    ``notification``, ``replication`` and ``sites``. Every ``*_authoritative`` option, and ``authoritative`` of ``policy_attachment``, now defaults to
    ``true``. Up to 1.5.0, a policy or a lifecycle rule that you deleted from a list stayed in force. Before the first run, run
    ``configure.yml --check``, and your own playbooks with ``--check --diff``. The last lines name each entry that would go. Add it to the list, or set the
    list's ``*_authoritative: false``. Set that also in each task that adds one entry, or that removes one with ``state: absent`` or a null tag. A list
    that only removes is refused if other entries would go, too.
  - >-
    An account's ``policies``, ``buckets`` and entry in ``policy_attachments`` make one list. An account that has only ``buckets`` loses its other
    policies, and one that has only ``policies`` loses the grants of an earlier ``buckets``.
  - >-
    A prune that must keep an object fails and names it, also in check mode. Examples are a policy that an account has, and the account that runs
    the task. Add the object to the manifest, or remove what needs it.
  - A pruned user is removed with its access keys. Up to 1.5.0, it stayed without a message unless ``service_accounts`` were pruned, too.
minor_changes:
  - The run's last lines name every removed object, and every entry that leaves a list. The modules return these entries in ``removed_entries``.
  - A grant on a bucket that neither the manifest nor the cluster has gets a warning with the nearest name.
bugfixes:
  - The policy that ``buckets`` generated is removed with its user or group, and when the account no longer has it.
  - The policies of a disabled user or group can be changed. The account stays disabled meanwhile. This needs ``admin:ImportIAM``.
  - With a new notification target, ``--check --diff`` shows the bucket's notification rule.
  - Validating ``append-only`` grants takes linear time, and pruning sends no query for each policy.
