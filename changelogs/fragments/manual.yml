---
minor_changes:
  - >-
    docs - the manual is shorter. The tables of faults, limits, untested parts and older updates are in ``docs/reference``. Backups, builds, the firewall and
    known issues have one page each, and the pages that earlier messages name still lead there.
  - docs - the recovery from a lost site is described step by step.
bugfixes:
  - docs - ``security.md`` names port 9148, which Alertmanager uses without encryption.
