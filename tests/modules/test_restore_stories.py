# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A green restore gives what was asked for, whatever an attacker or an interruption has done. MODEL_SEED=N repeats a story."""

from __future__ import annotations

import contextlib
import re
from pathlib import Path

import pytest

from tests.modules.backup_bystanders import Link
from tests.modules.backup_sites import sites
from tests.modules.restore_stories import Story
from tests.modules.test_backup_model import FIRST_SEED
from tests.releases import COMMITS, check_out
from tests.support import ROOT
from tests.support.builds import EXTENDED, released, updates_from

STORIES = {
    "every move": Story.attack,
    "ransom note": lambda story: story.attack(("purge", "purge", "note")),
    "replaced versions": lambda story: story.attack(("replace",)),
    "future dates": lambda story: story.attack(("postdate",)),
    "dead controller": Story.dead_controller,
    "bad client": Story.bad_client,
    "erasure": Story.erasure,
}
FAULTS_OF_2_0_0 = {
    "ransom note": "green, but .* is missing",
    "replaced versions": "green, but .* is wrong",
    "future dates": "green, but .* is wrong",
    "dead controller": "green, but .* is missing",
    "bad client": "goes on after Ctrl-C.*green, but .* is wrong",
    "erasure": "green, but .* is served",
}
IN_CI = ("every move",)


def faults(folder: Path, name: str, seed: int = 1, root: Path = ROOT) -> list[str]:
    with sites(folder, {}, {}) as backup, contextlib.closing(Link(backup.site.address(1))) as link:
        backup.bucket["replication"][0]["target"]["endpoint"] = link.url
        return STORIES[name](Story(backup, link, root, seed))


@pytest.mark.parametrize(
    "name",
    [pytest.param(name, marks=[pytest.mark.nightly] * (name not in IN_CI)) for name in STORIES],
)
def test_operator_who_follows_the_advice_gets_the_bucket(tmp_path: Path, name: str) -> None:
    assert faults(tmp_path, name) == []


@updates_from("2.0.0")
@pytest.mark.parametrize("name", FAULTS_OF_2_0_0)
def test_story_finds_the_fault_of_2_0_0(tmp_path: Path, monkeypatch, name: str) -> None:
    (checkout := tmp_path / "2.0.0").mkdir()
    check_out(COMMITS["2.0.0"], checkout)
    monkeypatch.setenv("MINIO_BINARY", released("2.0.0"))
    assert re.search(FAULTS_OF_2_0_0[name], "; ".join(faults(tmp_path, name, root=checkout)))


@pytest.mark.parametrize("number", [pytest.param(number, marks=EXTENDED) for number in range(3)])
def test_random_attack_is_undone(tmp_path: Path, number: int) -> None:
    seed = FIRST_SEED + number
    assert faults(tmp_path, "every move", seed) == [], f"MODEL_SEED={seed}"
