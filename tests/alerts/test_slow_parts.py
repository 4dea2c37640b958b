# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The alert, verify and benchmark name the same slow part, and no healthy one.

Run this on an idle machine: overload slows the healthy peers, too, and hides the fault.
"""

from __future__ import annotations

import contextlib
import itertools
import os
import re
import subprocess
import time

import pytest

from tests.alerts import TABLE, slow_faults
from tests.support.collection.modules import account, execute, module
from tests.support.collection.monitor import PUBLIC, Monitor, fetch_programs
from tests.support.drives import mounted
from tests.support.load import repeating
from tests.support.nodes import Nodes
from tests.support.packages import program
from tests.support.slowness import own_network
from tests.support.waiting import eventually

ALERT = "MinioSlowerThanPeers"
PACE = 0.3
# Ten minutes. One of them is MinIO's cache of the drives' latency, which no pace shortens.
DEADLINE = 540 * PACE + 60


@contextlib.contextmanager
def busy_cluster(folder, pools=1):
    """Run three nodes on XFS in a network of their own, with a monitor, and a client for each node."""
    fetch_programs()
    mkfs, body, numbers = program("xfsprogs", "mkfs.xfs"), os.urandom(300_000), itertools.count()

    def upload(node):
        nodes.put(node, f"/probe/{node}/{next(numbers) % 50}", body)

    with contextlib.ExitStack() as stack:
        stack.enter_context(own_network())
        nodes = Nodes(folder, pools=pools, environment=PUBLIC, own_addresses=True)
        stack.enter_context(mounted(images := folder / "images", "-t", "tmpfs", "tmpfs"))
        for node, pool in itertools.product(nodes.all, range(1, pools + 1)):
            image = images / f"{node}-{pool}"
            subprocess.run([mkfs, "-q", "-d", f"file,name={image},size=2g"], check=True)
            stack.enter_context(mounted(nodes.drive(node, pool=pool), "-o", "loop", image))
        with nodes, Monitor(nodes, PACE) as monitor, repeating(upload, nodes.all, 0.5):
            yield monitor


def probes(nodes):
    urls = {f"127.0.0.{node}": nodes.url(node) for node in nodes.all}
    return {
        own: execute("endpoint_info", {"url": url, "timed": {"own": own, "urls": urls}}, False)
        for own, url in urls.items()
    }


def speed_check(nodes):
    seen = probes(nodes)
    expected = {"nodes": list(seen), "drives": 3, "write_quorum": 2, "release": "any"}
    checks = execute("verify", {**account(nodes), **expected, "probes": seen}, False)["checks"]
    return next(check for check in checks if check["name"] == "speed")


def benchmark(nodes):
    drives = {
        f"127.0.0.{node}": execute("drive_speed", {"paths": [str(nodes.drive(node))]}, False)[
            "drives"
        ]
        for node in nodes.all
    }
    given = {"drives": drives, "probes": probes(nodes), "usable": 2 / 3, "confirmed": True}
    return "\n".join(module(nodes, "benchmark", **given)["benchmark"]["table"])


def named(text):
    """Return the slow parts of a text, in the words of the alert."""
    parts = re.findall(r"WARNING: (.+?) is slow", text)
    return [part[0].upper() + part[1:].replace("127.0.0.", "minio") for part in parts]


def alerts(monitor):
    return [alert for message in monitor.messages() for alert in message["alerts"]]


@pytest.mark.parametrize("fault", ["one_slow_drive", "lossy_link", "host_short_of_CPU"])
def test_slow_part_is_named_within_ten_minutes(tmp_path, fault):
    with busy_cluster(tmp_path) as monitor:
        nodes, cause = monitor.nodes, contextlib.contextmanager(getattr(slow_faults, fault))
        assert named(speed_check(nodes)["detail"]) == []
        with cause(monitor, nodes) as parts:
            began = time.monotonic()
            assert eventually(monitor.messages, DEADLINE)
            print(f"message after {time.monotonic() - began:.0f} s")
            print(check := speed_check(nodes))
            assert check["ok"] and named(check["detail"]) == parts
            sent = alerts(monitor)
            print([alert["annotations"] for alert in sent])
            assert [alert["labels"]["alertname"] for alert in sent] == TABLE[fault][0]
            assert sent[0]["annotations"]["summary"].startswith(parts[0])
            # The check by which stop.yml decides whether the node may go.
            assert nodes.get(2, "/minio/health/cluster", maintenance="true").status == 200
            print(table := benchmark(nodes))
            assert named(table) == parts


def test_busy_pools_of_different_hardware_name_nothing(tmp_path):
    cause = contextlib.contextmanager(slow_faults.busy_pools_of_different_hardware)
    with busy_cluster(tmp_path, pools=2) as monitor, cause(monitor, monitor.nodes):
        time.sleep(DEADLINE)
        print(check := speed_check(monitor.nodes))
        assert "compared 3 hosts" in check["detail"] and ALERT not in monitor.fired()
