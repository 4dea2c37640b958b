# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The text and colour of each tile, from real query results and Grafana's library @grafana/data."""

from __future__ import annotations

import json
import os
import re
import subprocess
import time
from pathlib import Path

from tests.alerts.cluster_faults import one_drive_full
from tests.clients.test_clients import installed
from tests.modules.test_healer import Healers
from tests.support.collection.monitor import monitored
from tests.support.collection.nginx import nginx
from tests.support.load import repeating
from tests.support.network import free_port
from tests.unit.prometheus.test_tiles import TILES

NPM = ("@grafana/data@13.2.3", "jsdom@26", "react@19", "react-dom@19")
GREY, AGE = "#6e6e6e no data", r"green [\d.]+ (m?s|mins?)"
HEALTHY = {
    "Cluster": "green serving",
    "Drive failures tolerated": "green 1",
    **dict.fromkeys(
        (
            "Nodes offline",
            "Drives offline",
            "Drives healing",
            "Alerts",
            "Targets down",
            "Buckets without metrics",
        ),
        "green 0",
    ),
    "Redundancy reduced for": "green 0 s",
    "Capacity used": r"green \d(\.\d+)?%",
    "Days until full": "green too early",
    "Versions": "green 1",
    "5xx responses": "green 0%",
    "Time to first byte, p99": r"green [\d.]+ ms",
    "Time since last deep scrub": AGE.replace("green", "blue"),
    "Refused connections": "blue 0",
    "Age of usage data": AGE,
    # Twice the smallest drive.
    "Usable capacity": "blue 1000 MiB",
    "Usable free space": r"blue 9\d\d MiB",
    "Objects": r"blue [1-9]\d*",
    "nginx": "green serving",
    "Open connections": r"blue \d",
    "Request rate": r"blue 0\.\d+ req/s",
}
FULL = HEALTHY | {
    "Capacity used": r"red 9\d(\.\d+)?%",
    "Usable free space": r"blue \d\d(\.\d+)? MiB",
    "Alerts": r"red \d+",
}
HOST_OFF = FULL | {
    "Drive failures tolerated": "orange 0",
    **dict.fromkeys(("Nodes offline", "Drives offline"), "red 1"),
    "Targets down": "red 2",
    "Redundancy reduced for": "orange .*",
    "nginx": "red DOWN",
    **dict.fromkeys(("Time since last deep scrub", "Open connections", "Request rate"), GREY),
}
OUTAGE = dict.fromkeys(HEALTHY, "(?!green).*") | {"Cluster": "red .*"}


def test_tiles_show_a_healthy_cluster_a_full_drive_a_dead_host_and_an_outage(tmp_path):
    def shown() -> dict[str, str]:
        tiles = {}
        for name, panel in TILES.items():
            (query,) = (
                target["expr"].replace("$__rate_interval", "1m") for target in panel["targets"]
            )
            found = monitor.prometheus.query(re.sub(r"\$(cluster|node|bucket)", ".*", query))
            tiles[name] = {"panel": panel, "values": [series["value"][1] for series in found]}
        command, modules = (
            ["node", Path(__file__).with_name("tiles.cjs")],
            {"NODE_PATH": f"{tmp_path}/node_modules"},
        )
        return json.loads(
            subprocess.check_output(
                command, input=json.dumps(tiles).encode(), env=os.environ | modules
            )
        )

    def expect(patterns: dict[str, str]) -> None:
        for _attempt in range(6):
            time.sleep(30)
            wrong = {
                name: text
                for name, text in shown().items()
                if not re.fullmatch(patterns[TILES[name]["title"]], text)
            }
            if not wrong:
                break
        assert wrong == {}

    subprocess.run(
        [
            installed("npm", "npm"),
            "install",
            "--prefix=.",
            "--prefer-offline",
            "--no-audit",
            "--ignore-scripts",
            *NPM,
        ],
        cwd=tmp_path,
        check=True,
    )
    port = free_port()
    status = (
        f"events {{}} http {{ access_log off; server {{ listen 127.0.0.1:{port}; stub_status; }} }}"
    )
    with monitored(tmp_path) as monitor, nginx(tmp_path, status, port) as balancer:
        nodes, healers = monitor.nodes, Healers(monitor.nodes)
        healers.start(1, scrub_days=0.0002)
        monitor.callback(healers.kill, 1)
        monitor.collectors[1] |= {
            "nginx": balancer.url,
            "healer": healers.directory(1) / "status.json",
        }
        with repeating(lambda node: nodes.get(node, "/probe/none"), [3], 1):
            expect(HEALTHY)
            next(one_drive_full(monitor, nodes))
            expect(FULL)
            monitor.power_off(1)
            expect(HOST_OFF)
            monitor.power_off(2)
            expect(OUTAGE)
