# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a backup to one source. Every step of the module standby passes `check` first.

A site with the bucket RECORDS records each bucket's source there. A cluster is that source if it
has the recorded deployment ID, or the recorded name and address: then it was installed again.
On other sites the objects are the evidence, so their account needs no further permission.
"""

from __future__ import annotations

import itertools
import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from urllib.parse import urlsplit

from .._api.client import Client, is_drill
from .._api.errors import NotPossible, Problem, Rejected, Unreachable
from .._manifest.backup_site import RECORDS
from .._operations.resync import rules_for
from .._operations.versions import Bucket
from .sites import Manifest, info, present, reach, same_server

# The steps that a drill may run, and those that record the cluster as the source.
IN_A_DRILL = ("claim", "compare", "retrieve", "rewind", "survey", "settings", "loaded", "recover")
RECORDING = ("claim", "rebuild", "failback")
# These have an administrator of the other site, and expect a primary that has lost everything.
RECOVERING = ("failover", "locate", "rebuild", "failback")
# The keys of a target in which a version of this cluster is looked for.
SAMPLE = 20
WRONG_KEY = ("SignatureDoesNotMatch", "InvalidAccessKeyId")
FORMER = (
    "A former source that still runs keeps writing into this backup. Stop it, or rotate the key of "
    "the replication account on that site."
)


@dataclass(frozen=True)
class Target:
    """The bucket `there` on the site `url`, into which the bucket `name` replicates."""

    name: str
    url: str
    there: str
    account: Mapping[str, Any]

    def __str__(self) -> str:
        return f"{self.url}/{self.there}"


def check(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> list[str]:
    """Fail if a target has another source. Else record this cluster, and return the changes."""
    action, name, confirmed = params["action"], params["cluster"], params["takeover"]
    if confirmed and confirmed != name:
        raise NotPossible(
            f"minio_takeover_confirm is {confirmed!r}, but this cluster's name is {name}. "
            "Nothing was changed. Give that name, or leave the variable out"
        )
    if client.connection.drill and action not in IN_A_DRILL:
        raise NotPossible(
            "minio_drill is true, and this playbook would change the real cluster's other site. "
            "Nothing was changed. A test cluster gets its objects with retrieve.yml"
        )
    if client.connection.drill and action == "claim":
        return []  # It gets no rules.
    is_local = action in ("retrieve", "rewind") and not params["use_replicas"]
    if action in ("survey", "settings") or is_local:
        return []  # No target is used.
    try:
        return Claim(client, params).run(manifest)
    except Unreachable:
        if action != "claim" or not client.is_read_only:
            raise
    return []  # The cluster is not installed yet.


class Claim:
    def __init__(self, client: Client, params: Mapping[str, Any]) -> None:
        self._client, self._params, self._action = client, params, params["action"]
        self._silent: dict[str, Problem] = {}
        self._hurried = client.like(timeout=5, retries=1)

    def run(self, manifest: Manifest) -> list[str]:
        due = []
        for target in self._targets(manifest):
            try:
                site, recorded = self._read(target)
            except Problem as problem:
                self._silent[target.url] = problem
                self._unchecked(target, problem)
                continue
            if recorded:
                self._compare(target, recorded)
            elif self._action == "claim" or recorded is None:
                self._judge_objects(target, Bucket(site, target.there))
            if recorded is not None and self._action in RECORDING:
                due += [(site, target)] * (recorded != self._record(target))
        for site, target in () if self._client.is_read_only else due:
            body = json.dumps(self._record(target)).encode()
            attempt = f"record the source of {target.there} in {RECORDS}"
            site.object("PUT", RECORDS, target.there, body=body, attempt=attempt)
        return [f"{target.url}: source of {target.there} recorded" for _site, target in due]

    def _targets(self, manifest: Manifest) -> Iterator[Target]:
        """Yield the targets that the step touches."""
        standby, path = self._params["standby"], self._params["path"].partition("/")[0]
        found: dict[tuple[str, str, str], dict[str, Any]] = {}
        for bucket in present(manifest.get("buckets")):
            for rule in present(bucket.get("replication")):
                place = bucket["name"], rule["target"]["endpoint"], rule["target"]["bucket"]
                found.setdefault(place, {}).update(rule["target"])
        for (name, url, there), account in found.items():
            if self._action in RECOVERING:
                account = standby if same_server(url, standby["endpoint"] or "") else {}
            if self._action in ("retrieve", "rewind") and path not in ("", name):
                continue
            if account.get("access_key") and account.get("secret_key"):
                yield Target(name, url, there, account)

    def _read(self, target: Target) -> tuple[Client, Mapping[str, Any] | None]:
        """Return the site, and its record: empty if there is none, None if it can hold none."""
        if target.url in self._silent:
            raise self._silent[target.url]
        site = reach(self._hurried, target.account, self._params)
        try:
            record = site.object("GET", RECORDS, target.there).json()
        except Rejected as error:
            if error.status >= 429 or error.code in WRONG_KEY and self._is_backup_site(target):
                raise
            return site, {} if error.code == "NoSuchKey" else None
        return site, record if isinstance(record, dict) else {}

    @cached_property
    def _deployment(self) -> str:
        found = info(self._client)
        if is_drill(found):
            raise NotPossible(
                f"{self._client.connection.endpoint[0]} is the test cluster of a drill. Nothing "
                "was changed. Set minio_drill: true in its inventory, or correct minio_api_endpoint"
            )
        return str(found["deploymentID"])

    def _record(self, target: Target) -> dict[str, Any]:
        return {
            "deployment_id": self._deployment,
            "endpoints": [*self._client.connection.endpoint],
            "bucket": target.name,
            "cluster": self._params["cluster"],
        }

    def _compare(self, target: Target, recorded: Mapping[str, Any]) -> None:
        connection, endpoints = self._client.connection, recorded.get("endpoints", ())
        fact = f"is the backup of the bucket {recorded.get('bucket')} on {', '.join(endpoints)}"
        if recorded.get("bucket") != target.name:
            raise NotPossible(
                f"{target} {fact}, not of {target.name}. Nothing was changed. Choose another "
                f"target.bucket. If that bucket was renamed, let an administrator of that site "
                f"delete {RECORDS}/{target.there}"
            )
        # The records of 1.5.0 have no name.
        named = recorded.get("cluster", self._params["cluster"]) == self._params["cluster"]
        if named and (connection.drill or not set(connection.endpoint).isdisjoint(endpoints)):
            return
        if connection.drill:
            raise NotPossible(
                f"{target} {fact}, whose cluster is {recorded['cluster']}. Nothing was changed. "
                "A drill keeps the real cluster's minio_cluster_name"
            )
        if not self._params["takeover"] and not self._is(recorded.get("deployment_id")):
            raise self._refusal(target, fact)

    def _is(self, deployment: Any) -> bool:
        try:
            return bool(self._deployment == deployment)
        except (Unreachable, Rejected):
            if self._action not in RECOVERING:
                raise
        return False

    def _is_excused(self, target: Target) -> bool:
        """Whether the step may use a target of which no record is known."""
        if self._params["takeover"] or self._action in RECOVERING or self._client.connection.drill:
            return True
        ours, place = Bucket(self._client, target.name), urlsplit(target.url).netloc
        return ours.setting("replication") is not None and bool(
            rules_for(ours, f"{place}/{target.there}")
        )

    def _is_backup_site(self, target: Target) -> bool:
        return same_server(target.url, self._params["backup_site"]["endpoint"] or "")

    def _unchecked(self, target: Target, problem: Problem) -> None:
        if isinstance(problem, Rejected) and problem.code in WRONG_KEY:
            raise NotPossible(
                f"{target.url} does not accept the key of {target.account['access_key']}. Nothing "
                "was changed. Correct minio_backup_site.secret_key"
            )
        if self._is_excused(target):
            return
        if self._is_backup_site(target):
            raise NotPossible(
                f"minio_backup_site cannot be used, so {target.name} gets no backup: {problem}. "
                "Nothing was changed. Start that site, correct the setting, or add the bucket to "
                "minio_backup_site.exclude"
            )
        raise self._refusal(target, f"may be the backup of another cluster ({problem})")

    def _judge_objects(self, target: Target, theirs: Bucket) -> None:
        """A new rule needs an empty target, or one that has a version of this cluster."""
        if self._is_excused(target):
            return
        try:
            sample = [] if theirs.is_empty() else [*itertools.islice(theirs.histories(), SAMPLE)]
        except Problem as problem:
            self._unchecked(target, problem)
            return
        ours = Bucket(self._client, target.name)
        shared = (
            {one.id for one in history if one.id != "null"}
            & {one.id for one in ours.history(history[0].key)}
            for history in sample
        )
        if sample and (ours.is_empty() or not any(shared)):
            raise self._refusal(target, f"has objects from elsewhere, such as {sample[0][0].key}")

    def _refusal(self, target: Target, fact: str) -> NotPossible:
        return NotPossible(
            f"{target} {fact}, so {target.name} of this cluster must not use it. Nothing was "
            "changed. For a test cluster, set minio_drill: true. For other data, choose another "
            "target.bucket. Only if this cluster is its source from now on, add "
            f"-e minio_takeover_confirm={self._params['cluster']}"
        )
