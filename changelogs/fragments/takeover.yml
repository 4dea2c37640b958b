---
minor_changes:
  - replication_resync - the action ``initial_sync`` finishes the initial sync of a replicated site.
bugfixes:
  - While all nodes of an unpatched cluster stopped, as in a takeover on the same hosts, clients without a load balancer could get a false 404,
    or an acknowledged delete that deleted nothing. The servers now hold these clients first.
  - move_live.yml completes an initial sync that failed or was interrupted. A second run left out root's service accounts and disabled accounts.
  - site_replication - ending the replication also removes a leftover rule whose target is gone. Such a rule could outlive ``move_live.yml``.
