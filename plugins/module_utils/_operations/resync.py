# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resync a replication target: send all objects again after data loss or a long outage."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected, Unreachable, Untrusted
from .._engine.action import Step, until
from .._engine.progress import Lines
from .._engine.references import demand
from .._resources.bucket.replication import read, targets
from .._resources.site_replication import membership
from .compare import ACCOUNT, Comparison, Pair, connect
from .initial_sync import InitialSync
from .reading import WINDOW, Cause, faults
from .versions import SHOWN, Bucket, Tally, Version, some

SPEC: dict[str, dict[str, Any]] = {
    "buckets": {"type": "list", "elements": "str", "default": []},
    "action": {
        "type": "str",
        "choices": ["start", "complete", "initial_sync", "status"],
        "default": "start",
    },
    "wait": {"type": "bool", "default": True},
    "wait_timeout": {"type": "int", "default": 3600},
    "targets": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "options": {
            "endpoint": {"type": "str", "required": True},
            "connect_to": {"type": "list", "elements": "str"},
            **ACCOUNT,
        },
    },
    "progress_path": {"type": "path"},
}
RUNNING = ("pending", "ongoing")
# Seconds for writes that are being replicated during the comparison.
PATIENCE = 30


def look(client: Client, buckets: list[str]) -> list[dict[str, Any]]:
    """Return the state of the latest resync of each replication target of the given buckets.

    An empty list of buckets means all buckets.
    """
    listed = [target for bucket in buckets or [""] for target in targets(client, bucket)]
    found = []
    for target in listed:
        seen: Mapping[str, Any] = {}
        try:
            answer = client.s3(
                "GET",
                target["sourcebucket"],
                {"replication-reset-status": "", "arn": target["arn"]},
                attempt="read the resync status",
            ).json()
            seen = next(
                (item for item in answer.get("target") or [] if item["arn"] == target["arn"]), {}
            )
        except Rejected as error:
            # 400 and 404 mean that this bucket has never been resynced.
            if error.status not in (400, 404):
                raise
        found.append(
            {
                "bucket": target["sourcebucket"],
                "target": f"{target['endpoint']}/{target['targetbucket']}",
                "arn": target["arn"],
                "state": (seen.get("resyncStatus") or "none").lower(),
                "replicated": _amount(seen, "replicationCount", "completedReplicationSize"),
                "failed": _amount(seen, "failedReplicationCount", "failedReplicationSize"),
                "compared": False,
            }
        )
    return sorted(found, key=lambda entry: (entry["bucket"], entry["target"]))


def _amount(seen: Mapping[str, Any], count: str, size: str) -> dict[str, int]:
    return {"objects": seen.get(count) or 0, "bytes": seen.get(size) or 0}


class Audit:
    """Checks finished resyncs. MinIO calls them completed even if no object has arrived."""

    def __init__(self, client: Client, params: Mapping[str, Any], lines: Lines) -> None:
        self._client, self._params, self._lines = client, params, lines
        self._compared: set[tuple[str, str]] = set()
        self.warnings: list[str] = []

    def fault(self, entry: Mapping[str, Any]) -> str:
        """Say what the target lacks, or return ""."""
        source = Bucket(self._client, entry["bucket"])
        try:
            fault = self._compare(source, entry["target"])
        except (NotPossible, Unreachable, Untrusted, Rejected) as problem:
            if isinstance(problem, Rejected) and problem.status != 403:
                raise
            self.warnings.append(
                f"{entry['target']} was not compared with its source, and may lack objects: "
                f"{problem}"
            )
            return _recorded_failures(source, entry["failed"]["objects"])
        self._compared.add(_id(entry))
        return fault

    def result(self, entries: list[dict[str, Any]]) -> dict[str, Any]:
        return {"targets": [{**item, "compared": _id(item) in self._compared} for item in entries]}

    def _compare(self, source: Bucket, place: str) -> str:
        account = next((item for item in self._params["targets"] if _is_for(item, place)), None)
        if account is None:
            raise NotPossible("its access_key and secret_key are not given")
        target = Bucket(_connect(self._client, account), place.split("/")[1])
        rules = [rule for rule in rules_for(source, place) if rule["enabled"]]
        if not rules:
            raise NotPossible("no enabled rule replicates to it")
        result = Comparison(self._lines, min(PATIENCE, self._params["wait_timeout"]))
        # A replica may keep more than its source, and may encrypt differently.
        pair = Pair(source, target, (), ("extra", "etag"), partial(_is_sent, source, rules))
        result.add(pair)
        return result.failure or self._unreadable(pair)

    def _unreadable(self, pair: Pair) -> str:
        """A resync skips a version that the target lists, even if the target cannot read it."""
        unreadable, unread = Tally(), Tally()
        for copy, fault in faults(pair.target, pair.sample.versions, WINDOW):
            if not fault or fault.cause is Cause.GONE:
                continue
            if any(item.id == copy.id for item in pair.source.history(copy.key)):
                tally = unread if fault.cause in (Cause.ARCHIVE, Cause.SSE_C) else unreadable
                tally.add(f"{pair.source.name}/{copy.key} ({fault.text})")
        if unread:
            self.warnings.append(f"These copies have arrived, but could not be read: {unread}")
        if not unreadable:
            return ""
        return (
            f"the target cannot read {unreadable}. A full resync does not repair that: "
            "compare.yml names the remedy"
        )


def _id(entry: Mapping[str, Any]) -> tuple[str, str]:
    return entry["bucket"], entry["arn"]


def _is_for(target: Mapping[str, Any], place: str) -> bool:
    """Whether an endpoint and an optional bucket name the replication target HOST[:PORT]/BUCKET."""
    scheme, _mark, written = target.get("endpoint", "").lower().rstrip("/").partition("://")
    host, bucket = place.split("/")
    port = ":443" if scheme == "https" else ":80"
    same_host = written.removesuffix(port) == host.lower().removesuffix(port)
    return same_host and target.get("bucket") in (None, bucket)


def rules_for(source: Bucket, place: str) -> list[Any]:
    """Return the rules that replicate to HOST[:PORT]/BUCKET, in the order in which they apply."""
    rules = read(source.client, source.name, False).rules()
    found = [rule for rule in rules if _is_for(rule["target"], place)]
    return sorted(found, key=lambda rule: -rule["priority"])


def selected(source: Bucket, rules: list[Any], version: Version) -> bool:
    """Whether the first matching rule replicates this version."""
    for rule in rules:
        if not version.key.startswith(rule.get("prefix", "")):
            continue
        tags = rule.get("tags")
        if tags and (version.marker or not tags.items() <= source.tags(version).items()):
            continue
        return (rule["delete_markers"] or not version.marker) and not source.excludes(version.key)
    return False


def _is_sent(source: Bucket, rules: list[Any], version: Version) -> bool:
    """No rule sends the delete marker of a bucket with suspended versioning."""
    return not (version.marker and version.id == "null") and selected(source, rules, version)


def _recorded_failures(source: Bucket, counted: int) -> str:
    """Name the versions that the source could not send. Its counter misses some of them."""
    names, total = [], 0
    for history in source.histories(status=True):
        for version in history:
            if version.replication == "FAILED":
                total += 1
                if total <= SHOWN:
                    names.append(f"{source.name}/{version.key}")
    if not total and not counted:
        return ""
    return (
        f"{max(total, counted)} versions could not be sent: {some(names, total) or 'see the log'}"
    )


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    work = _initial_sync if params["action"] == "initial_sync" else _resync
    return work(client, params, Lines(params["progress_path"]))


def _initial_sync(client: Client, params: Mapping[str, Any], lines: Lines) -> Step:
    if params["buckets"] or not params["wait"] or not params["targets"]:
        raise NotPossible(
            "`action: initial_sync` covers a whole site, and always waits. Name the site in "
            "`targets`, and remove `buckets` and `wait`"
        )
    sites = [_site(client, account) for account in params["targets"]]
    unfinished = [site for site in sites if not site.is_complete()]

    def act() -> tuple[bool, Mapping[str, Any]]:
        for site in unfinished:
            site.complete(params["wait_timeout"], lines.tell)
        return bool(unfinished), {"targets": look(client, [])}

    return Step(bool(unfinished), {"targets": look(client, [])}, act)


def _site(client: Client, account: Mapping[str, Any]) -> InitialSync:
    """Return the initial sync to the replicated site that has the account's endpoint."""
    info = membership(client)
    ids = {site["name"]: site["deploymentID"] for site in info.get("sites") or []}
    others = [site for site in info.get("sites") or [] if site["name"] != info["name"]]
    for site in others:
        if _is_for(account, site["endpoint"].partition("://")[2].rstrip("/") + "/"):
            pair = ids[info["name"]], site["deploymentID"]
            return InitialSync(client, _connect(client, account), pair)
    known = ", ".join(site["endpoint"] for site in others) or "none"
    raise NotPossible(
        f"{account['endpoint']} in `targets` is no replicated site. Use the endpoint of another "
        f"site (known: {known}), without `bucket`"
    )


def _connect(client: Client, account: Mapping[str, Any]) -> Client:
    return connect(client, {**account, "endpoint": account["connect_to"] or [account["endpoint"]]})


def _resync(client: Client, params: Mapping[str, Any], lines: Lines) -> Step:
    audit = Audit(client, params, lines)
    buckets = params["buckets"]
    for bucket in buckets:
        demand(client, "bucket", bucket, "read its replication")
    there = look(client, buckets)
    if params["action"] == "status":
        return Step(False, {"targets": there})
    for bucket in sorted(set(buckets) - {entry["bucket"] for entry in there}):
        raise NotPossible(
            "the bucket has no replication target",
            subject=f"bucket {bucket}",
            attempt="start a resync",
        )
    lines.tell(f"{len(there)} replication targets")
    done = {
        _id(entry)
        for entry in there
        if params["action"] == "complete"
        and entry["state"] == "completed"
        and not audit.fault(entry)
    }
    due = [entry for entry in there if entry["state"] not in RUNNING and _id(entry) not in done]
    planned = [{**entry, "state": "pending"} if entry in due else entry for entry in there]

    def act() -> tuple[bool, Mapping[str, Any]]:
        for entry in due:
            # Start the resync. If the response is lost, the client's automatic retry fails, because
            # MinIO rejects a second resync while the first is running.
            client.s3(
                "PUT",
                entry["bucket"],
                {"replication-reset": "", "arn": entry["arn"]},
                attempt=f"start a resync to {entry['target']}",
            )
        now = look(client, buckets)
        if params["wait"]:
            now = until(
                lambda: look(client, buckets),
                lambda seen: all(entry["state"] not in RUNNING for entry in seen),
                params["wait_timeout"],
                "wait for the resync",
                _progress,
                lines.tell,
            )
            # Fail unless every resync has completed. Also accept "none" (never resynced), the state
            # of a bucket that was created in the meantime.
            if any(entry["state"] not in ("completed", "none") for entry in now):
                raise Problem(_progress(now), attempt="finish the resync")
            gaps = [
                f"{entry['target']}: {fault}"
                for entry in now
                if _id(entry) not in done and (fault := audit.fault(entry))
            ]
            if gaps:
                raise Problem(
                    f"{some(gaps, len(gaps))}. The source's log has the cause: remove it, "
                    "and resync again",
                    attempt="finish the resync",
                )
        return bool(due), audit.result(now)

    return Step(bool(due), audit.result(planned), act, warnings=audit.warnings)


def _progress(entries: list[dict[str, Any]]) -> str:
    """Describe the resyncs that are still running or have failed."""
    left = [entry for entry in entries if entry["state"] not in ("completed", "none")]
    lines = [
        f"{entry['target']}: {entry['state']}, {entry['replicated']['objects']} objects sent, "
        f"{entry['failed']['objects']} failed"
        for entry in left[:SHOWN]
    ]
    return some(lines, len(left))
