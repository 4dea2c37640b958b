---
# Settings of upgrade.yml.

# Whether to allow a release that is older than the running one.
minio_upgrade_allow_downgrade: false
# Whether to allow upgrading from a release that is not in the catalogue (docs/other_builds.md).
minio_upgrade_allow_unknown: false
