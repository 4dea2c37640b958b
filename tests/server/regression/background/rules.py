# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a run. Each sends requests, and applies their effect to the model."""

from __future__ import annotations

import functools
from collections.abc import Callable, Iterator
from dataclasses import replace

from tests.support.s3 import must
from tests.support.waiting import eventually

from .driver import PART_SIZE, crc32
from .model import EXPIRE, EXPIRE_NONCURRENT, SCRATCH, TRANSITION, Bucket, Content, Version
from .run import Run

# Empty, inline, inline only without versioning, and with a part file.
SIZES = (0, 100, 9_000, 100_000, 300_000)
MODES = ("GOVERNANCE", "COMPLIANCE")


def _at(bucket: Bucket, version: Version) -> tuple[str, str]:
    """Log the version that a step has chosen, and return its path and ID."""
    print(f"  {bucket.path}/{version.key} {version.id}")
    return f"{bucket.path}/{version.key}", version.id


def _one(run: Run, versions: list[Version]) -> list[Version]:
    return run.random.sample(versions, min(1, len(versions)))


def _half(run: Run, suits: Callable[[Bucket, Version], bool]) -> Iterator[tuple[Bucket, Version]]:
    for bucket in run.buckets:
        versions = [version for version in bucket.objects() if suits(bucket, version)]
        for version in run.random.sample(versions, (len(versions) + 1) // 2):
            yield bucket, version


def _content(run: Run, bucket: Bucket, body: bytes, tiered: bool) -> Content:
    note = f"n{run.random.randrange(10**6)}"
    return Content(
        body,
        frozenset([note, TRANSITION] if tiered else [note]),
        metadata=note,
        hold=bucket.object_lock and run.random.random() < 0.2,
        retention=run.random.choice(("", "", "", *MODES)) if bucket.object_lock else "",
        encryption=bucket.encryption,
    )


def _write(
    bucket: Bucket, key: str, content: Content, send: Callable[..., tuple[str, str]]
) -> Version:
    backdated = bucket.can_backdate(key)
    version_id, etag = send(f"{bucket.path}/{key}", content, backdated)
    print(f"  wrote {key} {version_id}: {len(content.body)} bytes, {sorted(content.tags)}")
    bucket.add(version := Version(key, version_id, replace(content, etag=etag), backdated))
    return version


def _toggle_tag(run: Run, bucket: Bucket, version: Version, name: str) -> None:
    version.content = replace(version.content, tags=version.content.tags ^ {name})
    run.driver.set_tags(*_at(bucket, version), version.content.tags)


def put(run: Run, bucket: Bucket) -> None:
    body = run.random.randbytes(run.random.choice(SIZES) // 4) * 4
    content = _content(run, bucket, body, run.random.random() < run.tiered_share)
    content = replace(content, checksum=crc32(body) if run.random.random() < 0.7 else "")
    _write(bucket, run.random.choice(run.keys), content, run.driver.put)


def multipart(run: Run, bucket: Bucket) -> None:
    body = run.random.randbytes(run.random.choice((9_000, PART_SIZE + 9_000)))
    _write(
        bucket,
        run.random.choice(run.keys),
        _content(run, bucket, body, False),
        run.driver.multipart,
    )


def _copy(run: Run, origin: Bucket, old: Version, bucket: Bucket, key: str, parts: bool) -> None:
    source, version_id = _at(origin, old)
    if not origin.is_current(old) or run.random.random() < 0.5:
        source += f"?versionId={version_id}"
    content = _content(run, bucket, old.content.body, old.tagged(TRANSITION))
    if not parts and run.random.random() < 0.7:
        content = replace(content, metadata="")
    send = functools.partial(run.driver.multipart if parts else run.driver.copy, source=source)
    new = _write(bucket, key, content, send)
    new.content = replace(new.content, metadata=content.metadata or old.content.metadata)


def copy(run: Run, bucket: Bucket) -> None:
    origin = run.random.choice(run.buckets)
    for old in _one(run, origin.objects()):
        _copy(
            run, origin, old, bucket, run.random.choice(run.keys), parts=run.random.random() < 0.3
        )


def copy_onto_itself(run: Run, bucket: Bucket) -> None:
    for old in _one(run, bucket.objects()):
        _copy(run, bucket, old, bucket, old.key, parts=False)


def delete(run: Run, bucket: Bucket) -> None:
    for old in _one(run, list(filter(bucket.is_current, bucket.objects()))):
        backdated = bucket.can_backdate(old.key)
        marker = run.driver.delete(_at(bucket, old)[0], backdated)
        bucket.add(Version(old.key, marker, None, backdated))


def delete_version(run: Run, bucket: Bucket) -> None:
    for version in _one(run, bucket.versions):
        allowed = run.driver.delete_version(*_at(bucket, version), bulk=run.random.random() < 0.5)
        assert allowed == bucket.remove(version), f"locked: {version.locked}, deleted: {allowed}"


def tag(run: Run, bucket: Bucket) -> None:
    for version in _one(run, bucket.objects()):
        _toggle_tag(run, bucket, version, "reviewed")


def configure(run: Run, bucket: Bucket) -> None:
    """Change a lock, or the bucket's versioning."""
    if bucket is run.switching:
        bucket.versioning = "Suspended" if bucket.versioning == "Enabled" else "Enabled"
        print(f"  {bucket.versioning}")
        run.driver.set_versioning(bucket.path, bucket.versioning)
    for version in _one(run, bucket.objects() if bucket.object_lock else []):
        if version.locked or run.random.random() < 0.5:
            version.content = replace(version.content, hold=not version.content.hold)
            run.driver.set_hold(*_at(bucket, version), version.content.hold)
        else:
            version.content = replace(version.content, retention=run.random.choice(MODES))
            run.driver.set_retention(*_at(bucket, version), version.content.retention)


def transition(run: Run) -> None:
    def suits(_bucket: Bucket, version: Version) -> bool:
        # MinIO prefers a due expiry to a transition, even while a lock blocks that expiry.
        blocked = version.locked and version.tagged(EXPIRE_NONCURRENT)
        return not blocked and not version.tagged(TRANSITION)

    for bucket, version in _half(run, suits):
        _toggle_tag(run, bucket, version, TRANSITION)
        run.done["transition"] += 1


def expire(run: Run) -> None:
    for bucket, version in _half(run, Bucket.is_current):
        _toggle_tag(run, bucket, version, EXPIRE)


def expire_noncurrent(run: Run) -> None:
    for bucket, version in _half(run, lambda _, version: not version.tagged(EXPIRE_NONCURRENT)):
        _toggle_tag(run, bucket, version, EXPIRE_NONCURRENT)


def expire_delete_marker(run: Run) -> None:
    """Leave a delete marker without versions."""
    bucket = run.random.choice([b for b in run.buckets if b.versioning == "Enabled"])
    version = _write(bucket, f"{SCRATCH}once", Content(b"x"), run.driver.put)
    bucket.add(Version(version.key, run.driver.delete(_at(bucket, version)[0])))
    assert run.driver.delete_version(*_at(bucket, version)) == bucket.remove(version)


def _restore(run: Run, suits: Callable[[Bucket, Version], bool]) -> list[tuple[str, str]]:
    chosen = [_at(*one) for one in _half(run, lambda b, v: v.tagged(TRANSITION) and suits(b, v))]
    for at in chosen:
        run.driver.restore(*at)
    for at in chosen:
        run.driver.await_restore(*at)
    return chosen


def restore(run: Run) -> None:
    run.done["restore"] += len(_restore(run, lambda *_: True))


def end_restore(run: Run) -> None:
    # MinIO keeps the restored copy of a noncurrent version for as long as that version is locked.
    chosen = _restore(run, lambda bucket, version: bucket.is_current(version) or not version.locked)
    for at in chosen:
        run.driver.restore(*at, days=-1)

    def left() -> list[tuple[str, str]]:
        run.settle("end_restore", *run.buckets)
        return [at for at in chosen if run.driver.header(*at, "x-amz-restore")]

    assert eventually(lambda: not left(), run.driver.seconds), f"still restored: {left()}"
    run.done["end of restore"] += len(chosen)


def rotate_keys(run: Run) -> None:
    for bucket in run.buckets:
        if bucket.encryption:
            rotated, wanted = run.driver.rotate_keys(bucket.path), len(bucket.objects())
            assert rotated == wanted, f"{bucket.path}: {rotated} of {wanted} versions rotated"
            run.done["key rotation"] += rotated


def heal(run: Run) -> None:
    """Empty and heal two nodes in turn, so that each later read needs a healed shard."""
    run.compare("the requests before heal")
    run.driver.nodes.await_repairs()
    for node in run.random.sample(run.driver.nodes.all, 2):
        for bucket in run.buckets:
            run.driver.wipe(bucket.path, node=node)
            items = run.driver.nodes.heal(bucket.path)
            healed = {
                (item["object"], item["versionId"])
                for item in items
                if item["type"] == "object"
                and {drive["state"] for drive in item["after"]["drives"] or ()} == {"ok"}
            }
            missed = {(version.key, version.id) for version in bucket.versions} - healed
            assert not missed, f"{bucket.path}: {missed} not healed on node {node}: {items}"
            run.done["heal"] += sum(item["before"] != item["after"] for item in items)


def decommission(run: Run) -> None:
    """Decommission the first pool while expiries are due. Then erase it, as its removal would."""
    for bucket in run.buckets:
        for version in bucket.versions:
            run.done["decommission"] += run.driver.stored(f"{bucket.path}/{version.key}", pool=1)
    expire(run)
    with run.driver.decommission():
        pass
    for bucket in run.buckets:
        run.driver.wipe(bucket.path, pool=1)


def decommission_under_writes(run: Run) -> None:
    """Send requests while the versions wait for their move, while they move, and afterwards."""
    nodes, waiting = run.driver.nodes, "/a-first-bucket"
    must(nodes.put(1, waiting, b""))
    keys = (f"{waiting}/{number}" for number in range(40))
    key = next(key for key in keys if must(nodes.put(1, key, b"x")) and run.driver.stored(key, 1))
    with nodes.hold_lock(key) as lock, run.driver.decommission() as ended:
        for bucket in run.buckets:
            run.send(REQUESTS, bucket, 8)
        run.compare("the requests before the move")
        assert not ended()
        lock.close()
        while not ended():
            moving = (b for b in run.buckets if run.driver.stored(f"{b.path}/**", pool=1))
            run.send(REQUESTS, next(moving, run.switching), 1)
            run.done["write during a move"] += 1
    for bucket in run.buckets:
        run.send(REQUESTS, bucket, 3)
        run.driver.wipe(bucket.path, pool=1)


REQUESTS = (
    put,
    put,
    put,
    multipart,
    copy,
    copy_onto_itself,
    delete,
    delete_version,
    tag,
    configure,
)
# All background work that can be repeated. A pool is decommissioned only once.
WORK = (
    transition,
    expire,
    expire_noncurrent,
    expire_delete_marker,
    restore,
    end_restore,
    rotate_keys,
    heal,
)
