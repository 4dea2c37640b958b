# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kill a hung MinIO server, or block connections to it. A cluster stalls while one server hangs, but keeps working once that server is dead.

The watchdog runs on every node and load balancer, and probes the liveness of every server on a separate connection.
Five times a second, the watchdogs on the nodes also publish their view: the servers that they cannot reach.

Terms: a server is "silent" if it neither responds nor refuses the connection. A host is "gone" if it does not even
accept TCP connections, after a power loss or in a network partition. To "fence" a server is to reset all connections
to it and reject new ones, until it responds again.

If exactly one server is silent and all others respond:

- Its own node kills it, and systemd restarts it. A server that is busy, short of CPU or waiting for a drive, is slow
  rather than hung, and is not killed.
- The other nodes fence it if its host is gone, or in any case with the setting `fence`. More than half of all nodes
  must agree first.
- Load balancers fence it without a vote, because that cannot partition the nodes.
- Its own node kills a fenced server as soon as the network is back. The server still has pending writes, which the
  load balancers have retried on other nodes. Those objects may have been overwritten or deleted since.

Nothing is done while a second server does not respond, and never to two servers at once.

On a load balancer, the watchdog also keeps requests away from:

- A returning server, until it has reported write quorum for long enough. A starting server connects to its peers'
  drives once, and to those of peers that start with it only seconds later. Until then it reports objects on them as
  missing. The patched server connects at once, so it waits less.
- Servers that cannot reach a peer, if another server reaches all. They would stall on that peer.
- The one server whose clock differs from all others, according to its Date header. It would reject signed requests,
  or timestamp its writes as older than the versions that they replace.

Settings (argv 1) are a JSON file:

    {"servers": {"minio1": {"address": "198.51.100.11", "port": 9000, "vote_port": 9146}, ...}, "own": "minio1" or null,
     "unit": "minio.service", "tls": true, "fence": true, "timeout": 1.5, "gone_after": 5, "kill_after": 3, "fence_after": 4,
     "lift_after": 3, "settle": 17, "clock": 10, "balancer": "/etc/nginx/minio_lb.json" or null, "returning": "/run/nginx_minio_returning"}

timeout and clock are in seconds. gone_after counts consecutive connection attempts, and the other numbers count probes.
`balancer` is the settings file of the role minio_lb. nginx avoids each server that has a file in `returning`.
On vote_port a node publishes the servers that it cannot reach and that it fences. It reads no input there.
The script re-executes itself when it or its settings change. It needs only Python 3.9, nft and ss.
"""

from __future__ import annotations

import contextlib
import errno
import glob
import json
import os
import re
import signal
import socket
import ssl
import subprocess
import sys
import threading
import time
from collections import defaultdict
from collections.abc import Collection, Mapping
from concurrent.futures import Future, ThreadPoolExecutor, wait
from dataclasses import dataclass, field
from email.utils import parsedate_to_datetime
from typing import Any, NamedTuple

INTERVAL = 1.0
# REST: minimum seconds between two kills of the local MinIO server. GRACE: seconds after MinIO's start during which the watchdog
# does not kill it, because a new process can be slow to respond.
REST = 60.0
GRACE = 20.0
# Number of consecutive probe cycles in which a MinIO server must fail to reach a peer before nginx stops using it. The delay
# gives the other nodes time to notice that the peer itself is down.
PARTED = 3
# PATCHED: the response header that identifies a MinIO build with this collection's patches. PATCHED_SETTLE: the number of consecutive successful probes after
# which such a server gets requests again.
PATCHED_SETTLE, PATCHED = 5, b"\nx-minio-repair-pending:"
# Maximum number of probes on one keep-alive connection. Reuse saves TLS handshakes, which cost forty times as much as a probe. Reconnecting regularly detects a
# server that accepts no new connections.
QUESTIONS = 10
# Number of probe cycles that run without a pause once a host stops accepting TCP connections.
URGENT = 5
# Seconds between two reports of unreachable servers to the other watchdogs. Also the interval and timeout for reconnecting to a watchdog.
PULSE = 0.2
# Maximum number of clients on the port on which this watchdog reports to the others. It must be below the limit on open files.
LISTENERS = 500
# Seconds (two probe cycles) for which another node's list of unreachable servers stays valid. The limit is needed because a node
# that wakes from a freeze first sends an outdated list.
FRESH = 7.0
LIVE, CLUSTER = "/minio/health/live", "/minio/health/cluster"
TABLE = "inet minio_watchdog"
# Packet mark (SO_MARK) of the watchdog's own probes. The nftables rules that block a hung server let these packets through.
MARK = 0x6D696E
# An open connection, and the number of probes sent on it.
Link = tuple[socket.socket, int]
ANSWERS, REFUSES, SILENT, GONE, UNKNOWN = "answers", "refuses", "silent", "gone", "unknown"
# Socket errors that mean that the whole host is unreachable, not only its MinIO server.
UNREACHABLE = (errno.EHOSTUNREACH, errno.ENETUNREACH, errno.EHOSTDOWN, errno.ETIMEDOUT)


class Answer(NamedTuple):
    """The result of one probe.

    `status`: the HTTP status, or 0.
    `ahead`: seconds by which the server's clock is ahead of this host's monotonic clock.
    `patched`: whether it is the patched server, or None if this response does not show that.
    """

    kind: str
    status: int = 0
    ahead: float | None = None
    patched: bool | None = None


@dataclass
class Track:
    """A server's last probe result, and for how many consecutive probe cycles each condition has held.

    `silent`, `gone`: it was silent, or its host was gone.
    `alone`: it was silent while all others responded.
    `good`: it responded with status 200.
    `parted`: it could not reach a peer while another server reached all.
    """

    last: str = UNKNOWN
    silent: int = 0
    gone: int = 0
    alone: int = 0
    good: int = 0
    parted: int = 0
    # Whether the server runs a patched MinIO build. None until its current process has answered a liveness probe.
    patched: bool | None = None

    def has_answered(self, times: int) -> bool:
        """Whether the server passed `times` consecutive probes. A build with this collection's patches needs at most PATCHED_SETTLE."""
        return self.good >= (min(times, PATCHED_SETTLE) if self.patched else times)


@dataclass
class Watch:
    """The state of the watchdog.

    `spared`: the local server is silent but busy, and this has been logged.
    `agreed`: in this round a majority cannot reach the suspect. `doubted`: consecutive rounds without a majority.
    `away`: servers that were down or had clock skew, and have not been healthy for long enough since.
    `left_out`: the servers in `away` that nginx avoids.
    `astray`: the server with clock skew in this round.
    `links`: open probe connections, by server.
    """

    settings: Mapping[str, Any]
    tracks: dict[str, Track] = field(default_factory=dict)
    fenced: str | None = None
    killed: float = float("-inf")
    spared: bool = False
    agreed: bool = False
    doubted: int = 0
    away: set[str] = field(default_factory=set)
    left_out: set[str] = field(default_factory=set)
    astray: str | None = None
    links: dict[str, list[Link]] = field(default_factory=lambda: defaultdict(list))

    def note(self, answers: Mapping[str, Answer], drained: Collection[str] = ()) -> None:
        """Update each server's counters with one cycle of probe results, and mark the unhealthy servers for nginx to avoid.

        A drained server is never marked: the playbook that drained it waits for its recovery.
        """
        quiet = [name for name, answer in answers.items() if answer.kind != ANSWERS]
        self.spared = self.spared and self.settings["own"] in quiet
        self.astray = astray(answers, self.settings["clock"])
        for name, answer in answers.items():
            track = self.tracks.setdefault(name, Track())
            track.last = answer.kind
            if answer.kind != ANSWERS or answer.patched is not None:
                track.patched = answer.patched
            track.silent = track.silent + 1 if answer.kind in (SILENT, GONE) else 0
            track.gone = track.gone + 1 if answer.kind == GONE else 0
            # `alone` counts consecutive timeouts of this server while all other servers respond. If several time out, this host
            # itself could be cut off from the network.
            track.alone = track.alone + 1 if track.silent and quiet == [name] else 0
            track.good = track.good + 1 if answer.status == 200 and name != self.astray else 0
            # A server is down if it refuses connections or times out repeatedly. Timeouts must count, because a host that lost
            # power never refuses a connection.
            down = answer.kind == REFUSES or track.silent >= self.settings["kill_after"]
            if (down or name == self.astray) and name not in drained:
                self.away.add(name)
            elif name in drained or (
                name in self.away and track.has_answered(self.settings["settle"])
            ):
                self.away.discard(name)
        self.agreed = False

    @property
    def unreachable(self) -> list[str]:
        """The servers that this host reports to the other watchdogs as unreachable. A server stays listed while this host blocks it."""
        return [
            name
            for name, track in self.tracks.items()
            if name == self.fenced or track.gone or track.silent >= self.settings["fence_after"]
        ]

    @property
    def urgent(self) -> bool:
        """Whether a host has just stopped accepting connections. Probes then run without a pause, because clients stall until the host is blocked."""
        return any(0 < track.gone < URGENT for track in self.tracks.values())

    def ripe(self, track: Track) -> bool:
        """Whether a server has been the only unresponsive one for long enough to block connections to it."""
        return bool(track.gone and track.alone) or (
            self.settings["fence"] and track.alone >= self.settings["fence_after"]
        )

    @property
    def suspect(self) -> str | None:
        """The server that this node blocks (fences) or wants to block. Blocking needs a majority of the nodes."""
        if not self.settings["own"]:
            return None
        return self.fenced or next(
            (
                name
                for name, track in self.tracks.items()
                if name != self.settings["own"] and self.ripe(track)
            ),
            None,
        )

    def hear(self, views: Mapping[str, Collection[str] | None]) -> None:
        """Record whether a majority of the nodes also cannot reach the server that this node wants to block."""
        self.agreed = majority(self.suspect or "", self.settings["own"], self.tracks, views)
        self.doubted = 0 if self.agreed else self.doubted + 1

    def compare(
        self, views: Mapping[str, Collection[str] | None], drained: Collection[str] = ()
    ) -> None:
        """Mark servers that cannot reach a peer for nginx to avoid, provided that another server reaches all peers."""
        missed = {name for view in views.values() for name in view or ()}
        whole = any(
            view is not None and not view and name not in missed for name, view in views.items()
        )
        for name, track in self.tracks.items():
            track.parted = track.parted + 1 if whole and views.get(name) else 0
            if track.parted >= PARTED and name not in drained:
                self.away.add(name)
                track.good = 0

    def returning(self, drained: Collection[str], groups: Collection[Collection[str]]) -> set[str]:
        """The unhealthy servers that nginx should send no requests to. Empty if no healthy server would remain.

        nginx has upstream groups only for some combinations of excluded servers, so the largest combination that fits is chosen.
        """
        kept = set(drained)
        if not any(
            track.good for name, track in self.tracks.items() if name not in self.away | kept
        ):
            return set()
        fitting = [set(group) for group in groups if kept <= set(group) <= kept | self.away]
        return max(fitting, key=len, default=kept) - kept

    def decide(self, now: float) -> tuple[str, str]:
        """Return (action, server) without acting. The action is `kill`, `fence` (block connections to the server), `lift` (unblock them) or "" for none."""
        own = self.settings["own"]
        if self.fenced:
            track = self.tracks[self.fenced]
            # A node unblocks the server early in two cases. The server refuses connections: its process is dead, and needs its peers to start again. Or most
            # nodes can reach the server: a minority must not partition the cluster.
            needless = own and (
                track.last == REFUSES or self.doubted >= self.settings["lift_after"]
            )
            return (
                ("lift", self.fenced)
                if needless or track.has_answered(self.settings["lift_after"])
                else ("", "")
            )
        name, alone = max(
            ((name, track.alone) for name, track in self.tracks.items()), key=lambda pair: pair[1]
        )
        if len(self.tracks) < 3:
            return "", ""
        if name == own:
            rested = now - self.killed >= REST
            return ("kill", name) if rested and alone >= self.settings["kill_after"] else ("", "")
        return (
            ("fence", name)
            if self.ripe(self.tracks[name]) and (self.agreed or not own)
            else ("", "")
        )


def astray(answers: Mapping[str, Answer], limit: float) -> str | None:
    """The server whose clock is more than `limit` seconds off from all others, or None. At least two other servers must agree on the time."""
    clocks = {name: answer.ahead for name, answer in answers.items() if answer.ahead is not None}
    for name, ahead in clocks.items():
        others = [clock for other, clock in clocks.items() if other != name]
        if (
            limit
            and len(others) >= 2
            and max(others) - min(others) <= limit < min(abs(ahead - clock) for clock in others)
        ):
            return name
    return None


def majority(
    suspect: str, own: str, servers: Collection[str], views: Mapping[str, Collection[str] | None]
) -> bool:
    """Whether more than half of all nodes, including this one, cannot reach the server `suspect`.

    `views`: the unreachable servers that each node reports, or None if it reports nothing. The suspect has no vote.
    """
    agreeing = {
        own,
        *(node for node, view in views.items() if view is not None and suspect in view),
    } - {suspect}
    return 2 * len(agreeing & set(servers)) > len(servers)


def bracketed(address: str) -> str:
    """Put an IPv6 address in brackets, as URLs and ss require."""
    return f"[{address}]" if ":" in address else address


def ask(
    server: Mapping[str, Any], timeout: float, path: str, tls: bool, kept: list[Link]
) -> Answer:
    """Probe a server for up to `timeout` seconds. `kept` holds the keep-alive connection between calls."""
    deadline = time.monotonic() + timeout
    link, asked = kept.pop() if kept else (None, 0)
    try:
        link = link or connect(server, deadline, tls)
        link.settimeout(left(deadline))
        link.sendall(
            f"GET {path} HTTP/1.1\r\nHost: {bracketed(server['address'])}\r\n\r\n".encode()
        )
        head = link.recv(4096)
        patched = PATCHED in head.lower() if path == LIVE else None
        answer = (
            Answer(ANSWERS, int(head.split()[1]), clock(head), patched)
            if head.startswith(b"HTTP/")
            else Answer(REFUSES)
        )
    except socket.gaierror:
        return Answer(UNKNOWN)
    except (socket.timeout, TimeoutError):
        answer = Answer(SILENT)
    except OSError as error:
        # A TLS error proves that the server is alive. A refused or reset connection means that its process is gone.
        answer = Answer(
            ANSWERS
            if isinstance(error, ssl.SSLError)
            else SILENT
            if error.errno in UNREACHABLE
            else REFUSES
        )
    # The connection can be reused only if the response has no body.
    if link and answer.status == 200 and head.endswith(b"\r\n\r\n") and asked + 1 < QUESTIONS:
        kept.append((link, asked + 1))
        return answer
    if link:
        link.close()
    # If a reused keep-alive connection gave no response, the server might just have closed it. Retry the probe on a new connection.
    again = asked and not answer.status and answer.kind != SILENT
    return ask(server, deadline - time.monotonic(), path, tls, kept) if again else answer


def connect(server: Mapping[str, Any], deadline: float, tls: bool) -> socket.socket:
    """Open a probe connection to the server. Its packet mark lets it through the nftables rules that block a hung server."""
    family, kind, protocol, _name, address = socket.getaddrinfo(
        server["address"], server["port"], type=socket.SOCK_STREAM
    )[0]
    link = socket.socket(family, kind, protocol)
    try:
        with contextlib.suppress(OSError):
            # SO_MARK fails on some emulated hosts. The probe then goes on without the mark, because such a kernel cannot block servers either.
            link.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, MARK)
        link.settimeout(left(deadline))
        link.connect(address)
        link.settimeout(left(deadline))
        # The certificate is not verified: the probe sends no secrets, and a wrong certificate also proves liveness.
        return ssl._create_unverified_context().wrap_socket(link) if tls else link
    except OSError:
        link.close()
        raise


def left(deadline: float) -> float:
    """Seconds until the deadline. Never 0, which would make a socket non-blocking."""
    return max(0.01, deadline - time.monotonic())


def clock(head: bytes) -> float | None:
    """Seconds by which the Date header is ahead of this host's monotonic clock, or None without a valid header."""
    date = re.search(rb"^date: *(.+?)\r?$", head, re.IGNORECASE | re.MULTILINE)
    try:
        return (
            parsedate_to_datetime(date[1].decode()).timestamp() - time.monotonic() if date else None
        )
    except (TypeError, ValueError):
        return None


class Peer(threading.Thread):
    """A thread that listens to another node's watchdog.

    `missed` counts consecutive failed connection attempts. Counting starts after the first contact, because a firewall
    may block the port.
    """

    def __init__(self, server: Mapping[str, Any], gone_after: int) -> None:
        super().__init__(daemon=True)
        self.address, self.gone_after = (server["address"], server["vote_port"]), gone_after
        self.missed, self.view, self.since = float("-inf"), {}, float("-inf")

    @property
    def gone(self) -> bool:
        return self.missed >= self.gone_after

    def says(self, about: str) -> list[str] | None:
        """The servers that the other node reports as `unreachable` or `fenced`, or None if its report is missing or stale."""
        view = self.view.get(about) if time.monotonic() - self.since <= FRESH else None
        return [str(name) for name in view] if isinstance(view, list) else None

    def run(self) -> None:
        while True:
            begin = time.monotonic()
            self.look()
            time.sleep(max(0.0, PULSE - (time.monotonic() - begin)))

    def look(self) -> None:
        """Connect to the other node's watchdog, and read its reports until it stops sending."""
        try:
            link = socket.create_connection(self.address, timeout=PULSE)
        except OSError as error:
            # Count only timeouts and unreachable errors as signs that the host is down. A refused connection proves that it is
            # up, and a DNS failure proves nothing.
            timeout = isinstance(error, (socket.timeout, TimeoutError))
            self.missed = self.missed + 1 if timeout or error.errno in UNREACHABLE else 0
            return
        self.missed = 0
        with (
            link,
            link.makefile("rb") as lines,
            contextlib.suppress(OSError, ValueError, KeyError, TypeError),
        ):
            link.settimeout(1.5 * PULSE)
            for line in iter(lambda: lines.readline(4096), b""):
                view = json.loads(line)
                self.view, self.since = dict(view), time.monotonic() - view["age"]


class Voice(threading.Thread):
    """A thread that sends the other watchdogs this node's unreachable servers as JSON lines: on connect, and then every PULSE seconds.

    It reads no input, so clients cannot send it anything harmful.
    """

    def __init__(self, port: int) -> None:
        super().__init__(daemon=True)
        both = socket.has_dualstack_ipv6()
        # Use a large listen backlog. If this host's processes freeze, the kernel then keeps accepting connections, so the other
        # watchdogs do not take the host for dead.
        self.socket = socket.create_server(
            ("", port),
            family=socket.AF_INET6 if both else socket.AF_INET,
            dualstack_ipv6=both,
            backlog=4096,
        )
        self.view: dict[str, Any] = {}
        self.since = float("-inf")

    def tell(self, unreachable: list[str], fenced: str | None = None) -> None:
        self.view, self.since = (
            {"unreachable": unreachable, "fenced": [fenced] if fenced else []},
            time.monotonic(),
        )

    def run(self) -> None:
        listeners: list[socket.socket] = []
        pulse = time.monotonic()
        while True:
            self.socket.settimeout(left(pulse))
            told = []
            with contextlib.suppress(OSError):
                told.append(self.socket.accept()[0])
                told[0].setblocking(False)
            if time.monotonic() >= pulse:
                told, listeners, pulse = told + listeners, [], time.monotonic() + PULSE
            line = (
                json.dumps({**self.view, "age": min(1e6, time.monotonic() - self.since)}).encode()
                + b"\n"
            )
            # Keep at most LISTENERS connections from other watchdogs, and drop the oldest. A watchdog that is dropped reconnects.
            listeners = (listeners + [link for link in told if heard(link, line)])[-LISTENERS:]


def heard(link: socket.socket, line: bytes) -> bool:
    """Send a line on a non-blocking socket, and return whether all of it was sent."""
    try:
        return link.send(line) == len(line)
    except OSError:
        return False


def rules(addresses: list[str], port: int, own: int | None) -> str:
    """Build the nftables rules that fence a server, that is, cut this host's connections with it.

    They reset connections to the fenced server, except probes, and its connections to the local port `own`. A server
    that resumes must not write to other nodes' drives before its own node has killed it.
    """
    table = [
        f"add table {TABLE}",
        f"flush table {TABLE}",
        f"add chain {TABLE} out {{ type filter hook output priority -5; }}",
        f"add chain {TABLE} in {{ type filter hook input priority -5; }}",
    ]
    for address in addresses:
        family = "ip6" if ":" in address else "ip"
        table.append(
            f"add rule {TABLE} out meta mark != {MARK} {family} daddr {address} tcp dport {port} reject with tcp reset"
        )
        if own:
            table.append(
                f"add rule {TABLE} in {family} saddr {address} tcp dport {own} reject with tcp reset"
            )
    return "\n".join(table) + "\n"


def fence(server: Mapping[str, Any], own: int | None) -> None:
    """Reject new connections to the server, then reset the open ones. Only a reset wakes a client that waits for a
    response.

    `own`: the port of the local server.
    """
    addresses = sorted(
        {
            str(found[4][0])
            for found in socket.getaddrinfo(
                server["address"], server["port"], type=socket.SOCK_STREAM
            )
        }
    )
    command(["nft", "-f", "-"], rules(addresses, server["port"], own))
    for address in addresses:
        command(
            [
                "ss",
                "-KHnt",
                "dst",
                bracketed(address),
                f"( dport = :{server['port']} or sport = :{server['port']} )",
            ]
        )


def lift() -> None:
    command(["nft", "-f", "-"], f"add table {TABLE}\ndelete table {TABLE}\n")


def command(argv: list[str], text: str = "") -> None:
    done = subprocess.run(
        argv,
        input=text,
        capture_output=True,
        text=True,
        check=False,
        timeout=5,
    )
    if done.returncode != 0:
        say(f"{argv[0]} exited with status {done.returncode}: {done.stderr.strip()}")


def at_work(process: int) -> bool:
    """Whether any thread of the process is runnable or waits for disk I/O, in ten samples over half a second."""
    for _look in range(10):
        for path in glob.glob(f"/proc/{process}/task/*/stat"):
            with (
                contextlib.suppress(OSError),
                open(path, encoding="utf-8", errors="replace") as stream,
            ):
                # In /proc/PID/stat the thread's state follows the command name. Split at the last ")", because the name can contain any character.
                if stream.read().rpartition(")")[2].split()[0] in ("R", "D"):
                    return True
        time.sleep(0.05)
    return False


def kill(unit: str, watch: Watch, fenced: bool = False) -> bool:
    """Kill the local MinIO unless it has just started or is busy, and return whether it was killed.

    `fenced`: another node has blocked this server, so it is killed even if busy.
    """
    properties = "MainPID,ActiveState,ActiveEnterTimestampMonotonic"
    try:
        done = subprocess.run(
            ["systemctl", "show", unit, "-p", properties],
            stdout=subprocess.PIPE,
            text=True,
            check=False,
            timeout=5,
        )
    except subprocess.TimeoutExpired:
        say(f"systemd did not report the process of {unit} in time: not killed")
        return False
    shown = dict(line.split("=", 1) for line in done.stdout.splitlines() if "=" in line)
    pid, age = (
        int(shown.get("MainPID", 0)),
        time.monotonic() - int(shown.get("ActiveEnterTimestampMonotonic", 0)) / 1e6,
    )
    if not pid or shown.get("ActiveState") != "active" or age < GRACE:
        return False
    if not fenced and at_work(pid):
        if not watch.spared:
            say(
                f"process {pid} of {unit} does not respond but is busy: not killed. Check for CPU starvation or a hung drive"
            )
        watch.spared = True
        return False
    try:
        os.kill(pid, signal.SIGKILL)
    except ProcessLookupError:
        # The process exited after systemd reported it.
        return False
    say(
        f"killed process {pid} of {unit}: this MinIO server did not respond to health checks while all other servers did"
        + (
            ". Another node had blocked this server, so the server may have old writes pending that would overwrite newer data"
            if fenced
            else ""
        )
    )
    return True


def say(text: str) -> None:
    print(text, flush=True)


def main() -> None:
    with open(sys.argv[1], encoding="utf-8") as stream:
        settings = json.load(stream)
    servers, before = settings["servers"], versions()
    # Read the marker files of the servers that nginx avoids, so that this state survives when the script restarts itself.
    away = set(os.listdir(settings["returning"]))
    watch, voice = Watch(settings, away=away, left_out=set(away)), speak(settings)
    peers = {
        name: Peer(server, settings["gone_after"])
        for name, server in servers.items()
        if name != settings["own"]
    }
    for peer in peers.values():
        peer.start()
    lift()
    # The handler runs between any two instructions, also while a lock is held. So it neither raises nor takes a lock.
    signals: list[int] = []
    signal.signal(signal.SIGTERM, lambda number, _frame: signals.append(number))
    # Three threads per server, because a probe of an unreachable host can still be running when the next probe cycle starts.
    with ThreadPoolExecutor(3 * len(servers)) as pool:
        try:
            while not signals and versions() == before:
                begin = time.monotonic()
                look(watch, pool, peers, voice)
                time.sleep(0 if watch.urgent else max(0.0, INTERVAL - (time.monotonic() - begin)))
        finally:
            # Before the pool waits for its probes, one of which may hang in a DNS lookup.
            if watch.fenced:
                lift()
    if signals:
        return
    # The script or its settings changed, so restart with exec, which keeps the PID. To systemd, an exit would look like a crash.
    os.execv(sys.executable, [sys.executable, *sys.argv])


def versions() -> list[float]:
    return [os.stat(path).st_mtime for path in (sys.argv[0], sys.argv[1])]


def speak(settings: Mapping[str, Any]) -> Voice | None:
    """Start reporting this node's unreachable servers to the other watchdogs. Returns None on a host that is only a load balancer."""
    if not settings["own"]:
        return None
    port = settings["servers"][settings["own"]]["vote_port"]
    try:
        voice = Voice(port)
    except OSError as error:
        # Keep running although the port cannot be opened, so that a hung local MinIO is still killed. This node then cannot vote on blocking another server.
        say(
            f"cannot listen on port {port} to tell other watchdogs which servers this node cannot reach: {error}. Free the port or set minio_watchdog_vote_port"
        )
        return None
    voice.start()
    return voice


def look(
    watch: Watch, pool: ThreadPoolExecutor, peers: Mapping[str, Peer], voice: Voice | None = None
) -> None:
    """Probe all servers once, and act on the results."""
    settings, servers, own = watch.settings, watch.settings["servers"], watch.settings["own"]
    tell = voice.tell if voice else lambda *_view: None
    balancer = described(settings["balancer"])
    drained = os.listdir(balancer["directory"]) if balancer else []

    def question(name: str) -> Answer:
        # For a server that it blocks or avoids, a load balancer probes write quorum instead of liveness, to know when the server can serve again.
        useful = not own if name == watch.fenced else balancer and name in watch.away
        known = watch.tracks.get(name, Track()).patched is not None
        timeout = PULSE if name in peers and peers[name].gone else settings["timeout"]
        return ask(
            servers[name],
            timeout,
            CLUSTER if useful and known else LIVE,
            settings["tls"],
            watch.links[name],
        )

    asked = {name: pool.submit(question, name) for name in servers}
    watch.note({name: answered(future, peers.get(name)) for name, future in asked.items()}, drained)
    # Send the list of unreachable servers to the other watchdogs first, because they might be waiting for this node's vote to block one.
    tell(watch.unreachable, watch.fenced)
    views = {name: peer.says("unreachable") for name, peer in peers.items()}
    if balancer:
        known = {**views, own: watch.unreachable} if own else views
        watch.compare(
            {name: view for name, view in known.items() if watch.tracks[name].last == ANSWERS},
            drained,
        )
    leave_out(watch, watch.returning(drained, balancer["groups"]) if balancer else set())
    # Kill the local MinIO if another node has blocked it as hung (that node then also refuses our probes). Its pending writes could overwrite newer data.
    if own and any(
        own in (peer.says("fenced") or [])
        for name, peer in peers.items()
        if watch.tracks[name].last == REFUSES
    ):
        act(watch, "kill fenced", own)
    suspect = watch.suspect
    if suspect:
        watch.hear({name: view for name, view in views.items() if name != suspect})
        if (
            not watch.agreed
            and not watch.fenced
            and watch.tracks[suspect].alone == settings["fence_after"]
        ):
            say(
                f"server {suspect} does not respond to this node, but no majority of the nodes reports it unreachable: not fenced (its connections stay open)"
            )
    act(watch, *watch.decide(time.monotonic()))
    tell(watch.unreachable, watch.fenced)


def answered(question: Future[Answer], peer: Peer | None) -> Answer:
    """Wait for a probe's result, but give up once the server's host stops accepting TCP connections. A response that has arrived is always used."""
    while not wait([question], PULSE).done:
        if peer and peer.gone:
            return Answer(GONE)
    answer = question.result()
    return Answer(GONE) if answer.kind == SILENT and peer and peer.gone else answer


def described(path: str | None) -> dict[str, Any] | None:
    """The settings of the local load balancer, or None if none is installed."""
    try:
        with open(path or os.devnull, encoding="utf-8") as stream:
            settings = json.load(stream)
        return settings if os.path.isdir(settings["directory"]) else None
    except (FileNotFoundError, ValueError):
        return None


def leave_out(watch: Watch, wanted: set[str]) -> None:
    """Make nginx avoid exactly the servers in `wanted`, with one marker file for each.

    nginx checks the files on each request, without a reload. systemd removes them when the watchdog exits.
    """
    for name in sorted(wanted - watch.left_out):
        with open(os.path.join(watch.settings["returning"], name), "w", encoding="utf-8"):
            pass
        why = (
            "has clock skew against all other servers"
            if name == watch.astray
            else "cannot reach another server"
            if watch.tracks.get(name, Track()).parted
            else "is down"
        )
        say(
            f"server {name} {why}: it gets no requests until it has reported write quorum for some seconds"
        )
    for name in sorted(watch.left_out - wanted):
        os.unlink(os.path.join(watch.settings["returning"], name))
        say(f"{name} gets requests again")
    watch.left_out = wanted


def act(watch: Watch, verb: str, name: str) -> None:
    """Carry out one action: kill the local server, fence a server (block connections to it), or lift the fence."""
    if verb.startswith("kill") and kill(
        watch.settings["unit"], watch, fenced=verb == "kill fenced"
    ):
        watch.killed = time.monotonic()
    elif verb == "fence":
        watch.fenced, watch.doubted = name, 0
        say(
            f"fenced {name}: connections to this server are blocked, because it missed {watch.tracks[name].alone} health checks while all others responded"
        )
        own = watch.settings["own"]
        fence(
            watch.settings["servers"][name], watch.settings["servers"][own]["port"] if own else None
        )
    elif verb == "lift":
        watch.fenced = None
        lift()
        if watch.settings["balancer"]:
            # The local MinIO can connect to the unblocked server at once, but nginx sends it no client requests until it is healthy.
            watch.away.add(name)
        say(
            f"lifted the fence: connections to server {name} are allowed, because "
            + (
                "the server is reachable again"
                if not watch.tracks[name].silent
                else "only a minority of the nodes cannot reach the server"
            )
        )


if __name__ == "__main__":
    main()
