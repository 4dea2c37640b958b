---
security_fixes:
  - Red Hat's family gets Prometheus 3.13.5, a long-term support release, instead of 3.5.0, which is no longer supported and lacks the fixes for
    CVE-2026-40179, CVE-2026-42151 and CVE-2026-42154. The monitoring services restart once. An air-gapped controller needs the new archive in its cache.
