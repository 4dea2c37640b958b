---
minor_changes:
  - The manual uses the usual terms (CA, VIP, rolling restart, air-gapped), and its table of variables has types and defaults.
  - >-
    Play names, task names, messages, panel titles and alert texts use the same terms. Adapt scripts that match their text, or that use
    ``--start-at-task``. Variables, options, tags and the names of alerts and metrics are unchanged.
bugfixes:
  - The backup tries its own node first, and its settings file no longer changes between runs.
  - >-
    ``replace_drive.yml`` restarts a server that does not see the new drive's mount at all, instead of failing with a template error.
