# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A seeded story of a backup: a history, damage, compare.yml, a loss, and retrieve.yml.

At its end, clients read what the model says, unless a failed step has named the key.
"""

from __future__ import annotations

import contextlib
import random
import shutil
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from tests.modules.backup_sites import NAME, Backup, rot
from tests.support.nodes import Nodes
from tests.support.replicas import version_ids
from tests.support.s3 import TAGS, must
from tests.support.waiting import until

KEYS = [f"{folder}/{number}.dat" for folder in ("a", "b/c") for number in range(6)]
# Above the size up to which a server keeps the data in xl.meta.
LARGE = 400_000


class Story(NamedTuple):
    """encrypts: which sites encrypt everything. rot: when the backup is damaged."""

    encrypts: str = "none"
    excluded: bool = False
    tier: bool = False
    rot: str = "never"
    loss: str = "cluster"
    interrupted: bool = False

    @classmethod
    def drawn(cls, seed: int) -> Story:
        pick = random.Random(seed).choice
        return cls(
            pick(("none", "backup", "both")),
            pick((False, False, True)),
            pick((False, True)),
            pick(("never", "before compare", "after compare")),
            pick(("cluster", "keys", "shards")),
            pick((False, True)),
        )


@dataclass
class Stored:
    """A version, or a delete marker if it has no body."""

    id: str
    body: bytes | None
    tag: str = ""


@dataclass
class Model:
    """`keys` has each key's versions, oldest first. `named` has the text of each failed step."""

    backup: Backup
    story: Story
    random: random.Random
    keys: dict[str, list[Stored]] = field(default_factory=dict)
    named: str = ""
    faults: list[str] = field(default_factory=list)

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

    def delete(self, key: str) -> None:
        if self.current(key):
            self.keys[key].append(
                Stored(must(self.cluster.delete(1, f"/{NAME}/{key}")).version, None)
            )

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

    def write_history(self) -> None:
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

    def compare(self) -> None:
        """Follow the remedies that a failure names. It must fail only for a gap."""
        said = self.backup.step("compare")
        if "minio_resync_damaged=" in said:
            self.backup.step("repair", damaged="/")
            said = self.backup.step("compare")
        if "minio_resync_undone=" in said:
            self.backup.undo("/")
            said = self.backup.step("compare")
        if "resync.yml sends" in said:
            said = self.backup.resync() or self.backup.step("compare")
        if "are complete" not in said:
            self.named += said
            if not self.story.excluded:
                self.faults.append(f"compare fails after its remedies: {said}")

    def lose(self) -> list[str]:
        """Return the paths to retrieve."""
        if self.story.loss == "cluster":
            self.backup.lose_cluster()
            self.backup.configure()
            return ["/"]
        if self.story.loss == "shards":
            for key in ("kept", "gaps"):
                rot(self.cluster, key)
            return [f"{NAME}/kept", f"{NAME}/gaps"]
        for key in self.random.sample(sorted(self.keys), len(self.keys) * 2 // 3):
            for folder in self.cluster.directory.glob(f"*/{NAME}/{key}"):
                shutil.rmtree(folder)
        return [NAME]

    @contextlib.contextmanager
    def watched(self, crash: bool = False) -> Iterator[None]:
        """Let a client ask for the deleted keys. crash: kill the cluster when a key has arrived."""
        deleted, ended = [key for key in self.keys if not self.current(key)], threading.Event()
        before = self.count_files()

        def watch() -> None:
            while not ended.wait(0.005):
                if crash and self.count_files() > before + 3:
                    self.cluster.kill(1)
                    return
                self.check_deleted(self.random.sample(deleted, 1), "during the restore")

        (thread := threading.Thread(target=watch)).start()
        try:
            yield
        finally:
            ended.set()
            thread.join()
        if not self.cluster.processes:
            self.cluster.start(1)
            self.check_deleted(deleted, "between two runs")

    def count_files(self) -> int:
        return sum((self.cluster.drive(1) / NAME / key / "xl.meta").exists() for key in self.keys)

    def check_deleted(self, keys: list[str], when: str) -> None:
        for key in keys:
            fault = f"the deleted key {key} is served {when}"
            served = self.cluster.request(1, "HEAD", f"/{NAME}/{key}").status == 200
            if served and fault not in self.faults and not self.is_excused(key):
                self.faults.append(fault)

    def is_excused(self, key: str) -> bool:
        return f"{NAME}/{key}" in self.named

    def retrieve(self, paths: list[str]) -> None:
        if self.story.interrupted:
            with self.watched(crash=True):
                self.backup.step("retrieve", path=paths[0])
        for path in paths:
            with self.watched():
                said = self.backup.step("retrieve", path=path)
            if "have not" in said and self.story.rot == "after compare":
                self.named += f"{NAME}/0-first" if f"{NAME}/0-first" in said else ""
            elif " have not" in said or "came back." not in said and "has all" not in said:
                self.faults.append(f"retrieve fails: {said[:300]}")

    def check(self) -> None:
        for key, history in self.keys.items():
            if self.is_excused(key):
                continue
            path, current = f"/{NAME}/{key}", self.current(key)
            got = self.cluster.get(1, path)
            if current is None:
                self.check_deleted([key], "after the restore")
            elif (got.status, got.body) != (200, current.body):
                self.faults.append(f"{key} gives {got.status} and not its bytes")
            elif self.cluster.get(1, path, tagging="").one("Value") != current.tag:
                self.faults.append(f"{key} has another tag")
            for version in history[:-1]:
                got = self.cluster.get(1, path, versionId=version.id)
                if got.status != 405 if version.body is None else got.body != version.body:
                    self.faults.append(f"an old version of {key} gives {got.status}")

    def run(self) -> list[str]:
        """Return the faults."""
        self.write_history()
        if self.story.rot == "before compare":
            rot(self.backup.site, "0-first")
        self.compare()
        if self.story.rot == "after compare":
            rot(self.backup.site, "0-first")
        self.retrieve(self.lose())
        self.check()
        return self.faults
