# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module pool starts a move only if it knows that every node's build is safe."""

from __future__ import annotations

from unittest import mock

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._operations import pool
from tests.support import ROOT

VERSIONS = yaml.safe_load((ROOT / "patches/versions.yml").read_text())


def online(version: str) -> dict[str, str]:
    return {"state": "online", "commitID": f"abc.{VERSIONS[version]['build'].partition('.')[2]}"}


def start(second: dict[str, str]) -> bool:
    servers = [{"endpoint": "minio1", **online("1.5.0")}, {"endpoint": "minio2", **second}]
    answers = {
        "info": {"servers": servers},
        "pools/list": [{"id": 0, "cmdline": "a"}, {"id": 1, "cmdline": "b"}],
        "rebalance/status": {},
    }
    client = mock.Mock()
    client.admin = lambda _method, path, **_more: mock.Mock(json=lambda: answers[path])
    return pool.prepare(client, {"action": "decommission", "pool": "0"}).changed


def test_move_starts_on_the_build_of_1_5_0() -> None:
    assert start(online("1.5.0"))


@pytest.mark.parametrize(
    ("second", "words"),
    [
        *((online(f"1.{minor}.0"), "update first") for minor in range(1, 5)),
        ({"state": "online"}, "update first"),
        ({"state": "offline"}, "bring every node online"),
    ],
)
def test_one_old_or_unknown_build_prevents_a_move(second: dict[str, str], words: str) -> None:
    with pytest.raises(NotPossible, match=f"minio2 .*{words}"):
        start(second)
