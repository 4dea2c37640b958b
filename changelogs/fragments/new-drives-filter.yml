---
deprecated_features:
  - The internal filter ``new_drives``, which no role uses, will be removed in 2.0.0.
