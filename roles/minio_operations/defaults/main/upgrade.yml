---
# Settings of upgrade.yml.

# Allow a downgrade, and allow upgrading from a release that is not in the catalogue.
minio_upgrade_allow_downgrade: false
minio_upgrade_allow_unknown: false
