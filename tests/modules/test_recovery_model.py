# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Seeded sequences of changes, outages and recovery steps. RECOVERY_SEEDS=FIRST:END runs others."""

from __future__ import annotations

import os

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._recovery import sites
from tests.modules.recovery_model import World
from tests.modules.test_recovery import drill  # noqa: F401 a fixture

pytestmark = pytest.mark.nightly
SEEDS = range(*map(int, os.environ.get("RECOVERY_SEEDS", "0:3").split(":")))
# The shortest sequences that 1.3.0 gets wrong.
KNOWN = {
    "drill after an undo": [("undo", "a"), ("undo", "b"), ("undo", "c"), ("step", "rebuild")],
    "failback too early": [
        ("step", "failover"),
        ("upload", "a"),
        ("step", "failback", 2),
        ("step", "failback"),
    ],
    "interrupted rewind": [("rewind",)],
}


@pytest.fixture(autouse=True)
def impatient(monkeypatch):
    monkeypatch.setattr(sites, "PATIENCE", 45)


@pytest.mark.parametrize("name", KNOWN)
def test_known_sequence_keeps_what_the_applications_read(drill, name):
    world = World(drill, "bucket", 0)
    for operation in KNOWN[name]:
        world.do(*operation)
    world.finish()


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", ["bucket", "site"])
def test_any_sequence_keeps_what_the_applications_read(drill, kind, seed):
    world = World(drill, kind, seed)
    for _operation in range(25):
        world.wander()
    world.finish()
