# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cause each fault of the table in docs/monitoring.md, and count the messages that the operator gets."""

from __future__ import annotations

import contextlib
import re
import subprocess
import time

import pytest

from tests.support import ROOT
from tests.support.collection.monitor import PUBLIC, Monitor
from tests.support.drives import injected, mounted
from tests.support.endpoint import ACCESS_KEY
from tests.support.load import repeating
from tests.support.nodes import Nodes
from tests.support.s3 import must, receive
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly
GUIDE = (ROOT / "docs/monitoring.md").read_text().partition("| fault | messages |\n|---|---|\n")[2]
TABLE = dict(re.findall(r"\| (.+) \| (.+) \|", GUIDE.partition("\n\n")[0]))
# Longer than an alert for a symptom takes: MinioSlowRequests waits ten minutes.
WATCH = 720


# Each fault yields the words that its messages must have.
def host_off(monitor, _nodes):
    monitor.power_off(1)
    yield ["minio1"]
    monitor.power_on(1)
    assert eventually(lambda: monitor.messages("resolved"), WATCH * monitor.pace)


def two_hosts_off(monitor, nodes):
    monitor.power_off(1, 2)
    yield ["minio1", "minio2"]
    assert monitor.messages("resolved") == []


def crash_loop(_monitor, nodes):
    for _ in range(5):
        nodes.kill(2)
        nodes.start(2)
        time.sleep(15)
    yield ["minio2"]


def drive_lost(_monitor, nodes):
    (empty := nodes.directory / "empty").mkdir()
    with mounted(nodes.drive(2), "--bind", "-r", empty):
        yield [f"{nodes.drive(2)} on minio2"]


def drive_errors(_monitor, nodes):
    must(nodes.put(1, "/probe/bad", b"x"))
    with injected(nodes, 2, "openat:error=EIO", nodes.file(2, "/probe/bad/xl.meta")):
        must(nodes.get(2, "/probe/bad"))
    yield [f"{nodes.drive(2)} on minio2"]


def one_drive_full(_monitor, nodes):
    subprocess.run(["fallocate", "-l", "470M", nodes.drive(3) / ".ballast"], check=True)
    yield [f"{nodes.drive(3)} on minio3"]


def bucket_near_quota(_monitor, nodes):
    bucket = nodes.bucket()
    nodes.mc(1, "quota", "set", f"s3{bucket}", "--size", "1MB")
    must(nodes.put(1, f"{bucket}/key", bytes(900_000)))
    yield [f"{bucket[1:]} of oracle1 uses 90 %"]


def wrong_keys(_monitor, nodes):
    # Neither client exceeds the threshold alone.
    keys = [(ACCESS_KEY, "the-old-secret"), ("deleted-user", "any-secret")]
    with repeating(lambda pair: nodes.request(1, "GET", "/probe/key", keys=pair), keys, 1.1):
        yield ["minio1"]


def slow_uploads_deep_scrub_rolling_restart(_monitor, nodes):
    def upload(node):
        link = nodes.send(node, "PUT", "/probe/slow", None, {}, b"slow", only=1)
        time.sleep(3)
        link.sendall(b"low")
        must(receive(link))

    for node in nodes.all:
        nodes.stop(node)
        nodes.start(node)
        nodes.await_repairs()
    with repeating(upload, [1], 0):
        nodes.heal("/probe", deep=True)
        yield []


@pytest.fixture
def monitor(tmp_path, fault):
    def write(node):
        with contextlib.suppress(OSError):
            nodes.request(node, "PUT", f"/probe/{time.time()}", body=b"x", timeout=5)

    # A restart takes its real time, which must stay below the paced minute of MinioNodeDown.
    pace = 0.5 if re.search("crash|restart", fault) else 0.2
    nodes = Nodes(tmp_path, environment=PUBLIC | {"MINIO_SCANNER_CYCLE": "20s"})
    with contextlib.ExitStack() as stack:
        for node, size in zip(nodes.all, ("1G", "1G", "500M")):
            stack.enter_context(
                mounted(nodes.drive(node), "-t", "tmpfs", f"-osize={size}", "tmpfs")
            )
        with nodes, Monitor(nodes, pace) as started, repeating(write, [3], 3):
            yield started


@pytest.mark.parametrize("fault", TABLE)
def test_fault_sends_the_messages_that_the_guide_lists(monitor, fault):
    expected = sorted(re.findall(r"`(\w+)`", TABLE[fault]))
    with contextlib.contextmanager(globals()[re.sub(r"\W+", "_", fault)])(
        monitor, monitor.nodes
    ) as words:
        time.sleep(WATCH * monitor.pace)
        eventually(lambda: len(monitor.messages()) >= len(expected), WATCH * monitor.pace)
    summaries = str(
        [alert["annotations"]["summary"] for one in monitor.messages() for alert in one["alerts"]]
    )
    sent = [one["groupLabels"]["alertname"] for one in monitor.messages()]
    assert (
        sorted(name.replace("BalancerNotServing", "WriteQuorumLost") for name in sent) == expected
    ), summaries
    assert all(word in summaries for word in words), summaries
    beats = [one["groupLabels"]["alertname"] for one in monitor.heartbeat.events]
    assert set(beats) == {"MinioHeartbeat"} and len(beats) > 10
