# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts that are slow, not dead, and work that only looks like it. The second node is the ill one."""

from __future__ import annotations

import os
import subprocess
import time

from tests.support.load import repeating
from tests.support.s3 import must, receive
from tests.support.slowness import lossy, short_of_cpu, throttled
from tests.support.waiting import until


def _pids(nodes):
    return [os.getpid(), *(process.pid for process in nodes.processes.values())]


def one_slow_drive(_monitor, nodes):
    with throttled([nodes.drive(2)], 20, *_pids(nodes)):
        yield [f"Drive {nodes.drive(2)} on minio2"]


def lossy_link(_monitor, _nodes):
    with lossy("127.0.0.2"):
        yield ["Host minio2"]


def host_short_of_CPU(_monitor, nodes):  # noqa: N802 named after its row
    with short_of_cpu(nodes.processes[2].pid):
        yield ["Host minio2"]


def busy_pools_of_different_hardware(monitor, nodes):
    """The second pool is slow throughout, under equal load, with slow clients, a scrub and a healing drive."""

    def upload_slowly(node):
        link = nodes.send(node, "PUT", f"/probe/slow-{node}", body=bytes(900_000), only=450_000)
        time.sleep(3)
        link.sendall(bytes(450_000))
        must(receive(link))

    def is_healing():
        return monitor.prometheus.query("minio_system_drive_health == 2")

    bucket = nodes.bucket()
    for number in range(1200):
        must(nodes.put(1, f"{bucket}/{number}", b"x"))
    # MinIO throttles the healing only while the node has `max_io` requests.
    nodes.mc(1, *"admin config set s3 heal drive_workers=1 max_io=1 max_sleep=1s".split())
    with (
        throttled([nodes.drive(node, pool=2) for node in nodes.all], 30, *_pids(nodes)),
        repeating(upload_slowly, nodes.all),
        repeating(lambda _: nodes.heal("/probe", deep=True), pause=5),
    ):
        subprocess.run(["find", nodes.drive(2), "-mindepth", "1", "-delete"], check=False)
        until("the healing", is_healing, 120)
        yield []
        pools = "min by (pool_index) (minio:drive:commit_seconds)"
        assert monitor.prometheus.query(f"max({pools}) > 0.02 and max({pools}) > 5 * min({pools})")
