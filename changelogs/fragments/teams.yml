---
minor_changes:
  - >-
    configure.yml, apply - the summary begins with deletions, lost rights, public access and new administrators, and has a line for each grant.
    The diff shows a generated policy only with ``-v``. ``minio_configure_plan`` writes the changes as Markdown.
  - >-
    ``playbooks/validate.py`` validates an inventory and its manifest without hosts, cluster or vault password.
    ``meta/manifest.schema.json`` is a JSON Schema of the manifest for editors.
  - An unknown section of a manifest no longer hides the errors in the others.
  - diagnose.yml - ``minio_diagnose_object`` also counts all changes by account and event, and prints the command that brings deleted objects back.
  - bucket, apply - a lifecycle rule needs no ID.
  - >-
    ``minio_foreign_variables`` lists variables of other roles that would be refused as misspelt.
breaking_changes:
  - >-
    Check mode fails if it cannot reach an installed cluster, where it planned to create everything. To preview a change of the address or of TLS,
    add ``--skip-tags configure,monitoring,backup``.
security_fixes:
  - The name of an access key could put a terminal's control characters into the drift report and the summary, and so hide its own row.
bugfixes:
  - The error for an unknown variable suggested distant names, among them ``minio_server_destroy_data``.
  - The error for a bucket policy with a service as its principal advised making the grant public.
  - The error for an export that an option does not take names its format.
