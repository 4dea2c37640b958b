# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Seeded stories of a restore with the real playbooks: an attacker, and an operator who does as they say.

When the operator is done, the cluster serves what the model has. A red run is no fault, but its advice must lead there.
"""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import random
import re
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta, timezone
from pathlib import Path

from tests.modules.backup_bystanders import Link
from tests.modules.backup_sites import NAME, Backup
from tests.support.collection.modules import account, module
from tests.support.collection.playbooks import MASTER
from tests.support.replicas import version_ids
from tests.support.s3 import must
from tests.support.waiting import eventually, until

BUCKET, ATTACKER = f"/{NAME}", ("attacker", "the-attackers-secret")
KEYS = [f"docs/{number:02}" for number in range(12)]
MOVES = ("overwrite", "purge", "replace", "postdate", "delete", "erase", "note")


class Attacker:
    """Has MinIO's policy readwrite, which is s3:*."""

    def __init__(self, backup: Backup) -> None:
        self._cluster = backup.cluster
        user = {"name": ATTACKER[0], "secret_key": ATTACKER[1], "policies": ["readwrite"]}
        module(self._cluster, "apply", manifest={"users": [user]})

    def _send(self, method: str, key: str, version: str = "", **headers: str) -> None:
        query, body = {"versionId": version} if version else None, b"evil" * (method == "PUT")
        must(
            self._cluster.request(1, method, f"{BUCKET}/{key}", query, headers, body, keys=ATTACKER)
        )

    def _versions(self, key: str) -> list[str]:
        return self._cluster.get(1, BUCKET, versions="", prefix=key).all("VersionId")

    def overwrite(self, key: str) -> None:
        self._send("PUT", key)

    def purge(self, key: str) -> None:
        older = self._versions(key)
        self.overwrite(key)
        for version in older:
            self._send("DELETE", key, version)

    def replace(self, key: str) -> None:
        self._send("PUT", key, self._cluster.request(1, "HEAD", f"{BUCKET}/{key}").version)

    def postdate(self, key: str) -> None:
        when = datetime.now(timezone.utc) + timedelta(365)
        self._send("PUT", key, **{"x-minio-source-mtime": when.strftime("%Y-%m-%dT%H:%M:%SZ")})

    def delete(self, key: str) -> None:
        self._send("DELETE", key)

    def erase(self, key: str) -> None:
        for version in self._versions(key):
            self._send("DELETE", key, version)

    def note(self, key: str) -> None:
        self._send("PUT", key.replace("docs/", "docs/note-"))


class Operator:
    """Runs the playbooks of the collection in `root`."""

    def __init__(self, backup: Backup, root: Path) -> None:
        self._backup, self._root, self.said = backup, root, ""
        self.stop_clients: Callable[[], None] = lambda: None

    def start(self, playbook: str, variables: dict) -> subprocess.Popen:
        cluster = self._backup.cluster
        known = {f"minio_api_{name}": value for name, value in account(cluster).items()}
        known |= {"minio_master_secret": MASTER, "minio_tls_source": "none"}
        known |= {
            "minio_cluster_name": "oracle1",
            "minio_configure_manifest": self._backup.manifest,
        }
        hosts = {"minio1": {"ansible_connection": "local"}}
        (inventory := cluster.directory / "hosts.json").write_text(
            json.dumps({"minio_server": {"hosts": hosts, "vars": known}})
        )
        program = Path(sys.executable).with_name("ansible-playbook")
        # A test in the background ignores SIGINT, and its children would, too.
        return subprocess.Popen(
            ["env", "--default-signal=INT", program, f"playbooks/{playbook}.yml"]
            + ["-i", inventory, "-e", json.dumps(variables)],
            cwd=self._root,
            env={**os.environ, "HOME": str(cluster.directory)},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )

    def run(self, playbook: str, variables: dict) -> bool:
        with self.start(playbook, variables) as process:
            self.said = " ".join(process.communicate(timeout=300)[0].split())
        return not process.returncode

    def follow(self, variables: dict) -> bool:
        """Run retrieve.yml, and what it advises. Return whether the last run has passed."""
        for _round in range(4):
            passed = self.run("retrieve", variables)
            if "rewind.yml hides" in self.said:
                time = variables["minio_retrieve_time"]
                return self.run("rewind", {"minio_rewind_bucket": NAME, "minio_rewind_time": time})
            advised = dict(re.findall(r"[Aa]dd -e (minio_\w+)=(true|restore)\b", self.said))
            if "stop those clients" in self.said:
                self.stop_clients()
            if passed and advised.keys() <= variables.keys():
                return True
            variables = variables | advised
        return False


def family(pid: int) -> list[int]:
    children = (path.read_text() for path in Path(f"/proc/{pid}/task").glob("*/children"))
    return [pid, *(one for child in " ".join(children).split() for one in family(int(child)))]


class Story:
    """Each public method is one, and returns the faults. `truth` is what the cluster is to serve."""

    def __init__(self, backup: Backup, link: Link, root: Path, seed: int) -> None:
        self.backup, self.link, self.random = backup, link, random.Random(seed)
        backup.configure()
        self.attacker, self.operator = Attacker(backup), Operator(backup, root)
        for key in self.random.sample(KEYS, 4):
            backup.put(key, b"older")
        self.truth = {key: self.random.randbytes(self.random.choice((4, 900))) for key in KEYS}
        for key, body in self.truth.items():
            backup.put(key, body)
        time.sleep(0.01)
        good = datetime.now(timezone.utc).isoformat()
        self.asked = {"minio_retrieve_path": NAME, "minio_retrieve_time": good}
        time.sleep(0.01)

    def attack(self, moves: tuple[str, ...] = MOVES) -> list[str]:
        for number, key in enumerate(self.random.sample(KEYS, len(KEYS))):
            getattr(self.attacker, moves[number % len(moves)])(key)
        self._arrive()
        return self._verdict(self.operator.follow(self.asked))

    def bad_client(self) -> list[str]:
        """The operator interrupts the restore, and repeats it while the client still writes."""
        for key in KEYS:
            self.attacker.purge(key)
        self._arrive()
        with self._halfway(self.asked) as process:
            os.killpg(process.pid, signal.SIGINT)
            process.wait(30)
            time.sleep(1)
            before = self._served()
        faults = ["the job goes on after Ctrl-C"] * eventually(lambda: self._served() != before, 3)
        turn = threading.Lock()

        def write(*_download: str) -> None:
            with turn:
                for key in KEYS[:6]:
                    self.attacker.overwrite(key)

        for key in KEYS:
            self.attacker.purge(key)
        usual, self.link.delay = self.link.delay, write
        self.operator.stop_clients = lambda: setattr(self.link, "delay", usual)
        return faults + self._verdict(self.operator.follow(self.asked))

    def dead_controller(self) -> list[str]:
        """The operator empties the half-filled bucket, and starts again from another machine."""
        self._lose_cluster()
        with self._halfway(asked := {"minio_retrieve_path": NAME}) as process:
            for pid in family(process.pid):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
            time.sleep(1)
        for key in KEYS:
            self.attacker.erase(key)
        return self._verdict(self.operator.follow(asked))

    def erasure(self) -> list[str]:
        """Keys are erased, and later the cluster is lost. In the end, it was an attack."""
        whole = dict(self.truth)
        for key in self.random.sample(KEYS, 5):
            self.attacker.erase(key)
            del self.truth[key]
        self._lose_cluster()
        asked = {"minio_retrieve_path": "/", "minio_retrieve_history": True}
        if faults := self._verdict(self.operator.follow(asked)):
            return faults
        advice = re.search(
            r"retrieve.yml -e minio_retrieve_path=(\S+) for 5 keys", self.operator.said
        )
        self.truth = whole
        return self._verdict(
            bool(advice) and self.operator.follow({"minio_retrieve_path": advice[1]})
        )

    @contextlib.contextmanager
    def _halfway(self, variables: dict) -> Iterator[subprocess.Popen]:
        """The first keys are back, and the link holds up the others."""
        freed, usual, downloads = threading.Event(), self.link.delay, itertools.count()
        self.link.delay = lambda *_download: next(downloads) < 4 or freed.wait(120)
        with self.operator.start("retrieve", variables) as process:
            try:
                until(
                    "the first keys",
                    lambda: len(self._served().items() & self.truth.items()) == 4,
                    120,
                )
                yield process
            finally:
                self.link.delay = usual
                freed.set()
                process.kill()

    def _lose_cluster(self) -> None:
        self.backup.lose_cluster()
        self.backup.configure()
        self.attacker = Attacker(self.backup)

    def _arrive(self) -> None:
        ours = set(version_ids(self.backup.cluster, BUCKET))
        until("the copies", lambda: ours <= set(version_ids(self.backup.site, BUCKET)))

    def _served(self, site: str = "cluster") -> dict[str, bytes]:
        nodes = getattr(self.backup, site)
        return {
            key: nodes.get(1, f"{BUCKET}/{key}").body for key in nodes.list(1, BUCKET).all("Key")
        }

    def _verdict(self, passed: bool) -> list[str]:
        if not passed:
            return [f"the advice leads to no green run: {self.operator.said[-900:]}"]
        served = self._served()
        faults = [
            f"green, but {key} is "
            + ("missing" if key not in served else "wrong" if key in self.truth else "served")
            for key in sorted({key for key, _body in served.items() ^ self.truth.items()})
        ]
        if not faults and not eventually(lambda: self._served("site") == self.truth, 30):
            return ["the backup site serves something else than the cluster"]
        return faults
