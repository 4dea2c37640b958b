---
minor_changes:
  - The list of ``ansible-doc -l`` marks the plugins that only the roles use as internal.
bugfixes:
  - apply - one mistake in a manifest gives one error, with the likely spelling of a misspelt key or value.
  - minio_preflight - a missing manifest file, or an undefined variable in a manifest, is named.
  - configure.yml - hosts that the controller cannot reach by SSH are no longer reported as down, with changes pending.
  - 'credentials.yml - the generated ``rclone.conf`` can upload with ``minio_server_encryption: all``. Generate it again.'
  - drift.yml - needs no ``callbacks_enabled``, which newer releases of AWX override.
  - minio_grafana - changing the admin password works if Grafana's user cannot enter the SSH user's home.
  - minio_grafana - Grafana no longer downloads plugins at each start. The new settings restart it once.
  - minio_grafana - the signing key of the APT repository is refreshed, so that Grafana keeps getting updates.
  - The demo and the tests no longer reject Ubuntu 26.04.
