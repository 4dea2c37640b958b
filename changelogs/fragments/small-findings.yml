---
bugfixes:
  - The alert ``MinioDriveErrors`` ends when the drive is replaced. It used to fire for the new drive.
  - Git ignores ``.reports`` in the inventory and the default folder ``drift``, also in a project of your own.
  - >-
    ``report.yml`` and ``diagnose.yml`` keep the mode of an existing folder. With ``minio_report_path`` or ``minio_diagnose_path``, they
    set the folder that you chose to 0750.
  - An error no longer repeats the whole of a huge name, rule id or key of the manifest.
