# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Under injected faults, the default MinIO build keeps all acknowledged writes and stays available. The builds of collection 1.1.0 and 1.2.0 do not."""

from __future__ import annotations

import platform
import re
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.support.builds import earlier_sets, released, update_marks

# The checker's exit status if it finds violations.
VIOLATIONS = 1
# "outages" includes "kill" and "restart", and "lost-host" includes "empty-drive".
SHORT_FAULTS = "disconnect,freeze,full-drives,lost-host,outages,partition,power-loss,power-loss-all,single-outage"
# One fault of each kind. A round of all faults takes more than three minutes.
LAYOUT_FAULTS = "disconnect,kill-in-repair,lost-host,outages,partition,power-loss-all"
MOVES = ("-layout=2pools", "-decommission", "-duration=40s", "-seed=1")
LAYOUTS = [
    "-layout=3x1",
    "-layout=3x1 -tls -encrypt -inline=false",
    "-layout=4x2 -tls",
    "-layout=4x2 -parity=2 -encrypt",
    "-layout=2sets",
    "-layout=6hosts",
    "-layout=2pools -tls -encrypt",
]


def test_consistency_checker_passes_its_own_go_unit_tests(go: Callable[..., None]) -> None:
    # Pass -trimpath, as the MinIO build does, so that Go can reuse the packages that it compiled for MinIO.
    go("vet", "-trimpath", ".")
    go("test", "-trimpath", ".")


def test_default_minio_build_loses_no_write_and_stays_available_in_each_short_fault(
    check, server: str
) -> None:
    skew = ",clock-skew" if platform.machine() == "x86_64" else ""
    # With this seed the new drive heals during other faults, which saves a wait. The extended tests
    # of the default build use random seeds.
    output = check(server, f"-faults={SHORT_FAULTS}{skew}", "-duration=90s", "-seed=243631")
    assert "writes while no fault was active" in output and "expected event" in output


@pytest.mark.nightly
@pytest.mark.parametrize("options", LAYOUTS)
def test_each_cluster_layout_loses_no_write_in_one_round_of_faults(
    check, server: str, options: str
) -> None:
    check(server, f"-faults={LAYOUT_FAULTS}", "-duration=0", "-seed=1", *options.split())


@pytest.mark.nightly
@pytest.mark.parametrize("options", ["-faults=rebalance", "-faults=kill -tls -encrypt"])
def test_clients_keep_writing_while_objects_move_between_pools(
    check, server: str, options: str
) -> None:
    output = check(server, *MOVES, *options.split())
    assert "the decommission has moved" in output


@pytest.mark.nightly
@pytest.mark.extended
def test_checker_detects_the_faults_of_moves_in_patch_set_1_3_0(check, tmp_path: Path) -> None:
    options = (*MOVES, "-faults=rebalance", f"-dir={tmp_path}")
    assert "wrong or stale answer (object)" in check(released("1.3.0"), *options, status=VIOLATIONS)


@pytest.mark.nightly
@pytest.mark.parametrize("options", ["-layout=3x1", "-layout=2pools -tls -encrypt"])
def test_slow_readers_hold_up_no_write_and_get_their_version(
    check, server: str, options: str
) -> None:
    output = check(server, "-faults=slow-readers", "-duration=0", "-seed=1", *options.split())
    assert "3 slow download" in output


@pytest.mark.nightly
def test_long_partition_and_old_snapshots_lose_no_write(check, server: str) -> None:
    check(server, "-faults=long-partition,rollback,rollback-most", "-duration=0", "-seed=1")


@pytest.mark.nightly
@pytest.mark.extended
@pytest.mark.parametrize("options", LAYOUTS)
def test_each_cluster_layout_loses_no_write_in_ten_minutes_of_fault_injection(
    check, server: str, options: str
) -> None:
    check(server, "-duration=10m", *options.split())


@pytest.mark.nightly
@pytest.mark.extended
@pytest.mark.parametrize("seed", range(101, 121))
def test_outage_new_drive_and_power_loss_in_a_row_lose_no_write(check, server: str, seed) -> None:
    faults = ",".join(["three-in-a-row"] * 10)
    check(server, f"-faults={faults}", "-duration=0", "-clients=1", f"-seed={seed}")


@pytest.mark.nightly
def test_unchanged_keys_survive_more_failures_than_the_parity_covers(check, server: str) -> None:
    check(server, "-faults=second-failure", "-duration=3m")


@pytest.mark.nightly
@pytest.mark.extended
def test_race_detector_reports_nothing_under_faults(check, server_with_race_detector: Path) -> None:
    # This build is several times slower, so more clients would only cause timeouts.
    faults = f"-faults={SHORT_FAULTS},rollback,rollback-most"
    check(server_with_race_detector, faults, "-clients=2", "-duration=5m")


@pytest.mark.parametrize(
    "old", [pytest.param(old, marks=update_marks(old)) for old in earlier_sets()]
)
def test_rolling_update_between_old_and_current_minio_builds_loses_no_write(
    check, server: str, old: str
) -> None:
    check(server, f"-old={released(old)}", "-faults=update", "-duration=0")


@pytest.mark.nightly
@pytest.mark.extended
def test_checker_detects_the_known_write_loss_of_the_old_minio_build(check, tmp_path: Path) -> None:
    # Ordinary outages only. After old snapshots that build may not start, and then every read fails.
    options = ("-faults=outages", "-duration=2m", "-seed=1", f"-dir={tmp_path}")
    output = check(released("1.1.0"), *options, status=VIOLATIONS)
    assert "an acknowledged write is lost (object)" in output
    assert "a read returned a wrong or stale answer (object)" in output


@pytest.mark.nightly
@pytest.mark.extended
@pytest.mark.parametrize(
    ("fault", "violation"),
    [
        ("single-outage,outages", r"LIST .* failed for"),
        ("full-drives", r"DELETE version .* failed for"),
        ("rollback-most", r"an acknowledged write is lost|ListBuckets omits late"),
    ],
    ids=["listings", "deletes", "snapshots"],
)
def test_checker_detects_the_known_faults_of_patch_set_1_2_0(
    check, tmp_path: Path, fault: str, violation: str
) -> None:
    options = (f"-faults={fault}", "-duration=1m", "-seed=1", f"-dir={tmp_path}")
    assert re.search(violation, check(released("1.2.0"), *options, status=VIOLATIONS))


@pytest.mark.nightly
@pytest.mark.extended
def test_checker_detects_the_lost_events_of_patch_set_1_3_0(check, tmp_path: Path) -> None:
    options = ("-faults=power-loss-all", "-duration=1m", "-seed=1", f"-dir={tmp_path}")
    assert "change did not arrive" in check(released("1.3.0"), *options, status=VIOLATIONS)
