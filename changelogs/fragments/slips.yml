---
security_fixes:
  - >-
    The error for ``{{`` in a manifest file printed the secrets that followed it. It now names the line. If you have seen that error, change
    the secrets that it showed.
minor_changes:
  - The manifest file takes the tags ``!unsafe`` and ``!vault``.
  - Policy, lifecycle and CORS files have the limits of the manifest file.
bugfixes:
  - >-
    ``batch_job`` deleted more than it named if an age was negative or empty, or if a prefix or size had a comma. It now rejects these, also
    in check mode. It accepts a plain date, and days in the ages of ``keyrotate``.
  - Check mode rejects every invalid bucket name, and a real run rejects it before it creates other buckets.
  - An ``expiration`` at ``12.30`` is rejected. It was read as 12:00.
  - A CA bundle or certificate that lacks the line break between two blocks is rejected with that cause.
