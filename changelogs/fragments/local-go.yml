---
bugfixes:
  - >-
    release - with ``GOTOOLCHAIN=local``, in the environment or from ``go env -w``, the build downloads no Go. It uses the
    installed Go of the pinned minor version, and warns that the bytes differ from the released ones.
  - release - the error of a failed build recommends ``minio_release_source=download`` only if the release has a download.
