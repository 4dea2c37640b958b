# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Under injected faults, the default MinIO build keeps all acknowledged writes, while the build that collection 1.1.0 installed loses some."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

REPORTS = Path(__file__).resolve().parents[2] / "build/reports"
NO_VIOLATION, VIOLATIONS = 0, 1


@pytest.fixture
def check(checker: Path, request: pytest.FixtureRequest) -> Callable[..., str]:
    """Run the checker, assert its exit status and return its output. The log is kept in build/reports."""
    log = REPORTS / f"checker-{re.sub(r'[^a-z0-9]+', '-', request.node.name).strip('-')}.log"

    def run(binary: Path, *options: str, status: int = NO_VIOLATION) -> str:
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


def test_consistency_checker_passes_its_own_go_unit_tests(go: Callable[..., None]) -> None:
    # Pass -trimpath, as the MinIO build does, so that Go can reuse the packages that it compiled for MinIO.
    go("vet", "-trimpath", ".")
    go("test", "-trimpath", ".")


def test_default_minio_build_loses_no_write_in_two_minutes_of_fault_injection(
    check, server: Path
) -> None:
    # Only this test has a fixed seed. The nightly tests use random seeds.
    check(server, "-duration=2m", "-seed=807009")


@pytest.mark.nightly
@pytest.mark.parametrize(
    "options",
    [
        "-layout=3x1",
        "-layout=3x1 -tls -encrypt -inline=false",
        "-layout=4x2 -tls",
        "-layout=4x2 -parity=2 -encrypt",
        "-layout=2pools",
        "-layout=2pools -tls -encrypt",
    ],
)
def test_each_cluster_layout_loses_no_write_in_ten_minutes_of_fault_injection(
    check, server: Path, options: str
) -> None:
    check(server, "-duration=10m", *options.split())


@pytest.mark.nightly
def test_rolling_update_between_old_and_current_minio_builds_loses_no_write(
    check, server: Path, server_1_1_0: Path
) -> None:
    check(server, f"-old={server_1_1_0}", "-faults=update", "-duration=0")


@pytest.mark.nightly
def test_checker_detects_the_known_write_loss_of_the_old_minio_build(
    check, server_1_1_0: Path, tmp_path: Path
) -> None:
    output = check(server_1_1_0, "-duration=2m", f"-dir={tmp_path}", status=VIOLATIONS)
    assert "an acknowledged write is lost (object)" in output
    assert "a read returned a wrong or stale answer (object)" in output
