# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures: the servers that the tests share, and a module runner."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.support.collection.modules import Run, converger, own_queue, runner  # noqa: F401
from tests.support.fixtures import directory, second  # noqa: F401
from tests.support.server import Server, add_tier, equipped


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """One server for each file. A longer-lived one keeps scanning the buckets of finished tests."""
    with equipped(tmp_path_factory.mktemp("minio")) as started:
        yield started


@pytest.fixture(scope="module")
def tier(server: Server, second: Server) -> str:
    """Add a remote tier that stores its data on the second test server, and return the tier's name."""
    return add_tier(server, second)


@pytest.fixture(autouse=True)
def alone(monkeypatch: pytest.MonkeyPatch) -> None:
    """Speed up the tests: skip the pause in which a module checks whether another client overwrote its change. No other client exists here."""
    from ansible_collections.oracle1.minio.plugins.module_utils._engine import write

    monkeypatch.setattr(write, "MOMENT", 0)


@pytest.fixture
def run(server: Server) -> Run:
    return runner(server)


@pytest.fixture
def converge(run: Run) -> Run:
    return converger(run)
