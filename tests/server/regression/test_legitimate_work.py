# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients that obey a bucket's rules are never refused, and both sites end equal to the model in workload/.

A failed test prints the story and the key's last steps. MODEL_SEED=N repeats the extended runs of that seed.
"""

from __future__ import annotations

import contextlib
import datetime
import os
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.server.regression.test_integrity_full import small_drives
from tests.server.regression.workload.run import (
    Run,
    first_pool_fills,
    node_crashes,
    replica_crashes,
    source_crashes,
    source_crashes_during_replication,
    two_sites,
)
from tests.server.regression.workload.story import Story, draw
from tests.support.builds import EXTENDED, released

SEED = int(os.environ.get("MODEL_SEED") or datetime.date.today().toordinal())
Event = Callable[[Run], None]
CRASHES = (node_crashes, source_crashes_during_replication, replica_crashes, source_crashes)
# For each fault of 2.0.0: a story, its events, and the symptom.
FAULTS = {
    "replicated-locks": (
        Story(1, "locked", True, "s3", ("unencrypted uploads",), steps=("put", "tag", "hold", "retain")),
        (), r"the replica lacks \[Version\(id='(\S+)'.* and has \[Version\(id='\1'",
    ),
    "replicated-markers": (
        Story(1, "enabled", True, denies=("deletes of versions",), steps=("put", "delete")),
        (), r"the replica lacks \[Version\(id='\S+', label=''",
    ),
    "parts-under-iam": (
        Story(1, encryption="s3", denies=("unencrypted uploads",), policy="iam", steps=("multipart",)),
        (), r"AccessDenied.* UploadPart ",
    ),
    "hidden-upload": (
        Story(1, "enabled", True, quota=True, steps=("put",)),
        (source_crashes_during_replication,), r"the replica lacks \[Version\(id='\S+', label='\d",
    ),
    "completion": (
        Story(1, "enabled", quota=True, steps=("multipart",)),
        (), r"QuotaExceeded.* CompleteMultipartUpload ",
    ),
    "replaced-copies": (
        Story(1, quota=True, steps=("put", "fill")),
        (first_pool_fills,), r"QuotaExceeded.* PutObject ",
    ),
    "parallel-overwrites": (
        Story(1, quota=True, steps=("put", "sync")),
        (), r"QuotaExceeded.* (UploadPart|PutObject) ",
    ),
    "sse-c-replica": (
        Story(1, "enabled", True, "customer", quota=True, steps=("put",)),
        (), r"the replica lacks .* and has \[\]",
    ),
}  # fmt: skip


def play(
    directory: Path,
    stories: list[Story],
    rounds: int,
    *events: Event,
    executable: str = "",
    seconds: float = 120,
) -> None:
    """The source has two pools, unless an event adds the second."""
    grows = first_pool_fills in events
    with (
        two_sites(directory, executable, pools=1 if grows else 2) as (source, replica),
        small_drives(source, "xfs") if grows else contextlib.nullcontext(),
    ):
        run = Run(source, replica, stories, seconds)
        run.play(rounds, *events)
    print(run.done)


def test_every_request_succeeds_and_the_sites_end_equal(tmp_path: Path) -> None:
    stories = [
        Story(1, "locked", True, "kms", ("unencrypted uploads", "plain HTTP"), quota=True),
        Story(
            2,
            "enabled",
            True,
            "s3",
            ("unencrypted uploads", "deletes of versions"),
            "iam",
            quota=True,
        ),
        Story(3, encryption="default", denies=("deletes in kept/",), quota=True),
    ]
    play(tmp_path, stories, 4, source_crashes_during_replication)


@pytest.mark.nightly
@pytest.mark.parametrize("seed", [1, pytest.param(SEED, marks=EXTENDED)])
@pytest.mark.parametrize("events", [CRASHES, (first_pool_fills,)], ids=["crashes", "full-pool"])
def test_random_stories_succeed(tmp_path: Path, seed: int, events: tuple[Event, ...]) -> None:
    play(tmp_path, draw(seed * len(events), 10), 4, *events)


@pytest.mark.nightly
def test_stories_of_the_faults_of_2_0_0_succeed(tmp_path: Path) -> None:
    stories = [story for story, _events, _symptom in FAULTS.values()]
    play(tmp_path, stories, 3, first_pool_fills, source_crashes_during_replication)


@pytest.mark.nightly
@pytest.mark.extended
@pytest.mark.parametrize("fault", FAULTS)
def test_generator_finds_the_faults_of_2_0_0(tmp_path: Path, fault: str) -> None:
    story, events, symptom = FAULTS[fault]
    with pytest.raises(AssertionError, match=symptom) as found:
        play(tmp_path, [story], 12, *events, executable=released("2.0.0"), seconds=20)
    print(found.value)
