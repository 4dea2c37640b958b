# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of minio-healer, the service that repairs missed writes on MinIO builds that cannot do so themselves. Each of three nodes runs one."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.heals import Heal
from ansible_collections.oracle1.minio.plugins.module_utils._node import (
    bucket_settings,
    healer,
    redundancy,
)
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node
from ansible_collections.oracle1.minio.plugins.plugin_utils._model.healer import SOURCES
from tests.support import ROOT
from tests.support.builds import unpatched
from tests.support.collection.modules import execute
from tests.support.endpoint import ROOT_USER
from tests.support.nodes import Nodes
from tests.support.s3 import VERSIONING, must
from tests.support.server import running
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly

TAGS = b"<Tagging><TagSet><Tag><Key>team</Key><Value>ocr</Value></Tag></TagSet></Tagging>"


class Healers:
    """Runs minio-healer for each node, from the files that the role installs."""

    def __init__(self, nodes: Nodes) -> None:
        self.nodes, self.processes = nodes, {}
        for name in SOURCES:
            copy = nodes.directory / "module_utils" / name
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / "plugins/module_utils" / name, copy)

    def directory(self, node: int) -> Path:
        return self.nodes.directory / f"healer{node}"

    def settings(self, node: int, **more) -> dict:
        self.directory(node).mkdir(exist_ok=True)
        return {
            "endpoint": url(self.nodes, node),
            "peers": [url(self.nodes, other) for other in self.nodes.all if other != node],
            "accounts": [["not-created-yet", "its-secret"], ROOT_USER],
            "directory": str(self.directory(node)),
            **more,
        }

    def start(self, *nodes: int, **more) -> None:
        for node in nodes:
            path = self.directory(node) / "settings.json"
            settings = self.settings(node, **more)
            path.write_text(json.dumps(settings))
            self.processes[node] = subprocess.Popen(
                [sys.executable, "-m", "module_utils._node.healer", path],
                cwd=self.nodes.directory,
                env={},
            )

    def kill(self, *nodes: int) -> None:
        for node in nodes:
            self.processes[node].kill()
            self.processes.pop(node).wait()

    def backlog(self, node: int) -> redundancy.Backlog:
        return redundancy.of_healer(str(self.directory(node)))

    def idle(self) -> bool:
        found = [self.backlog(node) for node in self.processes]
        return all(item.source == "healer" and not item.pending for item in found)


def url(nodes: Nodes, node: int) -> str:
    return f"http://{nodes.address(node)}"


@pytest.fixture(scope="module")
def nodes(tmp_path_factory) -> Iterator[Nodes]:
    executable = unpatched()
    with Nodes(tmp_path_factory.mktemp("healer"), executable=executable) as started:
        yield started


@pytest.fixture
def healers(nodes) -> Iterator[Healers]:
    made = Healers(nodes)
    yield made
    made.kill(*made.processes)
    for node in nodes.all:
        shutil.rmtree(made.directory(node), ignore_errors=True)
    nodes.start(*(set(nodes.all) - set(nodes.processes)))


def test_writes_that_a_node_missed_are_healed_even_if_the_healing_services_were_killed(
    nodes, healers
):
    bucket, versioned = nodes.bucket(), nodes.bucket()
    for number in range(200):
        must(nodes.put(1, f"{bucket}/deep/{number}", b"old"))
    started = int(time.time())
    healers.start(*nodes.all)
    until("the first heal", healers.idle)
    nodes.kill(3)
    for number in range(100):
        must(nodes.put(1, f"{bucket}/deep/{number}", b"overwritten"))
        must(nodes.delete(1, f"{bucket}/deep/{100 + number}"))
        must(nodes.put(1, f"{bucket}/deep/{200 + number}", b"new"))
    must(nodes.set(1, versioned, "versioning", VERSIONING % b"Enabled"))
    must(nodes.set(1, versioned, "tagging", TAGS))
    assert eventually(lambda: all(healers.backlog(node).pending for node in nodes.all))
    assert started <= healers.backlog(3).since <= time.time()

    healers.kill(*nodes.all)
    nodes.start(3, wait=False)
    returned = time.monotonic()
    healers.start(*nodes.all)
    assert eventually(healers.idle, 120)
    print(f"300 missed changes were repaired {time.monotonic() - returned:.0f} s after the return")

    healers.kill(1)
    nodes.kill(1)
    found = [nodes.get(3, f"{bucket}/deep/{number}") for number in range(300)]
    assert [answer.body if answer.status == 200 else answer.status for answer in found] == (
        [b"overwritten"] * 100 + [404] * 100 + [b"new"] * 100
    )
    # Restart node 2 to clear its cache, so that it must read the bucket settings from the drives.
    nodes.kill(2)
    nodes.start(2)
    for node in (2, 3):
        assert nodes.get(node, versioned, versioning="").one("Status") == "Enabled"
        assert nodes.get(node, versioned, tagging="").one("Value") == "ocr"


@pytest.mark.parametrize("restarted", [(3,), (1, 2)])
def test_nodes_that_started_with_default_bucket_settings_load_the_real_ones(nodes, restarted):
    bucket = nodes.bucket(versioned=True)
    must(nodes.set(1, bucket, "tagging", TAGS))
    peers = [Node(url(nodes, node)) for node in nodes.all]
    # The setup can leave the bucket "probe" incomplete.
    bucket_settings.repair(peers, ROOT_USER)
    copies = [nodes.file(node, f"/.minio.sys/buckets{bucket}/.metadata.bin") for node in nodes.all]
    for copy in copies:
        copy.rename(copy.with_name("hidden"))
    for node in restarted:
        nodes.kill(node)
        nodes.start(node)
        # A node takes writes while it still loads the settings of its buckets.
        until("loaded settings", lambda: all(peer.cluster().status == 200 for peer in peers), 60)
        assert nodes.get(node, bucket, versioning="").one("Status") == ""
    for copy in copies:
        copy.with_name("hidden").rename(copy)

    assert bucket_settings.repair(peers, ROOT_USER) == ([bucket[1:]], [])
    for node in nodes.all:
        assert nodes.get(node, bucket, versioning="").one("Status") == "Enabled"
        assert nodes.get(node, bucket, tagging="").one("Value") == "ocr"
    assert bucket_settings.repair(peers, ROOT_USER) == ([], [])


def test_node_that_still_loads_its_bucket_settings_is_reported(tmp_path):
    with Nodes(tmp_path, executable=unpatched()) as nodes:
        peers = [Node(url(nodes, node)) for node in nodes.all]
        for _attempt in range(10):
            # Each bucket makes the start longer.
            for _number in range(100):
                nodes.bucket()
            nodes.kill(3)
            nodes.start(3)
            problems = bucket_settings.repair(peers, ROOT_USER)[1]
            if peers[2].cluster().status == 503:
                break
        assert f"{peers[2].netloc} is not ready" in "".join(problems)
        until("a comparison", lambda: not bucket_settings.repair(peers, ROOT_USER)[1], 60)


def test_bucket_settings_are_repaired_while_an_updated_node_waits_for_its_peers(tmp_path):
    with Nodes(tmp_path) as nodes:
        peers, bucket = [Node(url(nodes, node)) for node in nodes.all], nodes.bucket()
        nodes.stop(3)
        nodes.executable = unpatched()
        nodes.start(3, wait=False)
        until("the node to respond", lambda: peers[2].live().status == 200)
        until("a comparison", lambda: bucket_settings.repair(peers, ROOT_USER) == ([], []), 60)
        (nodes.file(3, f"/.minio.sys/buckets{bucket}/.metadata.bin") / "xl.meta").unlink()
        assert bucket_settings.repair(peers, ROOT_USER) == ([bucket[1:]], [])
        assert bucket_settings.repair(peers, ROOT_USER) == ([], [])
        assert peers[2].cluster().text == "HTTP 503 (offline)"


def test_healing_rewrites_bucket_settings_only_if_a_drive_has_an_outdated_copy(nodes):
    changed, untouched = nodes.bucket(), nodes.bucket()
    old, other = (
        nodes.file(3, f"/.minio.sys/buckets{bucket}/.metadata.bin")
        for bucket in (changed, untouched)
    )
    shutil.copytree(old, nodes.directory / "old")
    must(nodes.set(1, changed, "tagging", TAGS))
    shutil.rmtree(old)
    shutil.move(nodes.directory / "old", old)
    before = (other / "xl.meta").read_bytes()
    params = {
        "endpoints": [url(nodes, node) for node in nodes.all],
        **dict(zip(("access_key", "secret_key"), ROOT_USER)),
    }
    results = [execute("heal_bucket_settings", params, check) for check in (True, False, False)]
    # Ignore repairs of the bucket "probe". The test setup creates it while the nodes are still connecting, so it may be
    # incomplete.
    repaired = [[name for name in result["repaired"] if name != "probe"] for result in results]
    assert repaired == [[changed[1:]], [changed[1:]], []] and not results[-1]["repaired"]
    assert [result["problems"] for result in results] == [[]] * 3
    assert nodes.get(3, changed, tagging="").one("Value") == "ocr"
    assert (other / "xl.meta").read_bytes() == before


def test_check_for_outdated_bucket_settings_finds_nothing_on_a_cluster_without_buckets(tmp_path):
    with running(tmp_path, executable=unpatched()) as server:
        assert bucket_settings.repair([Node(server.url)], ROOT_USER) == ([], [])


@pytest.fixture
def scrubber(healers, monkeypatch) -> healer.Healer:
    """Return a minio-healer that runs in the test process, and whose periodic bitrot scan is due."""
    monkeypatch.setattr(healer, "INTERVAL", 0.2)
    monkeypatch.setattr(healer, "SOON", 0.0)
    made = healer.Healer(healer.Settings(**healers.settings(1, repair=False, scrub_days=30)))
    made.state.scrub_began -= 31 * healer.DAY
    return made


def work(service: healer.Healer, done, seconds: float = 90) -> bool:
    return eventually(lambda: service.step() or done(), seconds)


def test_rate_limited_bit_rot_scan_resumes_after_a_restart(nodes, scrubber):
    first, last = nodes.bucket(), nodes.bucket()
    parts = []
    for bucket in (first, last):
        must(nodes.put(1, f"{bucket}/a/b c", os.urandom(8 * 2**20)))
        parts.append(next(nodes.file(2, f"{bucket}/a/b c").rglob("part.1")))
    good = [part.read_bytes() for part in parts]
    for part, content in zip(parts, good):
        part.write_bytes(content[:100] + bytes([content[100] ^ 1]) + content[101:])
    scrubber.state.unscrubbed = [first[1:], "deleted-meanwhile", last[1:]]
    scrubber.state.scrub_began = time.time()
    scrubber.settings.scrub_mib_per_second = 1
    began = time.time()
    assert work(scrubber, lambda: first[1:] not in scrubber.state.unscrubbed)
    assert scrubber.job.resumes - began >= 8 and parts[1].read_bytes() != good[1]
    restarted = healer.Healer(scrubber.settings)
    assert work(restarted, lambda: restarted.status()["scrubbed"])
    assert [part.read_bytes() for part in parts] == good


def test_bucket_whose_scrub_must_start_over_does_not_hold_up_the_others(nodes, scrubber):
    large, small = nodes.bucket()[1:], nodes.bucket()[1:]
    for number in range(1010):
        must(nodes.put(1, f"/{large}/{number}", b""))
    scrubber.state.unscrubbed, scrubber.state.scrub_began = [large, small], time.time()
    scrubber.settings.scrub_mib_per_second = 0.1
    assert work(scrubber, lambda: scrubber.state.healing)
    restarted = healer.Healer(scrubber.settings)
    assert work(restarted, lambda: restarted.state.unscrubbed == [large])
    assert restarted.status()["scrub_deadline"] == int(scrubber.state.scrub_began + 60 * healer.DAY)


def test_object_that_cannot_be_healed_is_reported_until_healing_succeeds(nodes, healers, scrubber):
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/blocked", b"content"))
    copy = nodes.file(2, f"{bucket}/blocked")
    shutil.rmtree(copy)
    copy.write_text("a file where the directory belongs")
    scrubber.state.unscrubbed, scrubber.state.scrub_began = [bucket[1:]], time.time()
    assert work(scrubber, lambda: healers.backlog(1).failed)
    assert healers.backlog(1).problems[0].startswith(f"{bucket[1:]}/blocked: ")
    copy.unlink()
    assert work(scrubber, lambda: not healers.backlog(1).failed)
    assert (copy / "xl.meta").exists() and not healers.backlog(1).pending


def test_healing_service_does_not_abort_a_heal_that_an_operator_started(nodes, scrubber):
    bucket = nodes.bucket()
    # Create over 1000 objects. A heal then stalls until a client reads its results, so the simulated operator's heal stays
    # active.
    for number in range(1010):
        must(nodes.put(1, f"{bucket}/{number}", b""))
    node = Node(url(nodes, 1))
    theirs = Heal(lambda *request: node.heal(*ROOT_USER, *request).json(), "", {"recursive": True})
    scrubber.settings.repair = True
    assert work(scrubber, lambda: scrubber.job and scrubber.job.resumes)
    assert scrubber.job.kind == healer.REPAIR and not scrubber.state.healing
    assert eventually(lambda: theirs.read()[1]["Summary"] == "finished", 60)
    assert work(scrubber, lambda: scrubber.state.unscrubbed)
    assert not scrubber.status()["since"]
    assert set(scrubber.state.unscrubbed) >= {bucket[1:], "probe"}


def test_throttled_bit_rot_scan_fetches_its_results_before_they_expire(nodes, scrubber):
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/object", b"content"))
    scrubber.settings.scrub_mib_per_second = 0.001
    job = healer.Job(healer.RECHECK, [bucket[1:], "probe"])
    assert eventually(lambda: scrubber._advance(job) or job.resumes > time.time() + 1)
    assert job.resumes < time.time() + 600 < job.paced_until
