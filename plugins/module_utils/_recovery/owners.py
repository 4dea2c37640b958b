# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a second cluster from replicating into a backup. Its site records each bucket's source.

A cluster is the same if it has the recorded deployment ID, or answers at the recorded address:
then it was installed again. A site without the bucket for the records is not checked.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected, Unreachable
from .._operations.versions import Bucket
from .sites import Manifest, deployment, present, reach

RECORDS = "oracle1-sources"


def claim(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    """Fail if a target of the manifest has another source. Else record this cluster."""
    try:
        return _claim(client, manifest, params)
    except Unreachable:
        if not client.is_read_only:
            raise
    return {"changes": []}  # The cluster is not installed yet.


def _claim(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    targets = {
        (rule["target"]["endpoint"], rule["target"]["bucket"]): (bucket["name"], rule["target"])
        for bucket in present(manifest.get("buckets"))
        for rule in present(bucket.get("replication"))
        if rule["target"].get("access_key") and rule["target"].get("secret_key")
    }
    hurried, unchecked, due, warnings = client.like(timeout=5, retries=0), set(), [], []
    own: dict[str, Any] = {}
    for (url, there), (name, target) in targets.items():
        if url in unchecked:
            continue
        try:
            site = reach(hurried, target, params)
            recorded = _record(site, there)
        except Problem as problem:
            unchecked.add(url)
            has_none = isinstance(problem, Rejected) and problem.status in (403, 404)
            if not has_none and Bucket(client, name).setting("replication") is None:
                warnings.append(f"{url} may have another source, which was not checked: {problem}")
            continue
        own = own or {
            "deployment_id": deployment(client),
            "endpoints": [*client.connection.endpoint],
        }
        record = {**own, "bucket": name}
        if recorded and not _is_same(recorded, record) and params["keep"] != "primary":
            raise NotPossible(
                f"{url}/{there} is the backup of the bucket {recorded.get('bucket')} on "
                f"{', '.join(recorded.get('endpoints', ()))}, so {name} must not replicate into "
                "it. Nothing was changed. For a test cluster, set minio_drill: true. For other "
                "data, choose another target.bucket. Only if this cluster replaces that one, add "
                "-e minio_recovery_keep=primary"
            )
        if recorded != record:
            due.append((site, there, record))
    for site, there, record in () if client.is_read_only else due:
        body, attempt = json.dumps(record).encode(), f"record the source of {there} in {RECORDS}"
        site.object("PUT", RECORDS, there, body=body, attempt=attempt)
    changes = [
        f"{site.connection.endpoint[0]}: source of {there} recorded" for site, there, _new in due
    ]
    return {"changes": changes, "warnings": warnings}


def _record(site: Client, bucket: str) -> Mapping[str, Any]:
    try:
        record = site.object("GET", RECORDS, bucket).json()
    except Rejected as error:
        if error.code != "NoSuchKey":
            raise
        return {}
    return record if isinstance(record, dict) else {}


def _is_same(recorded: Mapping[str, Any], record: Mapping[str, Any]) -> bool:
    return recorded.get("bucket") == record["bucket"] and (
        recorded.get("deployment_id") == record["deployment_id"]
        or not set(record["endpoints"]).isdisjoint(recorded.get("endpoints", ()))
    )
