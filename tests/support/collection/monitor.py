# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus, Alertmanager, node_exporter and the collector, with the role's configuration, watching nodes on loopback."""

from __future__ import annotations

import contextlib
import subprocess
from typing import Any

import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import prometheus
from docs import dashboards
from roles.minio_prometheus.files import collect
from tests.support.load import repeating
from tests.support.network import free_port
from tests.support.nodes import Nodes, takes_writes
from tests.support.packages import program
from tests.support.waiting import until
from tests.support.webhook import Receiver
from tests.unit.prometheus import rendered

PUBLIC = {"MINIO_PROMETHEUS_AUTH_TYPE": "public"}


class Monitor(contextlib.ExitStack):
    """It belongs to the third host. Nodes answer in place of the load balancers."""

    def __init__(self, nodes: Nodes, pace: float) -> None:
        super().__init__()
        self.pace = pace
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
        self._processes: dict[str, subprocess.Popen[bytes]] = {}

    def __enter__(self) -> Monitor:
        with contextlib.ExitStack() as on_error:
            on_error.callback(self.close)
            self.folder.mkdir()
            self._configure()
            for node in self.nodes.all:
                self._start_exporter(node)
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
            until("all targets", lambda: self.prometheus.query("sum(up) == 12"), 120)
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
                minio_prometheus_pace=self.pace, minio_prometheus_heartbeat="outside"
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
        self._processes[name] = self.enter_context(process)
        self.callback(process.kill)

    def _start_exporter(self, node: int) -> None:
        (self.folder / str(node)).mkdir(exist_ok=True)
        collectors = ("disable-defaults", "textfile", f"textfile.directory={node}")
        binary = program("prometheus-node-exporter", "prometheus-node-exporter")
        self._start(f"minio{node}:node", binary, *(f"--collector.{one}" for one in collectors))

    def _collect(self, node: int) -> None:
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
        }
        collect.write(
            f"{self.folder}/{node}/oracle1_minio_host.prom",
            collect.exposition(collect.samples(config)),
        )

    def power_off(self, *nodes: int) -> None:
        self.nodes.kill(*nodes)
        for node in nodes:
            self._processes[f"minio{node}:node"].kill()

    def power_on(self, *nodes: int) -> None:
        for node in nodes:
            self._start_exporter(node)
        self.nodes.start(*nodes)

    def messages(self, status: str = "firing") -> list[dict[str, Any]]:
        return [message for message in self.operators.events if message["status"] == status]
