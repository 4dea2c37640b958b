# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""tests/run.py records each suite's result with its commit, and resumes an interrupted run."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest

RUNNER = Path(__file__).resolve().parents[2] / "run.py"
# Stands in for Molecule: logs the scenario's name, then runs the shell command in the variable of that name.
MOLECULE = '#!/bin/sh\necho "$3" >> build/ran\neval "$(printenv "$3")"\n'
SCENARIOS = ["one", "two", "three"]


def commit(checkout: Path) -> str:
    git = ["git", "-C", str(checkout), "-c", "user.name=test", "-c", "user.email=test@example.com"]
    for arguments in (["init", "-q"], ["add", "."], ["commit", "-qm", "Test", "--allow-empty"]):
        subprocess.run([*git, *arguments], check=True)
    return subprocess.check_output([*git, "rev-parse", "HEAD"], text=True).strip()


@pytest.fixture(name="checkout")
def fixture_checkout(tmp_path: Path) -> Path:
    for name in SCENARIOS:
        (tmp_path / "molecule" / name).mkdir(parents=True)
        (tmp_path / "molecule" / name / "molecule.yml").touch()
    for name in ("tests", "build"):
        (tmp_path / name).mkdir()
    shutil.copy(RUNNER, tmp_path / "tests")
    (tmp_path / ".gitignore").write_text("build\n")
    (tmp_path / "build/molecule").write_text(MOLECULE)
    (tmp_path / "build/molecule").chmod(0o755)
    commit(tmp_path)
    return tmp_path


def night(checkout: Path, resume: bool = True, **variables: str) -> tuple[int, list[str]]:
    """Run all scenarios. Return the exit status and the scenarios that started."""
    (checkout / "build/ran").write_text("")
    arguments = ["--resume"] * resume + [f"molecule-{name}" for name in SCENARIOS]
    done = subprocess.run(
        [sys.executable, checkout / "tests/run.py", *arguments],
        env={"PATH": f"{checkout}/build:{os.environ['PATH']}", **variables},
        # A job in the background ignores SIGINT, and so would the runner.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
        check=False,
    )
    return done.returncode, (checkout / "build/ran").read_text().split()


@pytest.mark.parametrize(("name", "status"), [("INT", 130), ("KILL", -9)])
def test_run_resumes_at_the_interrupted_suite(checkout: Path, name: str, status: int) -> None:
    assert night(checkout, two=f"kill -{name} $PPID $$") == (status, ["one", "two"])
    assert night(checkout) == (0, ["two", "three"])
    assert night(checkout) == (0, [])


def test_results_are_recorded_with_their_commit(checkout: Path) -> None:
    tested = commit(checkout)
    night(checkout, two="false")
    lines = (checkout / "build/suites.tsv").read_text().splitlines()
    assert [line.split("\t")[:3] for line in lines] == [
        [tested, "molecule-one", "passed"],
        [tested, "molecule-two", "failed"],
        [tested, "molecule-three", "passed"],
    ]


def test_later_failure_overrides_a_pass(checkout: Path) -> None:
    night(checkout)
    assert night(checkout, resume=False, two="false") == (1, SCENARIOS)
    assert night(checkout) == (0, ["two"])


@pytest.mark.parametrize("path", ["untracked", "molecule/one/molecule.yml"])
def test_every_change_repeats_all_suites(checkout: Path, path: str) -> None:
    night(checkout)
    for text in ("a", "b"):
        (checkout / path).write_text(text)
        assert night(checkout) == (0, SCENARIOS)
    commit(checkout)
    assert night(checkout) == (0, SCENARIOS)


def test_suite_is_not_recorded_if_files_change_while_it_runs(checkout: Path) -> None:
    night(checkout, three="touch new")
    (checkout / "new").unlink()
    assert night(checkout) == (0, ["three"])


def test_selection_of_tests_does_not_count_as_the_whole_suite(checkout: Path) -> None:
    night(checkout, PYTEST_ADDOPTS="-k one")
    assert night(checkout) == (0, SCENARIOS)


def test_skipped_test_fails_its_scenario(checkout: Path) -> None:
    report = "echo '<testcase><skipped/></testcase>' > build/reports/molecule-one.xml"
    assert night(checkout, one=report) == (1, SCENARIOS)
