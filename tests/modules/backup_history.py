# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What happens in a story of the backup model, and the seeded history that clients write before the loss."""

from __future__ import annotations

import random
import shutil
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone
from typing import NamedTuple

from tests.modules.backup_sites import NAME, Backup
from tests.support.nodes import Nodes
from tests.support.replicas import version_ids
from tests.support.s3 import TAGS, must
from tests.support.waiting import until

KEYS = [f"{folder}/{number}.dat" for folder in ("a", "b/c") for number in range(6)]
# Each has one version, so that a delete by its ID leaves nothing.
SINGLES = [f"single/{number}" for number in range(4)]
# Their old versions are due by the rules in AGING.
AGED = ("long-deleted", "long-kept")
AGING = [
    {"id": "old", "noncurrent_expire_days": 30},
    {"id": "markers", "expire_delete_marker": True},
]
# Above the size up to which a server keeps the data in xl.meta.
LARGE = 400_000
# MiB of each drive in a story with small drives, and of each purged version.
DRIVE, PURGED = 48, 6


class Story(NamedTuple):
    """encrypts: which sites encrypt everything. rot: when the backup is damaged.

    mode: served, time or history. clients: they write and delete during the restore.
    room: "drives" and "quota" hold what the cluster had, but not its purged versions. "none" is a tiny quota.
    """

    encrypts: str = "none"
    excluded: bool = False
    tier: bool = False
    rot: str = "never"
    loss: str = "cluster"
    interrupted: bool = False
    mode: str = "served"
    aged: bool = False
    clients: bool = False
    room: str = "ample"
    wrong_key: bool = False

    @classmethod
    def drawn(cls, seed: int) -> Story:
        pick = random.Random(seed).choice
        encrypts, loss = pick(("none", "backup", "both")), pick(("cluster", "keys", "shards"))
        limits = {"cluster": ("quota", "quota", "none"), "keys": ("drives",), "shards": ()}[loss]
        return cls(
            encrypts=encrypts,
            excluded=pick((False, False, True)),
            tier=pick((False, True)),
            rot=pick(("never", "before compare", "after compare")),
            loss=loss,
            interrupted=pick((False, True)),
            mode=pick(("served", "time", "history")),
            aged=pick((False, True)),
            clients=pick((False, True, True)),
            room=pick(("ample", "ample", *limits)),
            wrong_key=encrypts != "none" and loss == "cluster" and pick((False, False, True)),
        )

    @property
    def fits(self) -> bool:
        return self.room == "ample" or self.room != "none" and self.mode != "history"


@dataclass
class Stored:
    """A version, or a delete marker if it has no body."""

    id: str
    body: bytes | None
    tag: str = ""


def ago(days: int) -> dict[str, str]:
    time = datetime.now(timezone.utc) - timedelta(days)
    return {"x-minio-source-mtime": time.strftime("%Y-%m-%dT%H:%M:%SZ")}


def empty_trash(nodes: Nodes) -> None:
    """As the server does after some minutes."""
    for item in list(nodes.directory.glob("*/.minio.sys/tmp/.trash/*")):
        shutil.rmtree(item, ignore_errors=True)


@dataclass
class History:
    """`keys` has each key's versions, oldest first."""

    backup: Backup
    story: Story
    random: random.Random
    keys: dict[str, list[Stored]] = field(default_factory=dict)

    @property
    def cluster(self) -> Nodes:
        return self.backup.cluster

    def put(self, key: str, size: int = 0, **headers: str) -> None:
        body = self.random.randbytes(size or self.random.choice((0, 900, LARGE)))
        version = must(self.cluster.put(1, f"/{NAME}/{key}", body, **headers)).version
        self.keys.setdefault(key, []).append(Stored(version or "null", body))

    def put_with_gaps(self, key: str) -> None:
        s3 = self.cluster.s3(request_checksum_calculation="when_required")
        where = {"Bucket": NAME, "Key": key}
        where["UploadId"] = s3.create_multipart_upload(**where)["UploadId"]
        parts = {1: self.random.randbytes(5 << 20), 3: self.random.randbytes(6 << 20), 7: b"end"}
        done = [
            {"PartNumber": n, "ETag": s3.upload_part(**where, PartNumber=n, Body=body)["ETag"]}
            for n, body in parts.items()
        ]
        version = s3.complete_multipart_upload(**where, MultipartUpload={"Parts": done})
        self.keys[key] = [Stored(version["VersionId"], b"".join(parts.values()))]

    def delete(self, key: str, **headers: str) -> None:
        if self.current(key):
            marker = must(self.cluster.request(1, "DELETE", f"/{NAME}/{key}", None, headers))
            self.keys[key].append(Stored(marker.version, None))

    def tag(self, key: str) -> None:
        if version := self.current(key):
            version.tag = str(self.random.randrange(1000))
            must(self.cluster.set(1, f"/{NAME}/{key}", "tagging", TAGS % version.tag.encode()))

    def undo(self, key: str) -> None:
        if len(self.keys.get(key, ())) > 1:
            must(self.cluster.delete(1, f"/{NAME}/{key}", versionId=self.keys[key].pop().id))

    def current(self, key: str) -> Stored | None:
        return next((one for one in self.keys.get(key, [])[-1:] if one.body is not None), None)

    def change(self, count: int) -> None:
        actions = (
            self.put,
            self.put,
            self.put,
            self.delete,
            self.delete,
            self.tag,
            self.tag,
            self.undo,
        )
        for _step in range(count):
            self.random.choice(actions)(self.random.choice(KEYS))

    def arrive(self) -> None:
        def has_all() -> bool:
            ids = {
                one.id for history in self.keys.values() for one in history if one.body is not None
            }
            version_ids(self.cluster, f"/{NAME}")
            return ids - {"null"} <= set(version_ids(self.backup.site, f"/{NAME}"))

        until("the copies", has_all, 90)

    def write(self) -> None:
        """Change keys before the rule exists, with it, while it is removed, and with it again."""
        backup, rules = self.backup, self.backup.bucket["replication"]
        backup.configure(replication=[], replication_authoritative=True)
        self.put("early")
        self.delete("early")
        self.change(25)
        backup.configure(replication=rules)
        for key in ("0-first", "kept"):
            self.put(key, 8 * LARGE)
        self.put_with_gaps("gaps")
        for key in SINGLES:
            self.put(key)
        if self.story.aged:
            self.write_aged()
        if self.story.room in ("drives", "quota"):
            self.purge(2 * DRIVE // PURGED if self.story.room == "drives" else 3)
        if self.story.excluded:
            self.put("wal/1")
        if self.story.tier:
            self.put("cold/1", LARGE, x_minio_source_mtime="2020-01-01T00:00:00Z")
            until("the tier", lambda: b"COLD" in self.cluster.list(1, f"/{NAME}").body, 90)
        self.change(25)
        self.arrive()
        backup.configure(replication=[])
        self.change(15)
        backup.configure(replication=rules)
        self.change(10)
        self.arrive()

    def write_aged(self) -> None:
        for key in AGED:
            for days in (60, 50):
                self.put(key, LARGE, **ago(days))
        self.delete(AGED[0], **ago(40))

    def purge(self, count: int) -> None:
        """Remove old versions to free space. The backup keeps them."""
        self.put("purged", 900)  # Otherwise the key would be erased.
        for _number in range(count):
            version = self.backup.put("purged", bytes(PURGED << 20))
            must(self.cluster.delete(1, f"/{NAME}/purged", versionId=version))
            empty_trash(self.cluster)
        self.put("purged", 900)

    def go_on(self) -> str:
        """Overwrite, delete and add keys. Return the time just before that."""
        self.backup.put("time")
        time = self.cluster.get(1, f"/{NAME}", versions="", prefix="time").one("LastModified")
        keys = self.random.sample(KEYS, 8)
        for key in [*keys[:4], "later"]:
            self.put(key)
        for key in keys[4:]:
            self.delete(key)
        ids = {self.keys[key][-1].id for key in keys if key in self.keys}
        self.arrive()
        until("the markers", lambda: ids <= set(version_ids(self.backup.site, f"/{NAME}")))
        return time
