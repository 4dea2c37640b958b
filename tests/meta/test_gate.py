# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make test` calls every public module, and the nightly runs leave out no scenario."""

from __future__ import annotations

import ast
import os
import re
import subprocess
import sys
from pathlib import PurePosixPath

import yaml

from tests.meta import repository
from tests.suites import RECORDED

# The functions of tests/modules that run the module named in their first argument.
RUNNERS = {"run", "converge", "execute"}


def recipe(target: str) -> str:
    return re.findall(rf"^{target}:.*\n((?:\t.*\n)+)", repository.text("Makefile"), re.M)[0]


def selected(folder: str) -> set[tuple[str, str]]:
    """Return the file and the function of each test in the folder that `make test` runs."""
    (options,) = re.findall(r"PYTEST_ADDOPTS='(.*?)'", recipe("test"))
    listed = subprocess.check_output(
        [sys.executable, "-m", "pytest", "--collect-only", "-q", "-pno:cacheprovider", folder],
        cwd=repository.ROOT,
        env={**os.environ, "PYTEST_ADDOPTS": options},
        text=True,
    )
    return set(re.findall(r"^(\S+?\.py)::(\w+)", listed, re.M))


def test_gate_calls_every_public_module_on_a_real_server() -> None:
    tests = selected("tests/modules")
    called = {
        call.args[0].value
        for path in {path for path, _name in tests}
        for function in ast.parse(repository.text(path)).body
        if (path, getattr(function, "name", "")) in tests
        for call in ast.walk(function)
        if isinstance(call, ast.Call) and getattr(call.func, "id", "") in RUNNERS
        if call.args and isinstance(call.args[0], ast.Constant)
    }
    public = {PurePosixPath(path).stem for path in repository.under("docs/reference/modules/")}
    assert "bucket" in public and "modules" in re.split(r"[\s+]", recipe("test"))
    assert public - called == set(), "mark a test of each of these modules with @pytest.mark.gate"


def test_gate_runs_a_rolling_restart_under_load() -> None:
    assert "molecule-default" in recipe("test")
    names = {name for _path, name in selected("molecule/default/tests")}
    assert "test_rolling_restart_under_load_causes_no_failed_requests" in names


def test_nightly_workflow_runs_every_suite_and_scenario() -> None:
    workflow = yaml.safe_load(repository.text(".github/workflows/nightly.yml"))
    matrix = workflow["jobs"]["suite"]["strategy"]["matrix"]
    assert sorted(" ".join(matrix["suites"]).split()) == sorted(RECORDED)
    folders = {path.parent.name for path in repository.ROOT.glob("molecule/*/molecule.yml")}
    assert folders == {suite.scenario for suite in RECORDED.values()} - {""}
