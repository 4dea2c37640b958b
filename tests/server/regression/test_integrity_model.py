# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Background work keeps every version that the model in background/ expects, and no other.

A failed test prints its steps. MODEL_SEED=N repeats the extended run of that seed.
"""

from __future__ import annotations

import datetime
import os
import shutil
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.server.regression.background import replica, rules
from tests.server.regression.background.driver import ENVIRONMENT, with_tier
from tests.server.regression.background.run import Run
from tests.support.builds import EXTENDED, released
from tests.support.nodes import Nodes
from tests.support.replicas import other_site

SEED = int(os.environ.get("MODEL_SEED") or datetime.date.today().toordinal())
KINDS = {
    "transition",
    "expiry",
    "noncurrent expiry",
    "delete marker expiry",
    "restore",
    "end of restore",
    "key rotation",
    "heal",
}


@pytest.fixture
def directory(tmp_path: Path) -> Iterator[Path]:
    yield tmp_path
    for drive in tmp_path.glob("pool*-drive*"):
        shutil.rmtree(drive, ignore_errors=True)


@pytest.mark.parametrize(
    ("seed", "pools", "rounds"),
    [
        pytest.param(1, 2, 1, id="short"),
        pytest.param(SEED, 1, 4, id=f"one-pool-{SEED}", marks=EXTENDED),
        pytest.param(SEED * 2, 2, 4, id=f"two-pools-{SEED}", marks=EXTENDED),
    ],
)
def test_random_requests_and_background_work_leave_the_versions_of_the_model(
    directory: Path, seed: int, pools: int, rounds: int
) -> None:
    with (
        Nodes(directory, pools=pools, environment=ENVIRONMENT) as nodes,
        with_tier(nodes) as driver,
    ):
        run = Run(driver, seed)
        work = run.random.sample(rules.WORK * rounds, len(rules.WORK) * rounds)
        if pools > 1:
            work.insert(len(work) - rounds, rules.decommission)
        run.play(rules.REQUESTS, [rules.transition], between=10)
        run.play(rules.REQUESTS, work, between=3)
    print(run.done)
    assert set(+run.done) == KINDS | ({"decommission"} if pools > 1 else set())


@pytest.mark.nightly
@pytest.mark.parametrize("seed", [1, pytest.param(SEED, marks=EXTENDED)])
def test_requests_during_a_decommission_leave_the_versions_of_the_model(
    directory: Path, seed: int
) -> None:
    with Nodes(directory, pools=2, environment=ENVIRONMENT) as nodes, with_tier(nodes) as driver:
        run = Run(driver, seed)
        # The model expects a transition at once, and MinIO starts none in that pool.
        run.tiered_share = 0
        run.play(rules.REQUESTS, [rules.decommission_under_writes], between=15)
    print(run.done)
    assert run.done["write during a move"] > 3


@pytest.mark.nightly
@pytest.mark.extended
@pytest.mark.parametrize("pools", [1, 2])
def test_replica_has_the_versions_of_the_model_after_its_outages(
    directory: Path, pools: int
) -> None:
    with (
        Nodes(directory, pools=pools, environment=ENVIRONMENT) as nodes,
        with_tier(nodes) as driver,
        other_site(nodes, MINIO_KMS_SECRET_KEY="other:" + "B" * 42 + "A=") as site,
    ):
        run = replica.ReplicatedRun(driver, SEED * pools, site)
        first, *others = run.random.sample([rules.transition, rules.restore, rules.rotate_keys], 3)
        run.play(rules.REQUESTS, [first], between=10)
        for job in (replica.source_node_crashes, *others):
            run.play(
                rules.REQUESTS, [replica.replica_fails, job, replica.replica_returns], between=3
            )
    assert run.done["replica"]


@pytest.mark.nightly
@pytest.mark.extended
@pytest.mark.parametrize(
    ("request_", "work", "symptom"),
    [
        (rules.put, rules.expire, r"after expire: (\d+ tier objects|\S+ lists)"),
        (rules.put, rules.end_restore, r"after end_restore: \S+ lists"),
        (rules.put, rules.decommission, r"after decommission: \S+ lists"),
        (rules.put, rules.restore, r"after restore: .* has (tags|etag|checksum)"),
        (rules.delete, rules.rotate_keys, r"after rotate_keys: \S+ lists"),
    ],
    ids=["expiry", "end-of-restore", "decommission", "restore", "rotation"],
)
def test_model_finds_the_faults_of_the_patch_set_1_2_0(
    directory: Path, request_: Callable[..., None], work: Callable[..., None], symptom: str
) -> None:
    pools, faulty = 2 if work is rules.decommission else 1, released("1.2.0")
    with Nodes(directory, pools=pools, executable=faulty, environment=ENVIRONMENT) as nodes:
        with with_tier(nodes) as driver:
            run = Run(driver, seed=1)
            run.play([rules.put], [rules.transition], between=8)
            driver.seconds = 30
            with pytest.raises(AssertionError, match=symptom) as found:
                run.play([request_], [work], between=3)
    print(found.value)
