---
removed_features:
  - make certify - the target and ``certified.yml`` are removed. Preflight warns of every MinIO release except the default one.
