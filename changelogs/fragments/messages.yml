---
minor_changes:
  - The list of ``ansible-doc -l`` marks the plugins that only the roles use as internal.
bugfixes:
  - apply - one mistake in a manifest gives one error, with the likely spelling of a misspelt key or value.
  - minio_preflight - a missing manifest file, or an undefined variable in a manifest, is named.
  - configure.yml - hosts that the controller cannot reach by SSH are no longer reported as down, with changes pending.
