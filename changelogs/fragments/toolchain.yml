---
minor_changes:
  - MinIO and ``mc`` are built with newer Go libraries.
  - With ``GOTOOLCHAIN=local``, a Go of a later minor version builds a release too, such as the server of 1.5.0 for a rollback.
  - The execution environment is based on Fedora 45.
bugfixes:
  - With Python 3.13 and later, on the controller or a host, a CA of your own without a key usage or key identifiers is accepted, as MinIO accepts it.
  - manifest_info - exports an object that contains the text of the caller's secret key, instead of failing.
security_fixes:
  - With ansible-core 2.22, a password in a URL or a connection string is masked in the output again.
