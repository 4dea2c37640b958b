---
security_fixes:
  - >-
    server - with site replication, a revocation now survives an outage and a late message (SN-2026-013). That covers removed users, access keys,
    groups, members and policies, detached policies, disabled accounts, revoked STS tokens, rotated secret keys and narrowed key policies.
    Update all sites, then run ``configure.yml`` and ``drift.yml``, and revoke again what an earlier outage has brought back.
  - server - removing a user revokes its STS tokens. They worked again for a new user of the same name.
  - server - a node that was cut off while STS tokens were revoked rejects them after its return.
  - server - after the removal of an overwritten built-in policy, all nodes use the built-in one again. Most kept the removed one for some minutes.
minor_changes:
  - apply and the IAM modules no longer fail after a change while a replicated site is offline. ``verify.yml`` still reports that site.
bugfixes:
  - server - the replication backlog no longer keeps a version that has arrived if one drive has missed its status.
