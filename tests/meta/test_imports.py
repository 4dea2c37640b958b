"""What a test imports does not depend on the other tests of the same pytest call."""

from __future__ import annotations

import subprocess
import sys
from pathlib import PurePosixPath

from tests.meta import repository, rules
from tests.meta.repository import agree, faults

# The files that still break the rule. Do not add entries.
LEFT = {"tests/releases.py"}


def test_no_file_edits_the_import_path_or_imports_from_conftest() -> None:
    paths = sorted(set(repository.under("", suffix=".py")) - LEFT)
    agree(faults(paths, rules.order_dependent_imports))
    clean = [path for path in LEFT if not faults([path], rules.order_dependent_imports)]
    agree([f"{path} follows the rule: remove it from LEFT" for path in clean])


def test_folders_of_unit_and_meta_tests_are_packages() -> None:
    """Outside a package, pytest cannot collect two test files of the same name."""
    tests = repository.under("tests/unit/", "tests/meta/", suffix=".py")
    wanted = {str(PurePosixPath(path).with_name("__init__.py")) for path in tests}
    agree([f"{path} is missing" for path in sorted(wanted - set(tests))])


def test_ansible_finds_our_filters_after_a_unit_test_has_imported_the_collection() -> None:
    files = ["tests/unit/preflight/test_variables.py", "tests/meta/test_quoting.py"]
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", "-pno:cacheprovider", *files]
        + ["-k", "test_quoting and minio_lb_access_log"],
        cwd=repository.ROOT,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0 and " passed" in done.stdout, done.stdout + done.stderr
