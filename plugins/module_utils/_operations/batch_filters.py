# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reject the filters of a batch job that would select other objects than they name."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from .._api import builds
from .._api.client import Client
from .._api.errors import NotPossible

# Other builds look for these in the stored metadata, which need not have them.
DERIVED_HEADERS = ("x-amz-server-side-encryption", "x-amz-storage-class")
HEADERS = (
    *("cache-control", "content-disposition", "content-encoding", "content-language"),
    *("content-type", "x-amz-object-lock-legal-hold", "x-amz-object-lock-mode"),
    *("x-amz-object-lock-retain-until-date", "x-amz-replication-status", *DERIVED_HEADERS),
)


def check_filters(client: Client, kind: str, definition: Mapping[str, Any]) -> None:
    """Fail if a filter can never match, or if a running node would apply it wrongly."""
    attempt = f"start a job of type {kind}"
    filters = definition.get("rules") or [definition.get("flags", {}).get("filter", {})]
    for key in (key for wanted in filters for key in _metadata_keys(wanted)):
        if key not in HEADERS and not key.startswith("x-amz-meta-"):
            raise NotPossible(
                f"no object has the metadata key {key}: write x-amz-meta-{key} for user metadata, "
                f"or use one of {', '.join(HEADERS)}",
                attempt=attempt,
            )
    faults = [fault for wanted in filters for fault in _faults(kind, definition, wanted)]
    if not faults:
        return
    for server in builds.servers(client):
        if builds.is_older(server, builds.UP_TO_1_5_0):
            raise NotPossible(
                f"{server['endpoint']} runs a build that {faults[0]} (DATA-122); change the "
                f"filter, or update to the default build: {builds.UPDATE}",
                attempt=attempt,
            )


def _metadata_keys(wanted: Mapping[str, Any]) -> list[str]:
    return [pair["key"].lower() for pair in wanted.get("metadata", [])]


def _faults(kind: str, definition: Mapping[str, Any], wanted: Mapping[str, Any]) -> Iterator[str]:
    """Yield what a build without the patch does with this filter."""
    pairs = len(wanted.get("tags", [])) + len(wanted.get("metadata", []))
    if kind == "replicate" and pairs:
        if definition["source"].get("endpoint"):
            yield "pulls the objects that do not match tags or metadata"
        if "s3" in (definition["source"]["type"], definition["target"]["type"]):
            yield "copies old versions over current ones with tags or metadata and the type s3"
    if kind != "expire" and pairs > 1:
        yield "does not require all entries of tags and metadata"
    if kind == "keyrotate" and wanted.keys() & {"createdAfter", "createdBefore"}:
        yield "swaps createdAfter and createdBefore"
    if "kmskey" in wanted:
        yield "ignores kmskey"
    if "size" in wanted:
        yield "compares size with the size after compression and encryption"
    for key in _metadata_keys(wanted):
        if key in DERIVED_HEADERS:
            yield f"overlooks objects with {key}"
