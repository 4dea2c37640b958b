# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A second cluster as the replication target of a test's Nodes."""

from __future__ import annotations

import contextlib
import re
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

from tests.support.endpoint import ROOT_USER
from tests.support.nodes import Nodes
from tests.support.s3 import VERSIONING, must

FEATURES = ("delete", "delete-marker", "existing-objects", "metadata-sync")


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
    nodes: Nodes,
    site: Nodes,
    bucket: str = "",
    locked: bool = False,
    *,
    options: Sequence[str] = (),
    without: str = "",
    keys: tuple[str, str] = ROOT_USER,
) -> str:
    """Replicate a bucket, by default a new one, and return its path.

    `options` go to `mc replicate add`. `without` is one of the FEATURES.
    """
    bucket = bucket or nodes.bucket(True, locked)
    lock = {"x_amz_bucket_object_lock_enabled": "true"} if locked else {}
    must(site.put(1, bucket, b"", **lock))
    must(site.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
    target = site.url(1).replace("://", "://{}:{}@".format(*keys)) + bucket
    features = ",".join(feature for feature in FEATURES if feature != without)
    rule = (f"--remote-bucket={target}", f"--replicate={features}", "--disable-proxy", *options)
    nodes.mc(min(nodes.processes), "replicate", "add", f"s3{bucket}", *rule)
    return bucket


def link_sites(nodes: Nodes, site: Nodes) -> None:
    """Start site replication. The new site must be empty."""
    empty(site)
    nodes.mc(1, "admin", "replicate", "add", "s3", "new", new=site.url(1))


def empty(site: Nodes) -> None:
    must(site.request(1, "DELETE", "/probe", None, {"x-minio-force-delete": "true"}))


def backlog(nodes: Nodes, bucket: str) -> dict[str, int]:
    """Return the number of `versions` that wait, and the `age` of the oldest. Empty for a build that counts nothing."""
    page = nodes.mc(min(nodes.processes), "admin", "prometheus", "metrics", "s3", "cluster")
    sample = rf'(?m)^minio_node_replication_backlog_(\w+){{bucket="{bucket[1:]}".* (\S+)$'
    found = [(kind, int(float(value))) for kind, value in re.findall(sample, page)]
    versions = sum(value for kind, value in found if kind == "versions")
    ages = [value for kind, value in found if kind != "versions"]
    return {"versions": versions, "age": max(ages, default=0)} if found else {}


def default_retention(nodes: Nodes, bucket: str) -> str:
    return nodes.get(1, bucket, **{"object-lock": ""}).one("Mode")


def version_ids(nodes: Nodes, bucket: str) -> list[str]:
    """On a source, this listing starts a retry of everything that has failed."""
    return nodes.get(min(nodes.processes), bucket, versions="").all("VersionId")
