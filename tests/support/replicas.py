# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A second cluster as the replication target of a test's Nodes."""

from __future__ import annotations

import contextlib
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.support.collection.modules import account, module
from tests.support.nodes import Nodes

# Without the scanner, only the server's own record can cause a retry.
NO_SCANNER = {"_MINIO_SCANNER": "off"}


@contextlib.contextmanager
def other_site(nodes: Nodes, **environment: str) -> Iterator[Nodes]:
    """Start one node of the same build and settings."""
    settings = {**nodes.environment, **environment}
    with (
        tempfile.TemporaryDirectory(dir=nodes.directory) as folder,
        Nodes(Path(folder), 1, 2, executable=nodes.executable, environment=settings) as site,
    ):
        yield site


def replicate(
    nodes: Nodes, site: Nodes, bucket: str = "", locked: bool = False, **rule: Any
) -> str:
    """Replicate a bucket, by default a new one, and return its path."""
    bucket = bucket or nodes.bucket(True, locked)
    module(site, "bucket", name=bucket[1:], versioning="enabled", object_lock=locked)
    target = {**account(site), "bucket": bucket[1:], "proxy": False, **rule.pop("target", {})}
    module(nodes, "bucket", name=bucket[1:], replication=[{"id": "a", **rule, "target": target}])
    return bucket


def backlog(nodes: Nodes, bucket: str) -> dict[str, Any]:
    """The bucket's entry in status.yml. It is empty for a build that counts nothing."""
    info = module(nodes, "cluster_info", gather=["replication"])["info"]["replication"]
    return next((item for item in info["backlog"] if item["bucket"] == bucket[1:]), {})


def version_ids(nodes: Nodes, bucket: str) -> list[str]:
    """On a source, this listing starts a retry of everything that has failed."""
    return nodes.get(min(nodes.processes), bucket, versions="").all("VersionId")
