# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runner records each suite's result with its inputs, and repeats only the suites whose inputs have changed."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import sys

import pytest

from tests.support import ROOT

SUITES = """
REPOSITORY, SERVER, EXTENDED = {}, {}, {}
RELEASE = {f"molecule-{name}": scenario(name) for name in ("one", "two", "three")}
OTHERS = {f"molecule-{name}": scenario(name) for name in ("four", "five")}
SUITES = RECORDED = RELEASE | OTHERS
"""
OWNERS = """
molecule-one: [molecule/one/*, docs/guide.md, roles/shared.yml]
molecule-two: [roles/shared.yml]
molecule-three: [roles/*]
molecule-five: [roles/five.yml]
"""
# Stands in for Molecule: logs the scenario's name, then runs the shell command in the variable of that name.
MOLECULE = '#!/bin/sh\necho "$3" >> build/ran\neval "$(printenv "$3")"\n'
SCENARIOS = ["one", "two", "three"]


@pytest.fixture(name="checkout")
def fixture_checkout(tmp_path):
    for name in ("tests", "build", "roles", "docs/reference", "molecule/one"):
        (tmp_path / name).mkdir(parents=True)
    for name in ("__init__", "run", "suites", "inputs", "results"):
        shutil.copy(ROOT / f"tests/{name}.py", tmp_path / "tests")
    with (tmp_path / "tests/suites.py").open("a") as file:
        file.write(SUITES)
    (tmp_path / "tests/owners.yml").write_text(OWNERS)
    (tmp_path / "molecule/one/test_one.py").touch()
    (tmp_path / "docs/guide.md").write_text("Run this:\n\n    make\n")
    (tmp_path / "docs/reference/untested.md").write_text("| suite | result |\n")
    (tmp_path / "galaxy.yml").write_text("version: 1.0.0\n")
    (tmp_path / ".gitignore").write_text("build\n__pycache__\n")
    (tmp_path / "build/molecule").write_text(MOLECULE)
    (tmp_path / "build/molecule").chmod(0o755)
    subprocess.run(["git", "init", "-q", tmp_path], check=True)
    return tmp_path


def run(checkout, *arguments, output=None, **variables):
    """Run the suites, by default the release's pending ones. Return the exit status and the scenarios that started."""
    (checkout / "build/ran").write_text("")
    done = subprocess.run(
        [sys.executable, "-m", "tests.run", *(arguments or ["--pending", "release"])],
        cwd=checkout,
        stdout=output,
        env={"PATH": f"{checkout}/build:{os.environ['PATH']}", "TMPDIR": checkout, **variables},
        # A job in the background ignores SIGINT, and so would the runner.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
        check=False,
    )
    return done.returncode, (checkout / "build/ran").read_text().split()


def status(checkout):
    command = [sys.executable, "-m", "tests.results"]
    done = subprocess.run(command, cwd=checkout, capture_output=True, text=True, check=False)
    return done.returncode, " ".join(done.stdout.split())


def junit(cases):
    return f"echo '<testsuite>{cases}</testsuite>' > build/reports/molecule-one.xml"


@pytest.mark.parametrize(("name", "code"), [("INT", 130), ("KILL", -9)])
def test_run_resumes_at_the_interrupted_suite(checkout, name, code):
    assert run(checkout, two=f"kill -{name} $PPID $$") == (code, ["one", "two"])
    assert run(checkout) == (0, ["two", "three"])
    assert run(checkout) == (0, [])


def test_status_fails_until_the_releases_suites_have_passed_on_todays_inputs(checkout):
    run(checkout, "molecule-one", "molecule-two", two="false")
    (checkout / "molecule/one/test_one.py").write_text("changed = True")
    code, said = status(checkout)
    assert code == 1
    for line in ("one inputs changed", "two failed", "three has not run"):
        assert f"molecule-{line}" in said
    run(checkout)
    assert status(checkout)[0] == 0


def test_later_failure_overrides_a_pass(checkout):
    run(checkout)
    assert run(checkout, "molecule-two", two="false") == (1, ["two"])
    assert run(checkout) == (0, ["two"])


@pytest.mark.parametrize(
    ("path", "text", "repeated"),
    [
        ("roles/main.yml", "", ["three"]),
        ("roles/shared.yml", "", ["one", "two"]),
        ("molecule/one/test_one.py", "changed = True", ["one"]),
        ("tests/other.py", "", []),
        ("docs/guide.md", "Run that:\n\n    make\n\nMore prose.\n", []),
        ("docs/guide.md", "Run this:\n\n    make all\n", ["one"]),
        ("docs/guide.md", "Run this:\n\n    make\n\n```sh\nls\n```\n", ["one"]),
        ("docs/other.md", "    make\n", []),
    ],
)
def test_change_repeats_the_suites_that_depend_on_it(checkout, path, text, repeated):
    run(checkout)
    (checkout / path).write_text(text)
    assert run(checkout) == (0, repeated)


def git(checkout, *arguments):
    user = ["-c", "user.name=test", "-c", "user.email=test@example.com"]
    subprocess.run(["git", "-C", checkout, *user, *arguments], check=True)


def commit(checkout):
    git(checkout, "add", ".")
    git(checkout, "commit", "-qm", "Test")


def test_record_is_valid_in_a_clone_at_another_path(checkout, tmp_path_factory):
    run(checkout)
    commit(checkout)
    git(checkout, "clone", "-q", ".", clone := tmp_path_factory.mktemp("other") / "clone")
    assert status(clone)[0] == 0


def test_status_names_the_suite_that_proves_a_branch_until_it_has_passed(
    checkout, tmp_path_factory
):
    commit(checkout)
    assert "Git has no history here" in status(checkout)[1]
    git(checkout, "clone", "-q", ".", clone := tmp_path_factory.mktemp("other") / "clone")
    shutil.copytree(checkout / "build", clone / "build")
    (clone / "roles").mkdir()
    for path in ("roles/shared.yml", "docs/other.md"):
        (clone / path).write_text("changed")
        commit(clone)
    (clone / "notes.txt").touch()
    said = status(clone)[1]
    assert (
        "run: make test make test-nightly SUITES=molecule-one # owns roles/shared.yml Give" in said
    )
    assert "Give notes.txt a suite" in said
    run(clone, "molecule-one")
    assert "run: make test Give" in status(clone)[1]


def test_second_run_waits_for_the_suite_of_a_killed_runner(checkout):
    wait = "until grep -qs Waiting build/second; do sleep 0.1; done; echo done >> build/ran"
    assert run(checkout, "molecule-one", one=f"kill $PPID; {wait}") == (-15, ["one"])
    with (checkout / "build/second").open("w") as output:
        assert run(checkout, "molecule-two", output=output) == (0, ["done", "two"])


def test_interrupted_run_keeps_the_last_result(checkout):
    run(checkout)
    assert run(checkout, "molecule-one", one="kill -INT $PPID $$")[0] == 130
    assert status(checkout)[0] == 0


def test_tree_without_git_has_no_passed_suite(checkout):
    shutil.rmtree(checkout / ".git")
    run(checkout)
    assert run(checkout) == (0, SCENARIOS)


def test_other_suites_run_first_if_their_files_have_changed_and_else_in_turn(checkout):
    run(checkout, "molecule-four")
    assert run(checkout, "--pending", "others") == (0, ["five", "four"])
    record = json.loads((checkout / "tests/results.json").read_text())
    record["molecule-four"]["ended"] = "2000"
    (checkout / "tests/results.json").write_text(json.dumps(record))
    (checkout / "roles/five.yml").touch()
    assert run(checkout, "--pending", "others") == (0, ["five", "four"])


def test_suite_is_not_recorded_if_its_inputs_change_while_it_runs(checkout):
    run(checkout, three="touch roles/new")
    (checkout / "roles/new").unlink()
    assert run(checkout) == (0, ["three"])


def test_selection_of_tests_does_not_count_as_the_whole_suite(checkout):
    run(checkout, PYTEST_ADDOPTS="-k one")
    assert run(checkout) == (0, SCENARIOS)


@pytest.mark.parametrize(
    "command", [junit("<testcase><skipped/></testcase>"), junit("<testcase/>") + "; false"]
)
def test_skipped_test_or_failed_step_fails_its_scenario(checkout, command):
    assert run(checkout, one=command) == (1, SCENARIOS)


def test_record_has_the_seconds_of_each_test_file(checkout):
    case = '<testcase classname="molecule.one.test_one%s" time="2.5"/>'
    run(checkout, one=junit(case % "" + case % ".TestInAClass"))
    record = json.loads((checkout / "tests/results.json").read_text())
    assert record["molecule-one"]["files"] == {"molecule/one/test_one.py": 5}


def test_record_and_manual_name_the_commit_of_each_run(checkout):
    git = ["git", "-C", checkout, "-c", "user.name=tests", "-c", "user.email=tests@example.com"]
    subprocess.run([*git, "add", "."], check=True)
    subprocess.run([*git, "commit", "-qm", "all"], check=True)
    commit = subprocess.check_output([*git, "rev-parse", "HEAD"], text=True)[:8]
    run(checkout, two="touch new; false")
    rows = (checkout / "docs/reference/untested.md").read_text().splitlines()[2:]
    cells = [[cell.strip(" `") for cell in row.split("|")[1:-1]] for row in rows]
    assert {name: (result, at) for name, result, _date, at, _version in cells} == {
        "molecule-one": ("passed", commit),
        "molecule-two": ("failed", commit),
        "molecule-three": ("passed", f"{commit}+"),
        "molecule-four": ("never run", ""),
        "molecule-five": ("never run", ""),
    }
