---
breaking_changes:
  - >-
    The controller needs Python 3.15 and ansible-core 2.22, and a playbook stops at its first task without them. In the collection's folder, run
    ``python3.15 -m venv --clear .venv && . .venv/bin/activate && pip install ansible -r requirements.txt``. Then add your line
    ``export ANSIBLE_VAULT_PASSWORD_FILE=...`` to ``.venv/bin/activate`` again. For AWX, build the execution environment again.
    The hosts still need only Python 3.9.
  - >-
    MinIO and ``mc`` are built with Go 1.27.5, which the build downloads. With ``GOTOOLCHAIN=local``, install Go 1.27 first.
minor_changes:
  - MinIO and ``mc`` are built with newer Go libraries.
  - With ``GOTOOLCHAIN=local``, a Go of a later minor version builds a release too, such as the server of 1.5.0 for a rollback.
  - The execution environment is based on Fedora 45.
bugfixes:
  - With Python 3.13 and later, on the controller or a host, a CA of your own without a key usage or key identifiers is accepted, as MinIO accepts it.
  - manifest_info - exports an object that contains the text of the caller's secret key, instead of failing.
security_fixes:
  - With ansible-core 2.22, a password in a URL or a connection string is masked in the output again.
