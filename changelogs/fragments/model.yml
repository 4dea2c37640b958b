---
minor_changes:
  - Each check of the module ``verify``, and in ``minio_verify_report``, has a ``status`` of ``ok``, ``warning`` or ``failed``.
  - The playbooks need less CPU on the controller.
