# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manifest's replicas, as its replication accounts reach them, and paths in their buckets."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem
from .._operations.versions import Bucket
from . import sites
from .conflicts import Copies
from .sites import Manifest, present, reach


def replicated(client: Client, manifest: Manifest) -> list[tuple[str, Mapping[str, Any]]]:
    """Return each replicated bucket with each of its targets."""
    found: dict[tuple[str, str], dict[str, Any]] = {}
    for bucket in present(manifest.get("buckets")):
        for rule in present(bucket.get("replication")):
            found.setdefault((bucket["name"], rule["target"]["endpoint"]), {}).update(
                rule["target"]
            )
    for link in present(manifest.get("site_replication")):
        for site in present(link.get("sites")):
            for name in sites.buckets(client) if site["name"] != link["name"] else ():
                found[name, site["name"]] = {**site, "bucket": name}
    if not found:
        raise NotPossible(
            "this manifest replicates no bucket. Use the inventory that has the rules, or set up "
            "a backup site (docs/backup.md)"
        )
    return [(name, target) for (name, _place), target in found.items()]


def copies_of(
    client: Client, name: str, target: Mapping[str, Any], params: Mapping[str, Any]
) -> Copies:
    if not all(target.get(key) for key in ("endpoint", "access_key", "secret_key")):
        raise NotPossible(
            f"the target of {name} needs its access_key and secret_key in the manifest"
        )
    return Copies(Bucket(client, name), Bucket(reach(client, target, params), target["bucket"]))


def paths_of(variable: str, value: str, known: Collection[str]) -> dict[str, str]:
    """Return the path that a variable selects in each bucket."""
    name, _slash, path = value.partition("/")
    if value == "/":
        return dict.fromkeys(known, "")
    if value and name not in known:
        raise NotPossible(
            f"{variable} is {value!r}; give BUCKET, BUCKET/PREFIX/, BUCKET/KEY, "
            f"or / for all. The buckets are {', '.join(sorted(known))}"
        )
    return {name: path} if name else {}


def failure(text: str, changed: bool, subject: str = "") -> Problem:
    problem = Problem(text, subject)
    problem.changed = changed
    return problem


def has_path(bucket: Bucket, path: str) -> bool:
    first = next(bucket.histories(path), None)
    return bool(first and (not is_key(path) or first[0].key == path))


def is_key(path: str) -> bool:
    return path[-1:] not in ("", "/")
