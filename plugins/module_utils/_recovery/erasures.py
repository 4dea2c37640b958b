# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The delete marker that a replica gets when a client removes a key's last version."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any

from .._api.errors import Rejected
from .._operations.versions import Bucket, Version, served

# The server gives such a marker an ID with this beginning.
PREFIX = "e7a5ed00-0000-"


def is_erasure(version: Version) -> bool:
    return version.marker and version.id.startswith(PREFIX)


def is_erased(history: list[Version]) -> bool:
    """Whether the key would be served, but for an erasure."""
    if not history or not is_erasure(history[0]):
        return False
    return bool(served([version for version in history if not is_erasure(version)]))


def take_back(sites: Mapping[int, Bucket], request: Mapping[str, Any]) -> Mapping[str, Any]:
    """Remove the markers of a key that comes back. Return the request for its job.

    The key then looks lost, so a run that is interrupted here has done no harm.
    """
    is_kept = False
    for place, marker in request.get("erasures", ()):
        site = sites[place]
        try:
            if not site.client.is_read_only:  # A drill leaves the replicas alone.
                site.client.object("DELETE", site.name, request["key"], {"versionId": marker})
        except Rejected as error:
            if error.status != 403:
                raise
            is_kept = True
    if not (is_kept and request["serves"] == request["versions"][0]["id"]):
        return request
    # Below the marker, the replica would let the version expire. A new version goes on top.
    top = {**request["versions"][0], "id": str(uuid.uuid4())}
    del top["time"]
    return {**request, "serves": top["id"], "versions": [top, *request["versions"]]}
