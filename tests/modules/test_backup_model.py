# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What compare.yml calls complete comes back, and nothing else. MODEL_SEED=N repeats a story that has failed.

Stories with small drives need root.
"""

from __future__ import annotations

import contextlib
import json
import os
import random
import subprocess
import sys
import time
from pathlib import Path

import pytest

from tests.modules.backup_bystanders import Link, Listener
from tests.modules.backup_history import DRIVE, History, Story
from tests.modules.backup_model import Model
from tests.modules.backup_sites import kms, sites
from tests.releases import COMMITS, check_out
from tests.support.builds import EXTENDED, released, updates_from
from tests.support.drives import mounted
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes
from tests.support.s3 import must

PLUGINS = "ansible_collections.oracle1.minio.plugins"
STORIES = {
    "clients and a quota": Story(clients=True, room="quota", excluded=True, aged=True),
    "lifecycle rules": Story(mode="history", aged=True, clients=True),
    "wrong key": Story(encrypts="both", wrong_key=True),
    "small drives": Story(loss="keys", room="drives"),
    "history beyond the drives": Story(mode="history", loss="keys", room="drives"),
    "full quota": Story(room="none"),
    "time": Story(mode="time", loss="keys", clients=True, tier=True, interrupted=True),
    "rot after compare": Story(
        mode="history", encrypts="backup", rot="after compare", interrupted=True
    ),
    "lost shards": Story(
        encrypts="both", loss="shards", tier=True, rot="before compare", clients=True
    ),
}
FAULTS_OF_1_5_0 = {
    "lifecycle rules": "the deleted key long-deleted is served",
    "wrong key": "the backup was complete, but kept gives <404",
    "small drives": "no room is left for a client of probe: <507",
}
FIRST_SEED = int(os.environ.get("MODEL_SEED") or time.strftime("%Y%m%d00"))


def faults(folder: Path, story: Story, seed: int) -> list[str]:
    listener = Listener()
    ours = {name: value for name, value in listener.equipment.items() if "NOTIFY" in name}
    ours |= kms("A", True) if story.encrypts == "both" else {}
    ours |= {"MINIO_SCANNER_SPEED": "fastest"} if story.aged else {}
    theirs = kms("B", True) if story.encrypts != "none" else {}
    with contextlib.ExitStack() as stack:
        (folder / "a").mkdir()
        for number in (1, 2, 3) if story.room == "drives" else ():
            drive = folder / f"a/pool1-node1-drive{number}"
            stack.enter_context(mounted(drive, "-ttmpfs", f"-osize={DRIVE}m", "tmpfs"))
        backup = stack.enter_context(sites(folder, ours, theirs))
        link = stack.enter_context(contextlib.closing(Link(backup.site.address(1))))
        backup.bucket["replication"][0]["target"]["endpoint"] = link.url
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
        return Model(History(backup, story, random.Random(seed)), link, listener).run()


def named_faults(folder: Path, name: str) -> list[str]:
    return faults(folder, STORIES[name], list(STORIES).index(name))


@pytest.fixture(autouse=True)
def _patience(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(f"{PLUGINS}.module_utils._recovery.sites.PATIENCE", 5)


@pytest.fixture
def release_1_5_0(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Run that release's server and modules. Its restore has no modes, and its comparison repairs."""
    (checkout := tmp_path / "1.5.0").mkdir()
    check_out(COMMITS["1.5.0"], checkout)

    def execute(name: str, params: dict, _check: bool) -> dict:
        given = {option: value for option, value in params.items() if option != "history"}
        if given.get("action") == "compare" and "read" not in given:
            given["keep"] = "primary"
        done = subprocess.run(
            [sys.executable, "-m", f"{PLUGINS}.modules.{name}"],
            input=json.dumps({"ANSIBLE_MODULE_ARGS": given}).encode(),
            cwd=checkout / "collections",
            stdout=subprocess.PIPE,
            check=False,
        )
        return json.loads(done.stdout)

    monkeypatch.setenv("MINIO_BINARY", released("1.5.0"))
    for user in ("tests.modules.backup_sites", "tests.support.collection.modules"):
        monkeypatch.setattr(f"{user}.execute", execute)


@pytest.mark.nightly
@pytest.mark.parametrize("name", STORIES)
def test_restore_gives_the_bucket_unless_a_step_has_named_the_gap(
    tmp_path: Path, name: str
) -> None:
    assert named_faults(tmp_path, name) == []


@updates_from("1.5.0")
@pytest.mark.usefixtures("release_1_5_0")
@pytest.mark.parametrize("name", FAULTS_OF_1_5_0)
def test_model_finds_the_fault_of_1_5_0(tmp_path: Path, name: str) -> None:
    assert FAULTS_OF_1_5_0[name] in "\n".join(named_faults(tmp_path, name))


@pytest.mark.parametrize("number", [pytest.param(number, marks=EXTENDED) for number in range(10)])
def test_random_story_ends_as_the_model_says(tmp_path: Path, number: int) -> None:
    story = Story.drawn(seed := FIRST_SEED + number)
    assert faults(tmp_path, story, seed) == [], f"MODEL_SEED={seed}: {story}"
