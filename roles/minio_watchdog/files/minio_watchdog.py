# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a server that says nothing into a dead one, because a MinIO cluster waits for the silent and goes on without the dead.

Runs on every node and balancer and asks every server for its liveness, each on a connection of its own. A server is silent when it
neither answers nor refuses. Five times a second the other nodes' watchdogs say what they see. A host that says nothing and does not even
take connections is gone: without power, or cut off. When exactly one server is silent and all others answer,

- the silent server's own node kills it, so that systemd starts another one, unless it is at work: a server that has too little
  processor or waits for a drive is slow, not frozen;
- every other node fences a server whose host is gone, and with `fence` any silent one: it resets the connections with it and refuses new
  ones, until it answers again. More than half of the cluster's nodes must see the same before;
- the fenced server's own node kills it as soon as it can speak with the others again: the server still has writes that clients had sent to
  it. The balancers have repeated them on other nodes, and their objects may have been overwritten or deleted since;
- a balancer fences it without asking, because that parts no nodes.

Nothing is done while a second server does not answer, and never to two at once.

On a balancer it also keeps requests from servers that come back: one that has refused gets none until it has said for long enough that
it has its write quorum. A server that starts looks for its peers' drives once, and those of peers that start with it only seconds later;
until then it takes objects for missing that are on them. The patched server connects them at once,
and waits less. It keeps requests from servers that cannot reach a peer while another server
reaches all, because they wait for that peer. And it keeps requests from the one server whose clock differs from all others', by the dates
of its answers: such a server refuses signed requests, or gives its writes a time that makes them older than what they replace.

Settings (argv 1) are a JSON file:

    {"servers": {"minio1": {"address": "198.51.100.11", "port": 9000, "vote_port": 9146}, ...}, "own": "minio1" or null,
     "unit": "minio.service", "tls": true, "fence": true, "timeout": 1.5, "gone_after": 5, "kill_after": 3, "fence_after": 4,
     "lift_after": 3, "settle": 17, "clock": 10, "balancer": "/etc/nginx/minio_lb.json" or null, "returning": "/run/nginx_minio_returning"}

timeout and clock are in seconds, gone_after is a number of connections in a row, the others are numbers of questions. `balancer` is what
the role minio_lb says of itself, and in `returning` nginx looks for a file with the name of each server that gets no requests. Whoever
connects to the vote_port of a node is told whom it cannot reach, and whom it fences; nothing is read from there. When its settings file or
program changes, the process starts the program again. Standard library and Python 3.9 only; needs nft and ss.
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
# Seconds between two kills, and that a server must have been ready before the first: it may be busy with its start, and has no old writes.
REST = 60.0
GRACE = 20.0
# Times in a row that a server must have been parted from a peer until it gets no requests: the others may notice later that a host is gone.
PARTED = 3
# Times in a row that the patched server must have answered well, at most. It is known by a header of its liveness check.
PATCHED_SETTLE, PATCHED = 5, b"\nx-minio-repair-pending:"
# Questions on one connection, because a TLS handshake costs forty times as much as a question. A server that takes no new connections is
# ill, too, so it must not be many.
QUESTIONS = 10
# Rounds that follow each other without a pause when a host has gone.
URGENT = 5
# Seconds between two words of a watchdog to the others, and between two connections with one that says nothing; how long these may take.
PULSE = 0.2
# Whom a watchdog speaks to at once: fewer than it may have open files.
LISTENERS = 500
# Seconds for which a node's view counts, two rounds: one that thaws tells its old view first.
FRESH = 7.0
LIVE, CLUSTER = "/minio/health/live", "/minio/health/cluster"
TABLE = "inet minio_watchdog"
# The watchdog's own questions pass the fence by this mark.
MARK = 0x6D696E
# An open connection, and how often the server was asked on it.
Link = tuple[socket.socket, int]
ANSWERS, REFUSES, SILENT, GONE, UNKNOWN = "answers", "refuses", "silent", "gone", "unknown"
# The kernel's words for a host that is gone.
UNREACHABLE = (errno.EHOSTUNREACH, errno.ENETUNREACH, errno.EHOSTDOWN, errno.ETIMEDOUT)


class Answer(NamedTuple):
    """What a server says: its kind, its HTTP status (0: none), and the seconds by which its clock is ahead of this host's monotonic one.

    `patched`: whether it is the patched server; None if this answer cannot tell.
    """

    kind: str
    status: int = 0
    ahead: float | None = None
    patched: bool | None = None


@dataclass
class Track:
    """A server's last answer, and how often in a row it was silent, its host was gone, it was silent while all others answered, it
    answered well, and it could not reach a peer while another server reached all."""

    last: str = UNKNOWN
    silent: int = 0
    gone: int = 0
    alone: int = 0
    good: int = 0
    parted: int = 0
    # None until the process that runs now has answered a liveness check.
    patched: bool | None = None

    def has_answered(self, times: int) -> bool:
        """Whether it has answered well so often in a row, or often enough for the patched server."""
        return self.good >= (min(times, PATCHED_SETTLE) if self.patched else times)


@dataclass
class Watch:
    """What is known and what has been done.

    `spared`: the own server is silent but at work, and this has been said.
    `agreed`: in this round a majority cannot reach the suspect; `doubted`: rounds without it.
    `away`: servers that have refused, or had another time, and have not been of use for long enough since.
    `left_out`: those that get no requests for it. `astray`: the one whose clock differs in this round.
    `links`: the connections on which the servers are asked.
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
        """Keep one round's answers. Who drained a server sees to it himself that it is of use again."""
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
            # Only while all others answer: else this host may be the one that is cut off.
            track.alone = track.alone + 1 if track.silent and quiet == [name] else 0
            track.good = track.good + 1 if answer.status == 200 and name != self.astray else 0
            # A host that lost its power is silent, and may be back before anybody has heard it refuse.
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
        """Whom this host cannot reach: what it tells the others. A fence says so until it is lifted."""
        return [
            name
            for name, track in self.tracks.items()
            if name == self.fenced or track.gone or track.silent >= self.settings["fence_after"]
        ]

    @property
    def urgent(self) -> bool:
        """Whether a host has just gone: all clients may wait for it until a majority has noticed."""
        return any(0 < track.gone < URGENT for track in self.tracks.values())

    def ripe(self, track: Track) -> bool:
        """Whether a server has said nothing for long enough to be fenced, while all others answered."""
        return bool(track.gone and track.alone) or (
            self.settings["fence"] and track.alone >= self.settings["fence_after"]
        )

    @property
    def suspect(self) -> str | None:
        """The server about which the others must be asked before this host fences it, or goes on fencing it."""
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
        """Keep what the other nodes say about the suspect."""
        self.agreed = majority(self.suspect or "", self.settings["own"], self.tracks, views)
        self.doubted = 0 if self.agreed else self.doubted + 1

    def compare(
        self, views: Mapping[str, Collection[str] | None], drained: Collection[str] = ()
    ) -> None:
        """Keep requests from servers that wait for a peer, as long as there is one that reaches all and that all reach."""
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
        """The servers to keep requests from because they were away: as many as nginx is prepared for, and none when no other serves."""
        kept = set(drained)
        if not any(
            track.good for name, track in self.tracks.items() if name not in self.away | kept
        ):
            return set()
        fitting = [set(group) for group in groups if kept <= set(group) <= kept | self.away]
        return max(fitting, key=len, default=kept) - kept

    def decide(self, now: float) -> tuple[str, str]:
        """What to do next, and to which server: ("kill" | "fence" | "lift" | "", name). Pure."""
        own = self.settings["own"]
        if self.fenced:
            track = self.tracks[self.fenced]
            # Nodes: one that is dead needs no fence, one that starts needs its peers, and a minority must not part the cluster.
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
    """The one server whose clock differs from every other's by more than `limit` seconds while the others, two or more, agree."""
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
    """Whether more than half of the cluster's nodes cannot reach the suspect: this one, and those whose view says so.

    `views` are the unreachable of each node that was asked, None where it did not answer. What the suspect says does not count.
    """
    agreeing = {
        own,
        *(node for node, view in views.items() if view is not None and suspect in view),
    } - {suspect}
    return 2 * len(agreeing & set(servers)) > len(servers)


def bracketed(address: str) -> str:
    """As a URL and ss want it: an address of IPv6 in brackets."""
    return f"[{address}]" if ":" in address else address


def ask(
    server: Mapping[str, Any], timeout: float, path: str, tls: bool, kept: list[Link]
) -> Answer:
    """What the server says within `timeout` seconds. `kept` has the connection of an earlier question, if any, and takes that of this one."""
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
        # A TLS error is an answer; a refused or reset connection is the kernel's, on behalf of a process that is gone.
        answer = Answer(
            ANSWERS
            if isinstance(error, ssl.SSLError)
            else SILENT
            if error.errno in UNREACHABLE
            else REFUSES
        )
    # Without a body nothing is left to read.
    if link and answer.status == 200 and head.endswith(b"\r\n\r\n") and asked + 1 < QUESTIONS:
        kept.append((link, asked + 1))
        return answer
    if link:
        link.close()
    # The server may have closed no more than this connection.
    again = asked and not answer.status and answer.kind != SILENT
    return ask(server, deadline - time.monotonic(), path, tls, kept) if again else answer


def connect(server: Mapping[str, Any], deadline: float, tls: bool) -> socket.socket:
    """A new connection to the server, which passes the fence."""
    family, kind, protocol, _name, address = socket.getaddrinfo(
        server["address"], server["port"], type=socket.SOCK_STREAM
    )[0]
    link = socket.socket(family, kind, protocol)
    try:
        with contextlib.suppress(OSError):
            # Where the kernel knows no marks (an emulated host) it knows no fence either, and the server is not to blame.
            link.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, MARK)
        link.settimeout(left(deadline))
        link.connect(address)
        link.settimeout(left(deadline))
        # Whose certificate it is does not matter: nothing secret is said, and a wrong one is a sign of life too.
        return ssl._create_unverified_context().wrap_socket(link) if tls else link
    except OSError:
        link.close()
        raise


def left(deadline: float) -> float:
    """Seconds that a socket may still wait; it takes 0 for "do not wait"."""
    return max(0.01, deadline - time.monotonic())


def clock(head: bytes) -> float | None:
    """By how many seconds the date of an answer is ahead of this host's monotonic clock, which nobody sets; None without a date."""
    date = re.search(rb"^date: *(.+?)\r?$", head, re.IGNORECASE | re.MULTILINE)
    try:
        return (
            parsedate_to_datetime(date[1].decode()).timestamp() - time.monotonic() if date else None
        )
    except (TypeError, ValueError):
        return None


class Peer(threading.Thread):
    """Another node's watchdog, listened to all the time. `missed`: how often in a row its host took no connection.

    Nothing is concluded before it was heard for the first time: a firewall may be in the way.
    """

    def __init__(self, server: Mapping[str, Any], gone_after: int) -> None:
        super().__init__(daemon=True)
        self.address, self.gone_after = (server["address"], server["vote_port"]), gone_after
        self.missed, self.view, self.since = float("-inf"), {}, float("-inf")

    @property
    def gone(self) -> bool:
        return self.missed >= self.gone_after

    def says(self, about: str) -> list[str] | None:
        """Whom this node cannot reach (`unreachable`), or fences (`fenced`); None when its watchdog does not say, or said it long ago."""
        view = self.view.get(about) if time.monotonic() - self.since <= FRESH else None
        return [str(name) for name in view] if isinstance(view, list) else None

    def run(self) -> None:
        while True:
            begin = time.monotonic()
            self.look()
            time.sleep(max(0.0, PULSE - (time.monotonic() - begin)))

    def look(self) -> None:
        """Connect, and listen for as long as the other one speaks."""
        try:
            link = socket.create_connection(self.address, timeout=PULSE)
        except OSError as error:
            # One that refuses is there, and a name that is not found says nothing.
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
    """Tells whoever is connected whom this host cannot reach and whom it fences: a line of JSON at once, and another one at each pulse.

    Reads nothing, so there is nothing to be attacked with.
    """

    def __init__(self, port: int) -> None:
        super().__init__(daemon=True)
        both = socket.has_dualstack_ipv6()
        # While the host's programs are frozen its kernel goes on to take connections, so that it does not seem to be gone.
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
            # Whoever was dropped connects again.
            listeners = (listeners + [link for link in told if heard(link, line)])[-LISTENERS:]


def heard(link: socket.socket, line: bytes) -> bool:
    """Whether the line could be sent without waiting."""
    try:
        return link.send(line) == len(line)
    except OSError:
        return False


def rules(addresses: list[str], port: int, own: int | None) -> str:
    """The fence: who speaks to the server's port is reset at once, but for the watchdog's questions, and so is the server at the port `own`.

    A server that thaws must not reach the other nodes' drives before its own node has killed it.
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
    """Refuse the server from now on, then reset what waits for it: nothing else wakes a reader that has sent all it had to.

    own: port of this host's own server.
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
        say(f"{argv[0]} ended with {done.returncode}: {done.stderr.strip()}")


def at_work(process: int) -> bool:
    """Whether a thread of the process runs, wants a processor or waits for a drive, in one of ten looks within half a second."""
    for _look in range(10):
        for path in glob.glob(f"/proc/{process}/task/*/stat"):
            with (
                contextlib.suppress(OSError),
                open(path, encoding="utf-8", errors="replace") as stream,
            ):
                # The name in brackets may hold anything.
                if stream.read().rpartition(")")[2].split()[0] in ("R", "D"):
                    return True
        time.sleep(0.05)
    return False


def kill(unit: str, watch: Watch, fenced: bool = False) -> bool:
    """Kill the unit's server, unless it is young or at work; whether it was. One that was fenced must go though it is at work."""
    done = subprocess.run(
        [
            "systemctl",
            "show",
            unit,
            "-p",
            "MainPID",
            "-p",
            "ActiveState",
            "-p",
            "ActiveEnterTimestampMonotonic",
        ],
        stdout=subprocess.PIPE,
        text=True,
        check=False,
        timeout=5,
    )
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
                f"process {pid} of {unit} is silent but at work: not killed. Look for what takes its processors, or for a drive that hangs"
            )
        watch.spared = True
        return False
    os.kill(pid, signal.SIGKILL)
    say(
        f"killed process {pid} of {unit}: it did not answer while all others did"
        + (", and may have old writes" if fenced else "")
    )
    return True


def say(text: str) -> None:
    print(text, flush=True)


def main() -> None:
    with open(sys.argv[1], encoding="utf-8") as stream:
        settings = json.load(stream)
    servers, before = settings["servers"], versions()
    # Servers that the program kept requests from before it started itself again.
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
    signal.signal(signal.SIGTERM, lambda *_arguments: sys.exit(0))
    try:
        # A question to a host that is gone may still wait when the next one is asked.
        with ThreadPoolExecutor(3 * len(servers)) as pool:
            while versions() == before:
                begin = time.monotonic()
                look(watch, pool, peers, voice)
                time.sleep(0 if watch.urgent else max(0.0, INTERVAL - (time.monotonic() - begin)))
    finally:
        if watch.fenced:
            lift()
    # For systemd the process goes on: one that ends and is started again looks like one that does not stay up.
    os.execv(sys.executable, [sys.executable, *sys.argv])


def versions() -> list[float]:
    return [os.stat(path).st_mtime for path in (sys.argv[0], sys.argv[1])]


def speak(settings: Mapping[str, Any]) -> Voice | None:
    """What tells the other nodes; None on a balancer."""
    if not settings["own"]:
        return None
    port = settings["servers"][settings["own"]]["vote_port"]
    try:
        voice = Voice(port)
    except OSError as error:
        # Killing must go on; without this node's view the others fence less, not more.
        say(
            f"cannot tell the other nodes what this one sees, port {port}: {error}. Free it or set minio_watchdog_vote_port"
        )
        return None
    voice.start()
    return voice


def look(
    watch: Watch, pool: ThreadPoolExecutor, peers: Mapping[str, Peer], voice: Voice | None = None
) -> None:
    """One round of questions, and what follows from it."""
    settings, servers, own = watch.settings, watch.settings["servers"], watch.settings["own"]
    tell = voice.tell if voice else lambda *_view: None
    balancer = described(settings["balancer"])
    drained = os.listdir(balancer["directory"]) if balancer else []

    def question(name: str) -> Answer:
        # Who is fenced or was away must be of use again, as far as this host can tell, before it gets requests.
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
    # Before this host judges, because the others may be about to.
    tell(watch.unreachable, watch.fenced)
    views = {name: peer.says("unreachable") for name, peer in peers.items()}
    if balancer:
        known = {**views, own: watch.unreachable} if own else views
        watch.compare(
            {name: view for name, view in known.items() if watch.tracks[name].last == ANSWERS},
            drained,
        )
    leave_out(watch, watch.returning(drained, balancer["groups"]) if balancer else set())
    # A fence refuses this host's questions, too.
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
            say(f"{suspect} is silent here, but no majority of the nodes says so: not fenced")
    act(watch, *watch.decide(time.monotonic()))
    tell(watch.unreachable, watch.fenced)


def answered(question: Future[Answer], peer: Peer | None) -> Answer:
    """What the server says. An answer counts in any case; a host that is gone is not waited for."""
    while not wait([question], PULSE).done:
        if peer and peer.gone:
            return Answer(GONE)
    answer = question.result()
    return Answer(GONE) if answer.kind == SILENT and peer and peer.gone else answer


def described(path: str | None) -> dict[str, Any] | None:
    """What nginx is prepared for; None where this host is no balancer, or not yet."""
    try:
        with open(path or os.devnull, encoding="utf-8") as stream:
            settings = json.load(stream)
        return settings if os.path.isdir(settings["directory"]) else None
    except (FileNotFoundError, ValueError):
        return None


def leave_out(watch: Watch, wanted: set[str]) -> None:
    """Let nginx know. Each request looks for the files, so nothing is reloaded; systemd removes them when this process ends."""
    for name in sorted(wanted - watch.left_out):
        with open(os.path.join(watch.settings["returning"], name), "w", encoding="utf-8"):
            pass
        why = (
            "has another time than all others"
            if name == watch.astray
            else "cannot reach another server"
            if watch.tracks.get(name, Track()).parted
            else "refuses"
        )
        say(f"{name} {why}: it gets no requests until it has had its write quorum for some seconds")
    for name in sorted(watch.left_out - wanted):
        os.unlink(os.path.join(watch.settings["returning"], name))
        say(f"{name} gets requests again")
    watch.left_out = wanted


def act(watch: Watch, verb: str, name: str) -> None:
    """Do what was decided."""
    if verb.startswith("kill") and kill(
        watch.settings["unit"], watch, fenced=verb == "kill fenced"
    ):
        watch.killed = time.monotonic()
    elif verb == "fence":
        watch.fenced, watch.doubted = name, 0
        say(
            f"fenced {name}: it was silent {watch.tracks[name].alone} times while all others answered"
        )
        own = watch.settings["own"]
        fence(
            watch.settings["servers"][name], watch.settings["servers"][own]["port"] if own else None
        )
    elif verb == "lift":
        watch.fenced = None
        lift()
        if watch.settings["balancer"]:
            # The peers need it at once. Clients wait, as for any server that comes back, until it is of use again.
            watch.away.add(name)
        say(
            f"lifted the fence: {name} "
            + (
                "is not silent any more"
                if not watch.tracks[name].silent
                else "is silent for a minority only"
            )
        )


if __name__ == "__main__":
    main()
