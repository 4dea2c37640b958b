# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus, Alertmanager, node_exporter and the collector, with the role's configuration, watching nodes on loopback."""

from __future__ import annotations

import contextlib
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._node import response_times, vrrp
from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import prometheus
from docs import dashboards
from roles.minio_prometheus.files import collect
from tests.support.drives import mounted
from tests.support.load import repeating
from tests.support.network import free_port
from tests.support.nodes import Nodes, takes_writes
from tests.support.packages import program
from tests.support.waiting import until
from tests.support.webhook import Receiver
from tests.unit.prometheus import rendered

PUBLIC = {"MINIO_PROMETHEUS_AUTH_TYPE": "public"}
# The role installs these files beside the collector.
sys.modules.update(response_times=response_times, vrrp=vrrp)


def fetch_programs() -> None:
    """Download the monitor's programs now, for a test that then leaves the network."""
    for name in ("prometheus", "prometheus-alertmanager", "prometheus-node-exporter"):
        program(name, name)


class Monitor(contextlib.ExitStack):
    """It belongs to the third host. Nodes answer in place of the load balancers."""

    def __init__(self, nodes: Nodes, pace: float, **limits: float) -> None:
        super().__init__()
        self.pace, self._limits = pace, limits
        # Further settings of each node's collector. A node without an entry runs none.
        self.collectors: dict[int, dict[str, Any]] = {node: {} for node in nodes.all}
        self.nodes, self.operators, self.heartbeat = nodes, Receiver(), Receiver()
        self.folder = nodes.directory / "monitor"
        self._addresses = {f"minio{n}:minio": nodes.address(n) for n in nodes.all} | {
            name: f"127.0.0.1:{free_port()}"
            for name in (
                *(f"minio{n}:node" for n in nodes.all),
                "minio3:prometheus",
                "minio3:alertmanager",
            )
        }
        self.prometheus = dashboards.Prometheus(f"http://{self._addresses['minio3:prometheus']}")
        self.processes: dict[str, subprocess.Popen[bytes]] = {}

    def __enter__(self) -> Monitor:
        with contextlib.ExitStack() as on_error:
            on_error.callback(self.close)
            self.folder.mkdir()
            self._configure()
            for node in self.nodes.all:
                self.start_exporter(node)
            self.enter_context(repeating(self._collect, self.nodes.all, 5))
            self._start(
                "minio3:prometheus",
                program("prometheus", "prometheus"),
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
            )
            # Debian's build reads its templates from /usr/share. The namespace keeps all mounts busy, so run no test of power losses beside this.
            share = 'mount --bind "${0%/bin/*}/share" /usr/share && exec "$0" "$@"'
            binary = program("prometheus-alertmanager", "prometheus-alertmanager")
            self._start(
                "minio3:alertmanager",
                "unshare",
                "-m",
                "sh",
                "-c",
                share,
                binary,
                "--config.file=alertmanager.yml",
                "--storage.path=alerts",
                "--cluster.listen-address=",
            )
            until("the heartbeat", lambda: self.heartbeat.events, 120)
            until("all targets", lambda: self.prometheus.query("sum(up) == 15"), 120)
            on_error.pop_all()
        return self

    def _configure(self) -> None:
        names = [f"minio{n}" for n in self.nodes.all]
        defaults = yaml.safe_load((rendered.ROLE / "defaults/main.yml").read_text())
        inputs = {
            name.removeprefix("minio_prometheus_"): value for name, value in defaults.items()
        } | {
            "cluster": "oracle1",
            "pace": self.pace,
            "servers": names,
            "monitors": ["minio3"],
            "cluster_hosts": ["minio3"],
            "addresses": dict(zip(names, names)),
            "ports": {name: name for name in ("minio", "node", "prometheus", "alertmanager")}
            | {"cluster": "minio"},
            **dict.fromkeys(("tls", "web_tls"), False),
            **dict.fromkeys(
                ("token_file", "web_user", "web_password_file", "secrets_dir"), "unused"
            ),
            "rule_files": ["rules.yml"],
            "heartbeat": "outside",
            "receivers": [
                {"name": "outside", "webhook": {"url": self.heartbeat.url}},
                {"name": "operators", "webhook": {"url": self.operators.url}},
            ],
        }
        config = yaml.safe_dump(prometheus.config(inputs))
        for name, address in self._addresses.items():
            config = config.replace(name, address)
        files = {
            "unused": "unused",
            "prometheus.yml": config,
            "alertmanager.yml": yaml.safe_dump(prometheus.alertmanager(inputs)["config"]),
            "rules.yml": rendered.text(
                self._limits, minio_prometheus_pace=self.pace, minio_prometheus_heartbeat="outside"
            ),
        }
        for name, text in files.items():
            (self.folder / name).write_text(text)

    def _start(self, name: str, *command: str) -> None:
        with open(self.folder / "log", "ab") as log:
            process = subprocess.Popen(
                [*command, f"--web.listen-address={self._addresses[name]}"],
                cwd=self.folder,
                stderr=log,
            )
        self.processes[name] = self.enter_context(process)
        self.callback(process.kill)

    def start_exporter(self, node: int, var_log: Path | None = None) -> None:
        """`var_log` is a file system that the host has at /var/log."""
        (self.folder / str(node)).mkdir(exist_ok=True)
        collectors = ("disable-defaults", "textfile", f"textfile.directory={node}")
        command = [program("prometheus-node-exporter", "prometheus-node-exporter")]
        command += [f"--collector.{one}" for one in collectors]
        if var_log:
            # It reads the mounts of process 1.
            alone = ("unshare", "-mpf", "--mount-proc", "--kill-child", "sh", "-c")
            command = [*alone, 'mount --bind "$0" /var/log && exec "$@"', var_log, *command]
            command += [
                "--collector.filesystem",
                "--collector.filesystem.mount-points-exclude=^/($|[^v])",
            ]
        self._start(f"minio{node}:node", *command)

    def stop_exporter(self, node: int) -> None:
        self.processes[f"minio{node}:node"].kill()
        self.processes[f"minio{node}:node"].wait()

    def _collect(self, node: int) -> None:
        if (settings := self.collectors.get(node)) is None:
            return
        serving = next(filter(takes_writes, map(self.nodes.url, self.nodes.all)), self.nodes.url(3))
        config = {
            **dict.fromkeys(("nginx", "ca_file", "server_name", "unit"), ""),
            "served": {},
            "files": {},
            "upstreams": {
                f"minio{n}": f"{self.nodes.url(n)}/minio/health/live" for n in self.nodes.all
            },
            "health": f"{serving}/minio/health/cluster",
            "minio": f"{self.nodes.url(node)}/",
            "timed": {
                "own": f"minio{node}",
                "urls": {f"minio{n}": self.nodes.url(n) for n in self.nodes.all},
            },
            **settings,
        }
        collect.write(
            f"{self.folder}/{node}/oracle1_minio_host.prom",
            collect.exposition(collect.samples(config)),
        )

    def power_off(self, *nodes: int) -> None:
        self.nodes.kill(*nodes)
        for node in nodes:
            self.stop_exporter(node)

    def power_on(self, *nodes: int) -> None:
        for node in nodes:
            self.start_exporter(node)
        self.nodes.start(*nodes)

    def restart(self, *nodes: int) -> None:
        """Prometheus is paused meanwhile, because the restart takes its real time."""
        self.processes["minio3:prometheus"].send_signal(signal.SIGSTOP)
        self.nodes.kill(*nodes)
        self.nodes.start(*nodes)
        for node in self.nodes.all:
            self._collect(node)
        self.processes["minio3:prometheus"].send_signal(signal.SIGCONT)

    def messages(self, status: str = "firing") -> list[dict[str, Any]]:
        return [message for message in self.operators.events if message["status"] == status]

    def fired(self) -> set[str]:
        """Return the alerts that have fired, with or without a message."""
        found = self.prometheus.query('last_over_time(ALERTS{alertstate="firing"}[1h])')
        return {series["metric"]["alertname"] for series in found}


@contextlib.contextmanager
def monitored(folder: Path, pace: float = 0.2, **limits: float) -> Iterator[Monitor]:
    """Run three nodes, a monitor and a client. The third drive has half the size."""

    def write(node: int) -> None:
        nodes.request(node, "PUT", f"/probe/{time.time()}", body=b"x", timeout=5)

    nodes = Nodes(folder, environment=PUBLIC | {"MINIO_SCANNER_CYCLE": "20s"})
    with contextlib.ExitStack() as stack:
        for node, size in zip(nodes.all, ("1G", "1G", "500M")):
            stack.enter_context(
                mounted(nodes.drive(node), "-t", "tmpfs", f"-osize={size}", "tmpfs")
            )
        with nodes, Monitor(nodes, pace, **limits) as started, repeating(write, [3], 3):
            yield started
