# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab cluster for the fault tests: control of its hosts, health checks, access to drives, and playbook runs."""

from __future__ import annotations

import contextlib
import json
import os
import ssl
import subprocess
import sys
import time
import urllib.request
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Callable

import yaml

from tests.resilience import clock
from tests.resilience.settings import Settings
from tests.support import ROOT
from tests.support.collection.credentials import USER, ca_file, secret
from tests.support.endpoint import Endpoint
from tests.support.load import Load
from tests.support.slowness import cgroup_of

DRIVE = "/mnt/minio/drive1"
# Seconds that a node needs after it reports ready until it serves all requests: 17 for unpatched MinIO, and 2 with our patches.
SETTLE, PATCHED_SETTLE = 17, 2
HEALER = "/var/lib/minio-healer"


@dataclass(frozen=True)
class Cluster:
    """A test cluster: its name, the inventories and variables for its playbooks, and a directory for their output.

    `rate` is the clients' requests per second. `checkout` is the collection whose playbooks run.
    """

    lab: str
    inventories: tuple[str, ...]
    variables: tuple[str, ...]
    state: Path
    nodes: tuple[str, ...] = ("minio1", "minio2", "minio3")
    rate: float = 60
    checkout: Path = ROOT

    # -- hosts ----------------------------------------------------------------------------------

    @property
    def hosts(self) -> dict[str, Any]:
        return json.loads((ROOT / "build/lab" / self.lab / "hosts.json").read_text())["all"][
            "hosts"
        ]

    @property
    def balancers(self) -> list[str]:
        return list(
            json.loads((ROOT / "build/lab" / self.lab / "hosts.json").read_text())["all"][
                "children"
            ]["minio_lb"]["hosts"]
        )

    @property
    def shared(self) -> bool:
        """Whether the load balancers run on the MinIO nodes."""
        return set(self.balancers) <= set(self.nodes)

    @property
    def entrance(self) -> str:
        """The address that clients use: the VIP if there is one, otherwise the first load balancer."""
        told = [
            yaml.safe_load(Path(name[1:]).read_text()) or {}
            for name in self.variables
            if name.startswith("@")
        ]
        return next(
            (found["minio_lb_address"] for found in told if "minio_lb_address" in found),
            self.address(self.balancers[0]),
        )

    @property
    def balancer(self) -> str:
        """The load balancer host that currently receives the clients' requests."""
        return next(
            host
            for host in self.balancers
            if f" {self.entrance}/" in self.on(host, "ip", "-o", "address")
        )

    def address(self, host: str) -> str:
        return self.hosts[host]["ansible_host"]

    def docker(self, verb: str, host: str) -> None:
        """Run `docker VERB` on a host: pause, unpause, kill, wait or start."""
        command = ["docker", verb, f"{self.lab}-{host}"]
        # Retry `docker pause`, which fails if a process keeps forking while Docker freezes the container.
        for _attempt in range(10 if verb == "pause" else 0):
            with contextlib.suppress(RuntimeError):
                run(*command)
                return
        run(*command)

    def on(self, host: str, *argv: str, ok: bool = True) -> str:
        """Run a command on a host and return what it prints."""
        return run("docker", "exec", f"{self.lab}-{host}", *argv, ok=ok)

    def _pid(self, host: str) -> str:
        return run("docker", "inspect", "-f", "{{.State.Pid}}", f"{self.lab}-{host}").strip()

    def packets(self, host: str, *rule: str) -> None:
        """Run this machine's iptables in the host's network namespace."""
        run("nsenter", "-t", self._pid(host), "-n", "iptables", *rule)

    def io_cgroup(self, host: str) -> Path:
        """Return the cgroup that limits the I/O of the host's container."""
        group = cgroup_of(int(self._pid(host)), "blkio")
        return group.parent if group.name == "init.scope" else group

    def cable(self, host: str, state: str) -> None:
        """Pull the host's network cable (`down`), or plug it in (`up`)."""
        number = self.on(host, "cat", "/sys/class/net/eth0/iflink").strip()
        end = next(
            path.parent.name
            for path in Path("/sys/class/net").glob("*/ifindex")
            if path.read_text().strip() == number
        )
        run("ip", "link", "set", end, state)

    # -- health ---------------------------------------------------------------------------------

    def health(self, node: str, check: str) -> Mapping[str, str] | None:
        """Return the response headers of a health check, or None unless the status is 200."""
        try:
            with urllib.request.urlopen(
                f"https://{self.address(node)}:9001/minio/health/{check}",
                timeout=5,
                context=ssl.create_default_context(cafile=ca_file()),
            ) as answer:
                return answer.headers
        except OSError:
            return None

    def healthy(self, node: str) -> bool:
        """Whether the node reports write quorum for every erasure set."""
        return self.health(node, "cluster") is not None

    def journal(self, node: str) -> int | None:
        """Return how many repairs of missed writes the node has queued. Return None if it is down, or if its MinIO build keeps no repair journal."""
        pending = (self.health(node, "live") or {}).get("X-Minio-Repair-Pending")
        return None if pending is None else int(pending)

    def repairing(self, node: str) -> bool:
        """Whether the node has repairs left to do. If its MinIO build does not report that, ask the service minio-healer."""
        pending = self.journal(node)
        if pending is None:
            return bool(json.loads(self.on(node, "cat", f"{HEALER}/status.json"))["since"])
        return pending > 0

    def settled(self, node: str) -> bool:
        """Whether MinIO on the node has been ready for long enough to have connected to the other nodes' drives."""
        shown = self.on(
            node,
            "sh",
            "-c",
            "systemctl show minio -p ActiveState -p ActiveEnterTimestampMonotonic --value; cat /proc/uptime",
            ok=False,
        ).split()
        return "active" in shown and float(shown[-2]) - int(
            next(word for word in shown if word.isdigit())
        ) / 1e6 >= (SETTLE if self.journal(node) is None else PATCHED_SETTLE)

    def fenced(self, host: str) -> bool:
        """Whether the watchdog service on this host has cut its connections to an unresponsive node (fencing)."""
        return "minio_watchdog" in self.on(host, "nft", "list", "tables", ok=False)

    def left_out(self) -> bool:
        """Whether a load balancer still withholds requests from a node that has just returned."""
        return any(
            self.on(host, "ls", "/run/nginx_minio_returning", ok=False).split()
            for host in self.balancers
        )

    def whole(self) -> bool:
        return (
            all(self.healthy(node) and self.settled(node) for node in self.nodes)
            and not self.left_out()
            and not any(self.fenced(host) for host in {*self.nodes, *self.balancers})
        )

    def wait_whole(self, seconds: float = 180) -> None:
        wait_until(
            "every node is healthy, settled, unfenced and receives requests", self.whole, seconds
        )

    # -- releases and settings ------------------------------------------------------------------

    def release(self, node: str = "") -> str:
        """Return the release that a node is running (default: the first node)."""
        return self.on(
            node or self.nodes[0],
            "sh",
            "-c",
            "readlink /proc/$(systemctl show minio -p MainPID --value)/exe",
        ).split("/")[3]

    def move(self, release: str) -> None:
        """Upgrade or downgrade the cluster with upgrade.yml, unless it already runs the release."""
        if self.release() != release:
            self.play(
                "upgrade",
                "-e",
                f"minio_release={release}",
                "-e",
                "minio_upgrade_allow_downgrade=true",
            )

    @contextlib.contextmanager
    def fencing(self) -> Iterator[None]:
        """Temporarily allow each host's watchdog service to cut the connections to unresponsive nodes. Changing this restarts the watchdogs."""

        def write(fence: str) -> None:
            for host in {*self.nodes, *self.balancers}:
                self.on(
                    host,
                    "sed",
                    "-i",
                    f's/"fence": [a-z]*/"fence": {fence}/',
                    "/etc/minio_watchdog.json",
                )

        write("true")
        try:
            yield
        finally:
            write("false")

    @contextlib.contextmanager
    def movable_clock(self) -> Iterator[None]:
        """Temporarily run a MinIO build with a shiftable clock (see clock.py) on every node.

        All nodes need it, because MinIO does not start until its peers run the same binary.
        """
        program = self.on(
            self.nodes[0],
            "sh",
            "-c",
            "readlink -f /proc/$(systemctl show minio -p MainPID --value)/exe",
        ).strip()
        made = clock.server(self.release())
        for node in self.nodes:
            run("docker", "cp", str(made), f"{self.lab}-{node}:{program}.moved")
        for node in self.nodes:
            self.on(
                node,
                "sh",
                "-c",
                f"cp -p {program} {program}.kept && mv {program}.moved {program} && systemctl restart --no-block minio",
            )
        try:
            yield
        finally:
            for node in self.nodes:
                self.on(
                    node,
                    "sh",
                    "-c",
                    f"rm -f {clock.MOVED} && mv {program}.kept {program} && systemctl restart --no-block minio",
                )
            self.wait_whole()

    # -- data -----------------------------------------------------------------------------------

    def endpoint(self, node: str = "") -> Endpoint:
        """Return the load balancer's endpoint, or that of one node."""
        address = f"{self.address(node)}:9001" if node else f"{self.entrance}:9000"
        return Endpoint(f"https://{address}", USER, secret("root"), ca_file())

    def load(self, node: str = "", **options: Any) -> Load:
        at = self.endpoint(node)
        return Load(at.url, at.access_key, at.secret_key, at.ca, **{"rate": self.rate, **options})

    def settings(self) -> Settings:
        """Create bucket and cluster settings that can be checked on every node after a fault."""
        clients = {node: self.load(node).client for node in self.nodes}
        bucket = f"settings-{time.time_ns() % 10**9}"
        clients[self.nodes[0]].create_bucket(Bucket=bucket)
        return Settings(clients, self.mc, bucket)

    def mc(self, *argv: str, ok: bool = True) -> str:
        """Run mc on the first node, where the cluster has the alias `oracle1`."""
        return self.on(self.nodes[0], "mc", "--json", *argv, ok=ok)

    def copies(self, node: str, bucket: str) -> set[str]:
        """Objects of the bucket that are on the node's drive."""
        return set(
            self.on(node, "find", f"{DRIVE}/{bucket}", "-name", "xl.meta", ok=False).splitlines()
        )

    def wait_repaired(self, seconds: float = 180) -> float | None:
        """Return the seconds until all repairs have finished by themselves, or None on timeout."""
        begin = time.monotonic()
        while any(self.repairing(node) for node in self.nodes):
            if time.monotonic() - begin > seconds:
                return None
            time.sleep(1)
        return time.monotonic() - begin

    @contextlib.contextmanager
    def without(self, node: str) -> Iterator[None]:
        """Stop MinIO on the node temporarily. Reads then succeed only if the data on all other drives is intact."""
        self.on(node, "systemctl", "stop", "minio")
        try:
            yield
        finally:
            self.on(node, "systemctl", "start", "minio")
            self.wait_whole()

    def make_scrub_due(self) -> None:
        """Make the service minio-healer start its periodic bit rot scan now, by recording 1970 as the time of its last scan."""
        edit = f"""sed -i 's/"scrub_began": [0-9.]*/"scrub_began": 0/' {HEALER}/state.json"""
        script = f"systemctl stop minio-healer && {edit} && systemctl start minio-healer"
        self.on(self.nodes[0], "sh", "-c", script)

    # -- playbooks ------------------------------------------------------------------------------

    def command(self, playbook: str, *arguments: str) -> list[str]:
        return [
            str(Path(sys.executable).with_name("ansible-playbook")),
            str(self.checkout / "playbooks" / f"{playbook}.yml"),
            *(
                word
                for inventory in (
                    *self.inventories,
                    str(ROOT / "build/lab" / self.lab / "hosts.json"),
                )
                for word in ("-i", inventory)
            ),
            *(word for variables in self.variables for word in ("-e", variables)),
            *arguments,
        ]

    def environment(self) -> dict[str, str]:
        kept = {
            name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")
        }
        return {
            **kept,
            "ANSIBLE_CONFIG": str(self.checkout / "ansible.cfg"),
            "MOLECULE_EPHEMERAL_DIRECTORY": str(self.state),
            "PYTHONPATH": f"{self.checkout / 'collections'}",
        }

    def play(self, playbook: str, *arguments: str) -> None:
        """Run a playbook of the collection. Raises RuntimeError if it fails."""
        done = subprocess.run(
            self.command(playbook, *arguments),
            cwd=self.checkout,
            env=self.environment(),
            text=True,
            check=False,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
        )
        if done.returncode != 0:
            raise RuntimeError(
                f"{playbook} {' '.join(arguments)} exited with status {done.returncode}:\n{done.stdout[-3000:]}"
            )


def run(*argv: str, ok: bool = True) -> str:
    done = subprocess.run(
        argv,
        text=True,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=False,
    )
    if ok and done.returncode != 0:
        raise RuntimeError(f"{' '.join(argv)}: {done.stderr.strip() or done.stdout.strip()}")
    return done.stdout


def wait_until(what: str, condition: Callable[[], bool], seconds: float) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out after {seconds} s waiting until {what}")
        time.sleep(1)
