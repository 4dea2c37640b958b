---
minor_changes:
  - The manual uses the usual terms (CA, VIP, rolling restart, air-gapped), and its table of variables has types and defaults.
