---
minor_changes:
  - The alerts ``MinioVipMissing`` and ``MinioVipDuplicate`` fire if no load balancer holds the virtual IP, or several do.
bugfixes:
  - A healthy renewal of the public certificate no longer raises ``MinioCertificateExpiry``. For that certificate, the alert waits for the last quarter of
    the lifetime, and ``MinioCertificateExpiryCritical`` for the last sixth, so that lifetimes of 64 or 45 days work, too.
