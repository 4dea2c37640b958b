# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures that build and run the consistency checker."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._release import catalogue, toolchain
from ansible_collections.oracle1.minio.plugins.module_utils._release import go as golang
from tests import releases
from tests.support import ROOT
from tests.support.builds import ARCH, CACHE, patched

HERE = Path(__file__).resolve().parent

REPORTS = ROOT / "build/reports"


@pytest.fixture(scope="session")
def go(tmp_path_factory: pytest.TempPathFactory) -> Callable[..., None]:
    """Return a function that runs Go in the checker's module, with the Go version of the default release."""
    entries = catalogue.parse(releases.builds()["entries"])
    version = catalogue.resolve(entries, "server", releases.installed()).build.go
    found = toolchain.find(None, version, CACHE, print)
    # Go's checksum database is not needed for this build, because go.sum pins every module.
    environment = golang.build_environment(
        found, ARCH, CACHE, tmp_path_factory.mktemp("gopath"), checksum_database=False
    )

    def run(*words: str) -> None:
        subprocess.run([found.executable, *words], cwd=HERE, env=environment, check=True)

    return run


@pytest.fixture(scope="session")
def checker(go: Callable[..., None]) -> Path:
    path = ROOT / "build/checker"
    go("build", "-trimpath", "-buildvcs=false", "-o", str(path), ".")
    return path


@pytest.fixture
def check(checker: Path, request: pytest.FixtureRequest) -> Callable[..., str]:
    """Run the checker, assert its exit status and return its output. The log is kept in build/reports."""
    log = REPORTS / f"checker-{re.sub(r'[^a-z0-9]+', '-', request.node.name).strip('-')}.log"

    def run(binary: Path | str, *options: str, status: int = 0) -> str:
        REPORTS.mkdir(parents=True, exist_ok=True)
        with log.open("w") as stream:
            done = subprocess.run(
                [checker, "-binary", binary, *options],
                stdout=stream,
                stderr=subprocess.STDOUT,
                timeout=3600,
                check=False,
            )
        output = log.read_text()
        print(output)
        assert done.returncode == status, f"see {log}: {output[-500:]}"
        # Require real traffic, because a cluster that rejects every request also has no violations.
        assert int(re.search(r"(\d+) acknowledged writes", output)[1]) > 200
        return output

    return run


@pytest.fixture(scope="session")
def server() -> str:
    return patched()


@pytest.fixture(scope="session")
def server_with_race_detector() -> Path:
    environment = {**os.environ, "PYTHONPATH": str(ROOT / "collections")}
    subprocess.run(
        [sys.executable, "-m", "patches.tools", "race"], cwd=ROOT, env=environment, check=True
    )
    return ROOT / "build/minio-race"
