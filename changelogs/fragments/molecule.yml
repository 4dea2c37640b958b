---
minor_changes:
  - >-
    Molecule - ``converge``, ``idempotence``, ``verify``, ``login`` and ``destroy`` work in the default scenario, which takes an
    image from ``MOLECULE_IMAGE`` and replaces the scenario ``images``. The long scenario is now ``make molecule SCENARIO=full``.
  - make test - runs a rolling restart under load, and every public module.
  - make test-nightly - resumes after an interruption, and records each suite's result and commit in ``build/suites.tsv``.
bugfixes:
  - verify - the module no longer fails its write quorum check when it is called without ``probes``, as in its example.
