# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A seeded story of a backup: a history, damage, compare.yml, a loss, and retrieve.yml.

At its end, clients read what the model says, unless a failed step has named the key.
"""

from __future__ import annotations

import contextlib
import re
import shutil
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

from tests.modules.backup_bystanders import Clients, Link, Listener
from tests.modules.backup_history import AGED, AGING, PURGED, SINGLES, History, Stored, empty_trash
from tests.modules.backup_sites import NAME, Backup, rot
from tests.support.waiting import eventually

# The version IDs and delete markers of each key, and the ID that each key serves.
Listing = tuple[dict[str, dict[str, bool]], dict[str, str]]


class Model:
    """`planned` has what each key should serve after the restore. `named` has the excused failures."""

    def __init__(self, history: History, link: Link, listener: Listener) -> None:
        self.history, self.link, self.listener = history, link, listener
        self.story, self.backup, self.cluster = history.story, history.backup, history.cluster
        self.clients = Clients(history)
        self.planned: dict[str, Stored | None] = {}
        self.options: dict[str, object] = {"history": self.story.mode == "history"}
        self.named, self.is_unreadable = "", False
        self.faults: list[str] = []

    def run(self) -> list[str]:
        """Return the faults."""
        story, history = self.story, self.history
        history.write()
        if story.rot == "before compare":
            rot(self.backup.site, "0-first")
        self.compare()
        if story.rot == "after compare":
            rot(self.backup.site, "0-first")
        self.planned = {key: history.current(key) for key in history.keys}
        if story.mode == "time":
            self.options["time"] = history.go_on()
            self.planned["time"] = Stored("", b"good")
        if story.wrong_key:
            self.change_key()
        self.lose()
        before = self.listing()
        if story.mode == "time":  # A key that did not exist at that time stays.
            self.planned |= {
                key: history.current(key) if key in before[1] else None
                for key in history.keys
                if not self.planned.get(key)
            }
        if story.interrupted and story.fits:
            self.interrupt()
        served = self.listing()[1]
        self.listener.events.clear()
        self.retrieve()
        if story.fits:
            self.check_served()
            self.check_versions(before)
        elif self.listing()[1] != served or self.arrivals(before):
            self.faults.append("a restore that does not fit has changed the bucket")
        self.check_events(served)
        self.check_room()
        return list(dict.fromkeys(self.faults))

    def listing(self) -> Listing:
        listed = self.cluster.s3().list_object_versions(Bucket=NAME)
        versions: dict[str, dict[str, bool]] = {}
        for kind in ("Versions", "DeleteMarkers"):
            for item in listed.get(kind, ()):
                versions.setdefault(item["Key"], {})[item["VersionId"]] = kind != "Versions"
        newest = (item for item in listed.get("Versions", ()) if item["IsLatest"])
        return versions, {item["Key"]: item["VersionId"] for item in newest}

    def compare(self) -> None:
        """Follow the remedies that a failure names. It must fail only for a gap."""

        def failure() -> str:
            return self.backup.result("compare").get("msg", "")

        said = failure()
        if "minio_resync_damaged=" in said:
            self.backup.step("repair", damaged="/")
            said = failure()
        if "minio_resync_undone=" in said:
            self.backup.undo("/")
            said = failure()
        if "resync.yml sends" in said:
            said = self.backup.resync() or failure()
        self.named += said
        if said and not self.story.excluded:
            self.faults.append(f"compare fails after its remedies: {said}")

    def change_key(self) -> None:
        """The backup site is installed again with a new vault, and keeps its drive."""
        site = self.backup.site
        site.environment["MINIO_KMS_SECRET_KEY"] = f"B:{'C' * 42}A="
        site.restart()
        Backup(self.cluster, site)
        self.is_unreadable = bool(self.backup.result("compare", read="/").get("failed"))

    def lose(self) -> None:
        story, keys, bucket = self.story, self.history.keys, self.backup.bucket
        if story.loss == "cluster":
            self.backup.lose_cluster()
        elif story.loss == "shards":
            for key in ("kept", "gaps"):
                rot(self.cluster, key)
            self.options["read"] = "/"
        else:
            some = self.history.random.sample(sorted(keys), len(keys) * 2 // 3)
            for key in {*some, "kept", *AGED, *SINGLES}:
                for folder in list(self.cluster.directory.glob(f"*/{NAME}/{key}")):
                    shutil.rmtree(folder)
        if story.aged:
            bucket["lifecycle"] = bucket.get("lifecycle", []) + AGING
        if story.room in ("quota", "none"):
            total = sum(len(one.body or b"") for versions in keys.values() for one in versions)
            bucket["quota"] = f"{(total >> 20) + PURGED if story.room == 'quota' else 1}MiB"
        self.backup.configure(notification=[Listener.RULE])

    def expected(self) -> dict[str, Stored | None]:
        return self.planned | self.clients.changed

    def is_excused(self, key: str) -> bool:
        return f"{NAME}/{key}" in self.named

    def check_deleted(self, when: str) -> None:
        for key, version in self.expected().items():
            if version is None and not self.is_excused(key):
                if self.cluster.request(1, "HEAD", f"/{NAME}/{key}").status == 200:
                    self.faults.append(f"the deleted key {key} is served {when}")

    @contextlib.contextmanager
    def watched(self, delay: Callable[[str, str], None]) -> Iterator[None]:
        """Let a client ask for the deleted keys, and delay the downloads."""
        ended, usual = threading.Event(), self.link.delay

        def watch() -> None:
            while not ended.wait(0.02):
                self.check_deleted("during the restore")

        self.link.delay = delay
        with ThreadPoolExecutor(1) as pool:
            watcher = pool.submit(watch)
            try:
                yield
            finally:
                self.link.delay = usual
                ended.set()
        watcher.result()

    def interrupt(self) -> None:
        """Kill the cluster while one key is on its way, and others have arrived."""

        def crash(key: str, _version: str) -> None:
            if key == "kept" and self.cluster.processes:
                time.sleep(1)
                self.cluster.kill(1)

        with self.watched(crash):
            self.backup.step("retrieve", path=NAME, **self.options)
        self.cluster.start(1)
        self.check_deleted("between two runs")

    def await_lifecycle(self, key: str, version: str) -> None:
        """The oldest version of a deleted key is slow, until the rules have removed what has arrived of it."""
        if key == AGED[0] and version == self.history.keys[key][0].id:
            time.sleep(1)
            eventually(
                lambda: (
                    not self.cluster.get(1, f"/{NAME}", versions="", prefix=key).all("VersionId")
                ),
                40,
            )

    def retrieve(self) -> None:
        story = self.story
        if story.loss == "shards":
            self.retrieve_path(f"{NAME}/gaps", self.await_lifecycle)
        if story.aged and story.mode == "history" and story.fits and not story.wrong_key:
            self.retrieve_path(f"{NAME}/{AGED[0]}", self.await_lifecycle)
        rounds = self.clients.rounds([key for key, version in self.planned.items() if version])
        first, racing = threading.Lock(), []

        def let_clients_act(_key: str, _version: str) -> None:
            """One round lies between the plan and the first download. The other races the copies."""
            with first:
                if story.clients and not racing:
                    racing.extend(pool.submit(next, rounds) for _round in range(2))
                    racing[0].exception()

        with ThreadPoolExecutor(1) as pool:
            self.retrieve_path("/" if story.loss == "cluster" else NAME, let_clients_act)
        for one in racing:
            one.result()
        if story.clients and story.fits and not racing:
            self.faults.append("no download has let the clients act")

    def retrieve_path(self, path: str, delay: Callable[[str, str], None]) -> None:
        with self.watched(delay):
            said = self.backup.result("retrieve", path=path, **self.options).get("msg", "")
        if changed := re.search(r"as the clients left them: (.*)\. To (keep|include)", said):
            named = {name.removeprefix(f"{NAME}/") for name in changed[1].split("; ")}
            if blamed := named - self.clients.changed.keys():
                self.faults.append(f"no client has changed {sorted(blamed)}")
            said = said if "Remove the cause" in said else ""
        if not self.story.fits or self.is_unreadable:
            if not said:
                self.faults.append("a restore passes that cannot be done")
        elif self.story.rot == "after compare" and f"{NAME}/0-first" in said:
            self.named += f"{NAME}/0-first"
        elif said:
            self.faults.append(f"retrieve fails: {said[:600]}")

    def check_served(self) -> None:
        self.check_deleted("after the restore")
        for key, version in self.expected().items():
            if version is None or self.is_excused(key):
                continue
            got = self.cluster.get(1, path := f"/{NAME}/{key}")
            if (got.status, got.body) == (200, version.body):
                if self.cluster.get(1, path, tagging="").one("Value") != version.tag:
                    self.faults.append(f"{key} has another tag")
            elif key in self.clients.changed:
                self.faults.append(f"a client's write to {key} is undone: {got}")
            elif not (self.is_unreadable and got.status == 404):
                self.faults.append(f"the backup was complete, but {key} gives {got}")

    def written(self) -> set[str]:
        return {version.id for version in self.clients.changed.values() if version}

    def arrivals(self, before: Listing) -> dict[str, list[str]]:
        """Return the new versions and delete markers of each key that no client has made."""
        found: dict[str, list[str]] = {}
        for key, versions in self.listing()[0].items():
            for version in versions.keys() - before[0].get(key, {}).keys() - self.written():
                if not (versions[version] and key in self.clients.changed):
                    found.setdefault(key, []).append(version)
        return found

    def needs_history(self, key: str) -> bool:
        """If a rule has removed a client's lone delete marker, nothing would hide the history."""
        is_deleted = key in self.clients.changed and not self.clients.changed[key]
        return not (self.is_unreadable or self.story.aged and is_deleted)

    def check_versions(self, before: Listing) -> None:
        """The cluster keeps what it had. It gets the whole history, or else only the planned versions."""
        whole = self.story.mode == "history"
        for key, versions in self.history.keys.items():
            for version in () if key in AGED or self.is_excused(key) else versions:
                got = self.cluster.get(1, f"/{NAME}/{key}", versionId=version.id)
                if version.id in self.clients.removed:
                    if got.status == 200:
                        self.faults.append(f"a version of {key} that a client removed is back")
                elif version.id in before[0].get(key, ()) or whole and self.needs_history(key):
                    if got.status != 405 if version.body is None else got.body != version.body:
                        self.faults.append(f"a version of {key} gives {got}")
        for key, ids in {} if whole else self.arrivals(before).items():
            got, planned = (
                self.cluster.get(1, f"/{NAME}/{key}", versionId=ids[0]),
                self.planned.get(key),
            )
            if len(ids) > 1 or not planned or (got.status, got.body) != (200, planned.body):
                self.faults.append(f"{len(ids)} versions of {key} have arrived, not as planned")

    def check_events(self, before: dict[str, str]) -> None:
        served = self.listing()[1]
        if not eventually(lambda: self.listener.index(before) == served, 10):
            wrong = {key for key, _id in self.listener.index(before).items() ^ served.items()}
            self.faults.append(f"the events give another index than the bucket: {sorted(wrong)}")
        for key, count in self.listener.created(self.written()).items():
            if count > 1 or not self.planned.get(key):
                self.faults.append(f"{key} is announced {count} times")

    def check_room(self) -> None:
        empty_trash(self.cluster)
        for bucket in ["probe"] + [NAME] * (self.story.room == "quota"):
            size = PURGED + 2 if bucket == "probe" else 1
            if (got := self.cluster.put(1, f"/{bucket}/new", bytes(size << 20))).status != 200:
                self.faults.append(f"no room is left for a client of {bucket}: {got}")
