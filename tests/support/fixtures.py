# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures that tests/modules and tests/server/regression share."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.support.ldap import Directory
from tests.support.network import free_port
from tests.support.server import Server, running


@pytest.fixture(scope="module")
def second(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A second MinIO server, for example as a replication target. It has another region, and no KMS or notification target."""
    with running(tmp_path_factory.mktemp("second"), MINIO_SITE_REGION="eu-central-1") as started:
        yield started


@pytest.fixture(scope="session")
def directory(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Directory]:
    with Directory(tmp_path_factory.mktemp("directory"), free_port(), free_port()) as started:
        yield started
