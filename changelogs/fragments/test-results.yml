---
minor_changes:
  - >-
    tests - ``make test-release`` runs the suites that a release must pass, and ``make test-status`` lists those that have not passed on today's
    inputs. The record is ``tests/results.json`` instead of ``build/suites.tsv``. Long searches for faults run only in ``make test-nightly``.
  - tests - the scenario ``tls`` is part of ``operations``. ``make molecule`` accepts both names.
