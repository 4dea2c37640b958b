# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What compare.yml calls complete comes back. MODEL_SEED=N repeats a story that has failed."""

from __future__ import annotations

import contextlib
import os
import random
import time
from pathlib import Path

import pytest

from tests.modules.backup_model import Model, Story
from tests.modules.backup_sites import kms, sites
from tests.support.builds import EXTENDED
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes
from tests.support.s3 import must

RECOVERY = "ansible_collections.oracle1.minio.plugins.module_utils._recovery"
STORIES = {
    "plain": Story(),
    "rot after compare": Story(rot="after compare"),
    "encrypted backup": Story(encrypts="backup", interrupted=True),
    "excluded prefix": Story(excluded=True),
    "rot before compare": Story(encrypts="both", tier=True, rot="before compare"),
    "lost keys": Story(tier=True, loss="keys", interrupted=True),
    "lost shards": Story(encrypts="both", loss="shards"),
}
FIRST_SEED = int(os.environ.get("MODEL_SEED") or time.strftime("%Y%m%d00"))


def faults(folder: Path, story: Story, seed: int) -> list[str]:
    # The pause lets a crash hit the middle of a job.
    ours = {
        "MINIO_BATCH_REPLICATION_WORKERS_WAIT": "100ms",
        "_MINIO_BATCH_REPLICATION_WORKERS": "4",
    }
    ours |= kms("A", True) if story.encrypts == "both" else {}
    theirs = kms("B", True) if story.encrypts != "none" else {}
    with contextlib.ExitStack() as stack:
        backup = stack.enter_context(sites(folder, ours, theirs))
        if story.excluded:
            backup.bucket["versioning_excluded_prefixes"] = ["wal/"]
        if story.tier:
            cold = stack.enter_context(Nodes(folder / "c", 1, 1, standalone=["drive"]))
            must(cold.put(1, "/cold", b""))
            tier = {"name": "COLD", "type": "minio", "endpoint": cold.url(1), "bucket": "cold"}
            login = {"access_key": ACCESS_KEY, "secret_key": SECRET_KEY, "force": True}
            backup.manifest["tiers"] = [tier | login]
            rule = {
                "id": "cold",
                "prefix": "cold/",
                "transition_days": 30,
                "transition_tier": "COLD",
            }
            backup.bucket["lifecycle"] = [rule]
        return Model(backup, story, random.Random(seed)).run()


@pytest.fixture(autouse=True)
def _patience(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(f"{RECOVERY}.sites.PATIENCE", 5)


@pytest.mark.nightly
@pytest.mark.parametrize("name", STORIES)
def test_restore_gives_the_bucket_unless_a_step_has_named_the_gap(
    tmp_path: Path, name: str
) -> None:
    assert faults(tmp_path, STORIES[name], list(STORIES).index(name)) == []


@pytest.mark.nightly
@pytest.mark.parametrize("name", ["rot after compare", "encrypted backup"])
def test_controller_restores_the_bucket_if_the_cluster_rejects_the_job(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    monkeypatch.setattr(f"{RECOVERY}.pull.API_VERSION", "unknown")
    assert faults(tmp_path, STORIES[name], 100) == []


@pytest.mark.parametrize("number", [pytest.param(number, marks=EXTENDED) for number in range(10)])
def test_random_story_ends_as_the_model_says(tmp_path: Path, number: int) -> None:
    story = Story.drawn(seed := FIRST_SEED + number)
    assert faults(tmp_path, story, seed) == [], f"MODEL_SEED={seed}: {story}"
