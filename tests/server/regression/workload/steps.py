# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the clients. Each function plans one for a key, or returns None if the bucket's rules or state forbid it.

All random choices are made during the planning, so a seed gives the same requests in every run.
"""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import urlencode

from botocore.exceptions import ClientError

from .bucket import DAY, START, Bucket, Version
from .story import ENCRYPTION, KEYS

MIB = 1 << 20
PART = 5 * MIB
SMALL = (0, 1, 700, 20_000, 300_000)
LARGE = (400_000, MIB, 2 * MIB, PART + 1000)
# A bucket of this size gets only small objects.
ENOUGH = 30 * MIB
# In a plan, the ID of the version that the step creates.
NEW = "new"


@dataclass
class Step:
    """`prepare` changes no version. `commit` returns the response, and must leave the key with the versions `after`.

    parts: the bytes that it needs only meanwhile. source: another key, which must not change meanwhile.
    """

    text: str
    key: str
    after: list[Version]
    commit: Callable[[], dict[str, Any]]
    prepare: Callable[[], None] = lambda: None
    parts: int = 0
    source: str = ""

    def result(self, version_id: str) -> list[Version]:
        return [replace(v, id=version_id) if v.id == NEW else v for v in self.after]


def _client(bucket: Bucket) -> Any:
    return bucket.random.choice(bucket.clients)


def _added(bucket: Bucket, key: str, version: Version) -> list[Version]:
    if bucket.versioning == "Enabled":
        return [*bucket.versions[key], version]
    return [*(v for v in bucket.versions[key] if v.id != "null"), replace(version, id="null")]


def _current(bucket: Bucket, key: str) -> Version | None:
    return next((version for version in bucket.versions[key][-1:] if version.label), None)


def _tags(bucket: Bucket) -> tuple[tuple[str, str], ...]:
    return ("case", str(bucket.random.randrange(1000))), ("team", "a b")


def _upload(bucket: Bucket, body: bytes) -> tuple[Version, dict[str, Any]]:
    """Return a new version, and the arguments of any request that creates it."""
    story, chance = bucket.story, bucket.random
    arguments: dict[str, Any] = dict(ENCRYPTION[story.encryption])
    shown = {"default": "AES256", "customer": "customer"}.get(story.encryption, "")
    version = Version(
        NEW, f"{chance.randrange(10**6)}", body, arguments.get("ServerSideEncryption", shown)
    )
    arguments["Metadata"] = {"label": version.label}
    if "untagged uploads" in story.denies or chance.random() < 0.3:
        version = replace(version, tags=_tags(bucket))
        arguments["Tagging"] = urlencode(version.tags)
    if story.versioning == "retained":
        version = replace(version, retention=("COMPLIANCE", 1))
    if story.locked and chance.random() < 0.3:
        version = replace(version, retention=("GOVERNANCE", 2), hold=chance.random() < 0.5)
        arguments.update(ObjectLockMode="GOVERNANCE", ObjectLockRetainUntilDate=START + 2 * DAY)
        if version.hold:
            arguments["ObjectLockLegalHoldStatus"] = "ON"
    return version, arguments


def put(bucket: Bucket, key: str, length: int | None = None) -> Step:
    length = bucket.random.choice(SMALL) if length is None else length
    s3, (version, arguments) = _client(bucket), _upload(bucket, bucket.random.randbytes(length))
    return Step(
        f"put {length}",
        key,
        _added(bucket, key, version),
        lambda: s3.put_object(**bucket.at(key), Body=version.body, **arguments),
    )


def fill(bucket: Bucket, key: str) -> Step | None:
    """Take the room that is left in the quota."""
    room = bucket.quota - bucket.used() - 1
    return put(bucket, key, room) if room > 0 else None


def _in_parts(bucket: Bucket, key: str, body: bytes, source: dict[str, Any] | None = None) -> Step:
    """Send or copy the parts in parallel, through any nodes. One account makes all requests."""
    version, arguments = _upload(bucket, body)
    account, starts = bucket.clients[bucket.random.randrange(2) :: 2], range(0, len(body), PART)
    first, last, *senders = bucket.random.choices(account, k=2 + len(starts))
    checksum = {"ChecksumAlgorithm": "CRC32"} if not source and bucket.random.random() < 0.5 else {}
    upload, parts = bucket.at(key) | bucket.customer_key, []

    def send(number: int, start: int, s3: Any) -> dict[str, Any]:
        part, data = {**upload, "PartNumber": number}, body[start : start + PART]
        if source:
            span = f"bytes={start}-{start + len(data) - 1}"
            got = s3.upload_part_copy(**part, **source, CopySourceRange=span)["CopyPartResult"]
        else:
            got = s3.upload_part(**part, Body=data)
        names = ("ETag", "ChecksumCRC32") if checksum else ("ETag",)
        return {"PartNumber": number, **{name: got[name] for name in names}}

    def prepare() -> None:
        begun = first.create_multipart_upload(**bucket.at(key), **arguments, **checksum)
        upload["UploadId"] = begun["UploadId"]
        with ThreadPoolExecutor() as pool:
            parts.extend(pool.map(send, range(1, len(starts) + 1), starts, senders))

    return Step(
        f"{'copy' if source else 'upload'} {len(body)} in parts",
        key,
        _added(bucket, key, version),
        lambda: last.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts}),
        prepare,
    )


def multipart(bucket: Bucket, key: str, length: int = 0) -> Step:
    length = length or bucket.random.choice(LARGE if bucket.used() < ENOUGH else LARGE[:1])
    return _in_parts(bucket, key, bucket.random.randbytes(length))


def sync(bucket: Bucket, key: str) -> Step | None:
    """Replace an object by one of the same size, in parts."""
    current = _current(bucket, key)
    if not current or not current.body or (bucket.versioning and bucket.used() >= ENOUGH):
        return None
    return multipart(bucket, key, len(current.body))


def abort(bucket: Bucket, key: str) -> Step:
    s3, (version, arguments) = _client(bucket), _upload(bucket, bytes(LARGE[0]))
    upload = bucket.at(key)

    def prepare() -> None:
        upload["UploadId"] = s3.create_multipart_upload(**upload, **arguments)["UploadId"]
        s3.upload_part(**upload, **bucket.customer_key, PartNumber=1, Body=version.body)

    return Step(
        "abort an upload",
        key,
        bucket.versions[key],
        lambda: s3.abort_multipart_upload(**upload),
        prepare,
        parts=len(version.body),
    )


def copy(bucket: Bucket, key: str) -> Step | None:
    origin = bucket.random.choice(KEYS)
    if not (current := _current(bucket, origin)) or bucket.used() >= ENOUGH:
        return None
    source: dict[str, Any] = {f"CopySource{k}": value for k, value in bucket.customer_key.items()}
    source["CopySource"] = bucket.at(origin)
    if current.body and bucket.random.random() < 0.4:
        return replace(_in_parts(bucket, key, current.body, source), source=origin)
    s3, (version, arguments) = _client(bucket), _upload(bucket, current.body)
    arguments.update(source, MetadataDirective="REPLACE", TaggingDirective="REPLACE")
    return Step(
        f"copy {len(current.body)} from {origin}",
        key,
        _added(bucket, key, version),
        lambda: s3.copy_object(**bucket.at(key), **arguments),
        source=origin,
    )


def _delete(bucket: Bucket, key: str, version: str = "", **bypass: bool) -> Callable[[], Any]:
    """Return DeleteObject, or DeleteObjects with the same response."""
    s3, target = _client(bucket), bucket.at(key, version)

    def in_bulk() -> dict[str, Any]:
        objects = [{name: value for name, value in target.items() if name != "Bucket"}]
        got = s3.delete_objects(Bucket=bucket.name, Delete={"Objects": objects}, **bypass)
        if "Errors" in got:
            raise ClientError({"Error": got["Errors"][0]}, "DeleteObjects")
        return {"VersionId": got["Deleted"][0].get("DeleteMarkerVersionId")}

    return bucket.random.choice((in_bulk, lambda: s3.delete_object(**target, **bypass)))


def _is_kept(bucket: Bucket, key: str) -> bool:
    return "deletes in kept/" in bucket.story.denies and key.startswith("kept/")


def delete(bucket: Bucket, key: str) -> Step | None:
    if _is_kept(bucket, key) or not _current(bucket, key):
        return None
    after = _added(bucket, key, Version(NEW)) if bucket.versioning else []
    return Step("delete", key, after, _delete(bucket, key))


def delete_version(bucket: Bucket, key: str) -> Step | None:
    denies = bucket.story.denies
    if _is_kept(bucket, key) or "deletes of versions" in denies or not bucket.versioning:
        return None
    modes = ("GOVERNANCE",) if "bypass of governance" not in denies else ()
    free = [
        v
        for v in bucket.versions[key]
        if not v.hold and (not v.retention or v.retention[0] in modes)
    ]
    if not free:
        return None
    version = bucket.random.choice(free)
    bypass = {"BypassGovernanceRetention": True} if version.retention else {}
    after = [v for v in bucket.versions[key] if v != version]
    return Step(f"delete {version}", key, after, _delete(bucket, key, version.id, **bypass))


def _change(
    bucket: Bucket, key: str, plan: Callable[[Version], tuple[Version, str, dict[str, Any]]]
) -> Step | None:
    """`plan` returns the changed version, and the method and arguments of the request."""
    if not (versions := [version for version in bucket.versions[key] if version.label]):
        return None
    s3, old = _client(bucket), bucket.random.choice(versions)
    new, method, arguments = plan(old)
    named = old != _current(bucket, key) or (bucket.versioning and bucket.random.random() < 0.5)
    return Step(
        f"{method}, to {new}",
        key,
        [new if version == old else version for version in bucket.versions[key]],
        lambda: getattr(s3, method)(**bucket.at(key, old.id if named else ""), **arguments),
    )


def tag(bucket: Bucket, key: str) -> Step | None:
    def plan(old: Version) -> tuple[Version, str, dict[str, Any]]:
        if (
            old.tags
            and "removal of tags" not in bucket.story.denies
            and bucket.random.random() < 0.4
        ):
            return replace(old, tags=()), "delete_object_tagging", {}
        new = replace(old, tags=_tags(bucket))
        tags = [{"Key": name, "Value": value} for name, value in new.tags]
        return new, "put_object_tagging", {"Tagging": {"TagSet": tags}}

    return _change(bucket, key, plan)


def hold(bucket: Bucket, key: str) -> Step | None:
    def plan(old: Version) -> tuple[Version, str, dict[str, Any]]:
        status = {"Status": "OFF" if old.hold else "ON"}
        return replace(old, hold=not old.hold), "put_object_legal_hold", {"LegalHold": status}

    return _change(bucket, key, plan) if bucket.story.locked else None


def retain(bucket: Bucket, key: str) -> Step | None:
    """Set a retention, or extend it."""

    def plan(old: Version) -> tuple[Version, str, dict[str, Any]]:
        mode, days = old.retention or (bucket.random.choice(("GOVERNANCE", "COMPLIANCE")), 0)
        retention = {"Mode": mode, "RetainUntilDate": START + (days + 1) * DAY}
        new = replace(old, retention=(mode, days + 1))
        return new, "put_object_retention", {"Retention": retention}

    return _change(bucket, key, plan) if bucket.story.locked else None


# The weights of the steps.
STEPS: dict[Callable[[Bucket, str], Step | None], int] = {
    put: 3, multipart: 2, sync: 1, copy: 2, fill: 1, abort: 1,
    delete: 2, delete_version: 3, tag: 2, hold: 2, retain: 2,
}  # fmt: skip


def plan_round(bucket: Bucket) -> list[Step]:
    """Return steps for different keys. In some rounds, all clients do the same."""
    chance, planned, busy = bucket.random, [], set()
    if chance.random() < 0.3:
        bucket.quota = 0  # This round gets a new one, without the room that deletes have freed.
    kinds = [kind for kind in STEPS if kind.__name__ in (bucket.story.steps or [kind.__name__])]
    if (alike := [kind for kind in (multipart, sync) if kind in kinds]) and chance.random() < 0.25:
        kinds = [chance.choice(alike)]
    for key in chance.sample(KEYS, 4):
        for kind in chance.choices(kinds, [STEPS[kind] for kind in kinds], k=5):
            step = kind(bucket, key)
            if step and not busy & (keys := {key, step.source or key}):
                planned.append(step)
                busy |= keys
                if kind is fill:
                    kinds = [other for other in kinds if other is not fill]
                break
    return planned
