# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore without the server's job: the S3 API copies the cluster's own versions."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._api.errors import NotPossible, Rejected
from .._operations.version_copy import COPY_TIMEOUT, SSE_C, promote
from .._operations.versions import Bucket, Version
from .retrieve_job import Results
from .retrieve_key import OWN, Copy
from .retrieve_plan import Planner


class OwnCopies:
    """The interface is that of retrieve_job.Run."""

    keys_in_batch = 1

    def __init__(self) -> None:
        self._patient: dict[str, Bucket] = {}

    def is_new(self, _version: Version) -> bool:
        return False

    def refusal(self, copy: Copy) -> str:
        if copy.kind != "again" or OWN not in copy.places:
            return (
                "only a replica has a sound version of that time. The default build restores it "
                "(docs/update.md), or copy it with `mc cp --version-id`"
            )
        labels = copy.places[OWN].labels
        return SSE_C if labels and labels.customer_key else ""

    def restore(self, planner: Planner, keys: list[Mapping[str, Any]]) -> Results:
        (key,), name = keys, planner.bucket.name
        (listed,), client = key["versions"], planner.bucket.client
        if name not in self._patient:
            timeout = max(client.connection.timeout, COPY_TIMEOUT)
            self._patient[name] = Bucket(client.like(timeout=timeout), name)
        size, etag = listed.get("size", 0), listed.get("etag", "")
        result: dict[str, Any] = {"stored": [], "failed": {}, "changed": False}
        try:
            version = Version(key["key"], listed["from"], False, size, etag, "")
            result |= {"made": promote(self._patient[name], version), "stored": [listed["id"]]}
        except (NotPossible, Rejected) as problem:
            result["failed"] = {listed["id"]: str(problem)}
        return Results([(key, result)], "")
