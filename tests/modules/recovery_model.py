# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator, applications and two sites, with a model of what the applications must read.

The operator runs any step at any time, answers questions, and moves the applications only when a step says so.
"""

from __future__ import annotations

import contextlib
import itertools
import random
import re
import time
from unittest import mock

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client
from tests.modules.test_recovery import APP, Drill, replace
from tests.modules.test_rewind import moment
from tests.support.collection.modules import module
from tests.support.nodes import Nodes, takes_writes
from tests.support.replicas import version_ids
from tests.support.s3 import LEGAL_HOLD, must
from tests.support.waiting import until

KEYS = ("a", "b", "c", "d")


class Killed(BaseException):
    """Like SIGKILL: no request follows, not even from an error handler."""


@contextlib.contextmanager
def killed_after(writes: int):
    send, count, dead = Client._send, itertools.count(1), []

    def sending(client, method, *more, **options):
        number = 0 if method in ("GET", "HEAD") else next(count)
        if dead or number > writes:
            raise Killed
        answer = send(client, method, *more, **options)
        dead.extend([True] * (number == writes))
        return answer

    with mock.patch.object(Client, "_send", sending), contextlib.suppress(Killed):
        yield


class World:
    """`allowed` has the content of each key, or None. It has several if a site was down with a change that the other lacks."""

    def __init__(self, drill: Drill, kind: str, seed: int) -> None:
        self.drill, self.kind, self.random = drill, kind, random.Random(seed)
        self.primary, self.standby = drill.berlin, drill.paris
        self.active, self.lost, self.numbers = self.primary, False, itertools.count()
        self.allowed: dict[str, set[bytes | None]] = {}
        self.stale: dict[str, set[bytes | None]] = {key: set() for key in KEYS}
        self.held: dict[str, str] = {}
        self.removed: set[str] = set()
        drill.link(kind)
        for key in KEYS:
            self.upload(key)
        self.began = moment()
        self.first = self.read()
        self.catch_up()

    def read(self, site: Nodes | None = None) -> dict[str, bytes | None] | None:
        """Return what the applications read, or None if they cannot use the site."""
        got = {
            key: (site or self.active).request(1, "GET", f"/data/{key}", keys=APP) for key in KEYS
        }
        if all(one.status == 200 or one.one("Code") == "NoSuchKey" for one in got.values()):
            return {key: one.body if one.status == 200 else None for key, one in got.items()}
        return None

    def check(self) -> None:
        if self.works:
            seen = self.read()
            assert seen, "the applications are locked out"
            assert all(seen[key] in self.allowed[key] for key in KEYS), (
                f"they read {seen}, not {self.allowed}"
            )

    @property
    def works(self) -> bool:
        return bool(self.active.processes) and not (self.lost and self.active is self.primary)

    def catch_up(self) -> None:
        """Wait for the replication, so that an outage loses only what no rule passes on."""
        if self.primary.processes and self.standby.processes and not self.lost:
            pairs = [(self.primary, self.standby)] + [(self.standby, self.primary)] * (
                self.kind == "site"
            )
            for source, target in pairs:
                until("the replica", lambda: self._arrived(source, target), 180)

    def _arrived(self, source: Nodes, target: Nodes) -> bool:
        return set(version_ids(source, "/data")) - self.removed <= set(version_ids(target, "/data"))

    # The applications

    def _changed(self, key: str, content: bytes | None) -> None:
        self.allowed[key], self.stale[key] = {content}, set()

    def upload(self, key: str) -> None:
        body = b"%d" % next(self.numbers)
        must(self.active.request(1, "PUT", f"/data/{key}", body=body, keys=APP))
        self._changed(key, body)

    def delete(self, key: str) -> None:
        if self.read()[key]:
            must(self.active.request(1, "DELETE", f"/data/{key}", keys=APP))
            self._changed(key, None)

    def undo(self, key: str) -> None:
        """Make a mistake, let it replicate, and take it back."""
        before, stale = self.allowed[key], self.stale[key]
        (self.delete if self.read()[key] and self.random.random() < 0.5 else self.upload)(key)
        self.catch_up()
        time.sleep(0.5)
        versions = set(version_ids(self.active, "/data"))
        self.active.mc(1, "undo", f"s3/data/{key}")
        self.removed |= versions - set(version_ids(self.active, "/data"))
        self.allowed[key], self.stale[key] = before, stale | self.allowed[key]

    def lock(self, key: str) -> None:
        self.upload(key)
        must(self.active.set(1, f"/data/{key}", "legal-hold", LEGAL_HOLD))
        self.held[self.active.get(1, f"/data/{key}").version] = key
        time.sleep(1)

    def rewind(self, _key: str = "") -> None:
        """Go back to the beginning, with an interruption, and undo it."""
        for key in KEYS:
            self.upload(key)
        given = {"bucket": "data", "time": self.began}
        with killed_after(self.random.randint(1, len(KEYS) - 1)):
            module(self.active, "bucket_rewind", **given)
        module(self.active, "bucket_rewind", bucket="data", time=moment(), prefix="a")
        undo = module(self.active, "bucket_rewind", **given)["bucket_rewind"]["undo_time"]
        assert self.read() == self.first
        module(self.active, "bucket_rewind", **{**given, "time": undo})

    # The sites

    def outage(self, lose: bool = False) -> None:
        """The primary stops, or returns with or without its data."""
        if self.primary.processes:
            self.primary.kill(1)
        elif lose:
            replace(self.primary)
            self.lost = True
            for key in KEYS:
                self.allowed[key] |= self.stale[key]
        else:
            self._start(self.primary)

    def _start(self, site: Nodes) -> None:
        site.start(1, wait=False)
        until("the site", lambda: takes_writes(site.url(1)) and site.get(1, "/").status == 200)

    def without_standby(self, action: str) -> None:
        self.standby.kill(1)
        assert "Nothing was changed" in self.drill.step(action, retries=0)["msg"]
        self._start(self.standby)

    # The operator

    def step(self, action: str, writes: int = 0) -> bool:
        """Run a step, killed after that many writes. Return whether it has passed."""
        (progress := self.primary.directory / "progress").write_text("")
        options, result = {"progress_path": str(progress), "retries": 1}, {"msg": "killed"}
        with killed_after(writes or 10**6):
            result = self.drill.step(action, **options)
            if "minio_recovery_keep=ANSWER" in result.get("msg", ""):
                self.check()
                result = {"msg": "killed"}
                result = self.drill.step(action, keep="both", **options)
        error = result.get("msg", "")
        print("   ", error or result["standby"].get("report"))
        assert "destroy" not in error
        named = re.search(
            r"use the (primary|standby)", progress.read_text() if error == "killed" else error
        )
        site = (
            named[1]
            if named
            else {"failover": "standby", "failback": "primary"}.get(action)
            if not error
            else None
        )
        if action == "rebuild" and not error:
            self.lost = False
        if site:
            self._move(getattr(self, site), planned=action == "failover" and not error)
        if action == "failback" and not error:
            module(self.primary, "apply", manifest=self.drill.manifest)
        return not error

    def _move(self, site: Nodes, planned: bool) -> None:
        if site is self.primary:
            self.lost = False  # From here on, check() holds the step to its word.
        elif site is not self.active and not (planned and self.primary.processes):
            for key in KEYS:
                self.allowed[key] = self.allowed[key] | self.stale[key]
        self.active = site

    def do(self, name: str, *arguments) -> None:
        print(name, *arguments)
        getattr(self, name)(*arguments)
        self.catch_up()
        self.check()

    def wander(self) -> None:
        choose, action = self.random.choice, self.random.choice(("failover", "rebuild", "failback"))
        changes = [
            (name, choose(KEYS)) for name in ("upload", "delete", "undo", "undo", "lock", "rewind")
        ]
        steps = [("step", action)] * 4 + [("step", action, self.random.randint(1, 6))] * 3
        faults = [("outage", False), ("outage", True), ("without_standby", action)]
        self.do(*choose(changes * self.works + steps + faults))

    def finish(self) -> None:
        """From any state, the guide's steps lead home."""
        if not self.primary.processes:
            self.do("outage")
        for action in ("failover", "rebuild", "failback"):
            assert self.step(action), f"{action} has failed"
            self.catch_up()
            self.check()
        for version, key in self.held.items():
            kept = self.primary.get(1, f"/data/{key}", versionId=version)
            assert kept.headers.get("x-amz-object-lock-legal-hold") == "ON"
