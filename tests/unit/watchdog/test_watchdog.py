"""Tests for the watchdog's health checks, and for when it kills a hung MinIO server, blocks traffic to it (a fence), or unblocks it."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from concurrent.futures import Future, ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from roles.minio_watchdog.files import minio_watchdog as watchdog

SETTINGS = {
    "own": "minio1",
    "fence": True,
    "kill_after": 3,
    "fence_after": 4,
    "lift_after": 3,
    "settle": 5,
    "clock": 10,
}
NAMES = ["minio1", "minio2", "minio3"]
A, R, S = (
    watchdog.Answer(watchdog.ANSWERS, 200),
    watchdog.Answer(watchdog.REFUSES),
    watchdog.Answer(watchdog.SILENT),
)
ILL, G = watchdog.Answer(watchdog.ANSWERS, 503), watchdog.Answer(watchdog.GONE)


def after(rounds, own="minio1", fenced=None, killed=float("-inf"), views=None, **settings):
    """Feed health check results to a watchdog, and return its decision as (action, server).

    Each item of `rounds` has one result each for minio1, minio2 and minio3.
    `views`: the servers that each other node reports as unreachable. By default they all report the unresponsive server.
    """
    watch = watchdog.Watch({**SETTINGS, "own": own, **settings}, fenced=fenced, killed=killed)
    for answers in rounds:
        watch.note(dict(zip(NAMES, answers)))
        if watch.suspect:
            watch.hear(
                {name: [watch.suspect] for name in NAMES if name != own} if views is None else views
            )
    return watch.decide(now=1000.0)


@pytest.mark.parametrize(
    ("rounds", "decision"),
    [
        ([(A, A, A)] * 9, ("", "")),
        ([(A, A, S)] * 3, ("", "")),
        ([(A, A, S)] * 4, ("fence", "minio3")),
        ([(A, A, S)] * 3 + [(A, A, A), (A, A, S)], ("", "")),
        ([(A, A, R)] * 9, ("", "")),
        ([(S, A, A)] * 2, ("", "")),
        ([(S, A, A)] * 3, ("kill", "minio1")),
        # The watchdog neither kills nor blocks a server while a second server is unresponsive, or right after that one recovers.
        ([(A, S, S)] * 9, ("", "")),
        ([(A, R, S)] * 9, ("", "")),
        ([(S, A, R)] * 9, ("", "")),
        ([(S, S, S)] * 9, ("", "")),
        ([(A, S, S)] * 9 + [(A, S, A)], ("", "")),
    ],
)
def test_watchdog_kills_or_firewalls_a_hung_server_only_if_all_other_servers_respond(
    rounds, decision
):
    assert after(rounds) == decision


def test_load_balancer_blocks_traffic_to_a_hung_server_instead_of_killing_it():
    assert after([(S, A, A)] * 4, own=None) == ("fence", "minio1")


@pytest.mark.parametrize("own", ["minio1", None])
def test_watchdog_firewalls_an_unreachable_host_even_if_firewalling_hung_servers_is_off(own):
    assert after([(A, A, S)] * 9, own=own, fence=False) == ("", "")
    assert after([(A, A, G)], own=own, fence=False) == ("fence", "minio3")
    # The watchdog does not firewall an unreachable host if that host is back, if a second host is unreachable too, or if most nodes still reach it.
    assert after([(A, A, G), (A, A, S)], own=own, fence=False) == ("", "")
    assert after([(A, G, G)] * 9, own=own, fence=False) == ("", "")
    assert after([(A, A, G)], own="minio2", fence=False, views={"minio1": []}) == ("", "")


def test_health_checks_repeat_without_delay_right_after_a_host_becomes_unreachable():
    watch = watchdog.Watch(SETTINGS)
    urgent = []
    for answers in [(A, A, A), (A, A, S)] + [(A, A, G)] * watchdog.URGENT:
        watch.note(dict(zip(NAMES, answers)))
        urgent.append(watch.urgent)
    assert urgent == [False, False] + [True] * (watchdog.URGENT - 1) + [False]


def test_hung_server_is_not_killed_again_before_the_minimum_interval_has_passed():
    assert after([(A, A, S)] * 9, fence=False) == ("", "")
    assert after([(S, A, A)] * 9, killed=1000.0 - watchdog.REST + 1) == ("", "")
    assert after([(S, A, A)] * 9, killed=1000.0 - watchdog.REST) == ("kill", "minio1")


@pytest.mark.parametrize(
    ("rounds", "own", "decision"),
    [
        ([(A, A, A)] * 2, "minio1", ("", "")),
        ([(A, A, A)] * 3, "minio1", ("lift", "minio3")),
        ([(A, A, A)] * 2 + [(A, A, S)], "minio1", ("", "")),
        # A node's watchdog removes its firewall block of a server once that server refuses connections, which means that the hung process is gone. A load
        # balancer's watchdog waits until the server is healthy.
        ([(A, A, R)], "minio1", ("lift", "minio3")),
        ([(A, A, R)], None, ("", "")),
        ([(A, A, ILL)] * 9, None, ("", "")),
        # While the watchdog blocks traffic to one hung server, it does not block a second one.
        ([(A, S, S)] * 9, "minio1", ("", "")),
        ([(A, S, ILL)] * 9, "minio1", ("", "")),
    ],
)
def test_firewall_block_of_a_hung_server_is_lifted_when_it_responds_again(rounds, own, decision):
    assert after(rounds, own=own, fenced="minio3") == decision


@pytest.mark.parametrize(
    ("views", "decision"),
    [
        # minio1 cannot reach minio3. It blocks minio3 only if minio2 also reports minio3 as unreachable.
        ({"minio2": ["minio3"]}, ("fence", "minio3")),
        ({"minio2": []}, ("", "")),
        ({"minio2": ["minio1"]}, ("", "")),
        # If no other node responds, minio1's watchdog blocks no server, because minio1 itself could be the isolated node.
        ({"minio2": None}, ("", "")),
        ({}, ("", "")),
        # A vote to block minio3 counts only if it comes from another node of the cluster: not from minio3 itself, and not from an unknown host.
        ({"minio2": [], "minio3": ["minio3"]}, ("", "")),
        ({"minio2": [], "minio9": ["minio3"]}, ("", "")),
    ],
)
def test_node_blocks_a_peer_only_if_a_majority_of_nodes_cannot_reach_it(views, decision):
    assert after([(A, A, S)] * 4, views=views) == decision


@pytest.mark.parametrize(
    ("nodes", "agreeing", "fences"),
    [
        (3, 2, True),
        (3, 1, False),
        (4, 2, False),
        (4, 3, True),
        (5, 2, False),
        (5, 3, True),
        (2, 1, False),
    ],
)
def test_watchdog_vote_to_firewall_a_server_needs_a_majority_of_all_nodes_not_just_reachable(
    nodes, agreeing, fences
):
    servers = [f"minio{number}" for number in range(1, nodes + 1)]
    suspect = servers[-1]
    views = {
        name: [suspect] if number < agreeing else None
        for number, name in enumerate(servers[1:-1], start=1)
    }
    assert watchdog.majority(suspect, "minio1", servers, views) is fences


def cluster_after(rounds, lost):
    """Simulate three nodes, of which the pairs in `lost` cannot reach each other. Return each node's watchdog decision after `rounds` health checks."""
    watches = {own: watchdog.Watch({**SETTINGS, "own": own}) for own in NAMES}
    decisions = {}
    for _round in range(rounds):
        for own, watch in watches.items():
            watch.note({name: S if {own, name} in lost else A for name in NAMES})
        for own, watch in watches.items():
            if watch.suspect:
                watch.hear(
                    {
                        name: None if {own, name} in lost else watches[name].unreachable
                        for name in NAMES
                        if name not in (own, watch.suspect)
                    }
                )
            decisions[own] = watch.decide(1000.0)
    return decisions


def test_watchdogs_firewall_neither_node_if_only_the_link_between_two_nodes_is_broken():
    assert cluster_after(9, lost=[{"minio2", "minio3"}]) == dict.fromkeys(NAMES, ("", ""))


def test_isolated_node_is_blocked_by_its_peers_but_does_not_block_them():
    lost = [{"minio1", "minio3"}, {"minio2", "minio3"}]
    assert cluster_after(4, lost) == {
        "minio1": ("fence", "minio3"),
        "minio2": ("fence", "minio3"),
        "minio3": ("", ""),
    }


def test_firewall_block_of_a_server_is_lifted_after_three_checks_without_a_majority_for_it():
    silent = [(A, A, S)]
    assert after(silent * 9, fenced="minio3") == ("", "")
    assert after(silent * 2, fenced="minio3", views={"minio2": None}) == ("", "")
    assert after(silent * 3, fenced="minio3", views={"minio2": None}) == ("lift", "minio3")
    assert after(silent * 3, fenced="minio3", views={"minio2": []}) == ("lift", "minio3")
    # A load balancer keeps blocking a hung server even if the nodes do not agree, because its firewall rule cannot cut nodes off from each other.
    assert after(silent * 9, fenced="minio3", own=None, views={}) == ("", "")


def test_load_balancer_blocks_a_hung_server_without_needing_a_majority_of_nodes():
    assert after([(A, A, S)] * 4, own=None, views={}) == ("fence", "minio3")


def test_watchdog_tells_its_peers_that_unresponsive_and_firewalled_servers_are_unreachable():
    watch = watchdog.Watch(SETTINGS)
    for _round in range(4):
        watch.note(dict(zip(NAMES, (A, S, S))))
    assert watch.unreachable == ["minio2", "minio3"] and watch.suspect is None
    watch.fenced = "minio3"
    watch.note(dict(zip(NAMES, (A, A, A))))
    assert watch.unreachable == ["minio3"]


def test_watchdog_holds_no_vote_on_a_load_balancer_or_if_firewalling_servers_is_disabled():
    for settings in ({"fence": False}, {"own": None}):
        watch = watchdog.Watch({**SETTINGS, **settings})
        for _round in range(9):
            watch.note(dict(zip(NAMES, (A, A, S))))
        assert watch.suspect is None


PAIRS = [
    ["minio1"],
    ["minio2"],
    ["minio3"],
    ["minio1", "minio2"],
    ["minio2", "minio3"],
    ["minio1", "minio3"],
]


def left_out(rounds, drained=(), groups=PAIRS):
    """Feed health check results to a load balancer's watchdog, and return the servers that it keeps out of nginx's rotation."""
    watch = watchdog.Watch({**SETTINGS, "own": None})
    for answers in rounds:
        watch.note(dict(zip(NAMES, answers)), drained)
    return watch.returning(drained, groups)


@pytest.mark.parametrize(
    ("rounds", "names"),
    [
        ([(A, A, A)] * 9, set()),
        ([(A, A, R)], {"minio3"}),
        ([(A, A, R)] + [(A, A, A)] * 4, {"minio3"}),
        ([(A, A, R)] + [(A, A, A)] * 5, set()),
        # A recovered server gets requests again only after five consecutive health checks that report write quorum.
        ([(A, A, R)] + [(A, A, A)] * 4 + [(A, A, ILL)] + [(A, A, A)] * 4, {"minio3"}),
        ([(A, A, R)] + [(A, A, ILL)] * 99, {"minio3"}),
        ([(A, R, R)] + [(A, A, A)] * 4, {"minio2", "minio3"}),
        ([(A, R, R), (A, A, R)] + [(A, A, A)] * 4, {"minio3"}),
        # If no other server is healthy, as after a power cut, recovering servers get requests at once.
        ([(R, R, R)] + [(A, A, A)] * 4, set()),
        ([(A, R, R)] + [(A, A, A)] * 3 + [(ILL, A, A)], set()),
        ([(A, R, R)] + [(A, A, A)] * 3 + [(S, A, A)], set()),
        # A server that missed nine health checks gets no requests right after it responds again. A server that missed only two does.
        ([(A, A, S)] * 9 + [(A, A, A)], {"minio3"}),
        ([(A, A, S)] * 2 + [(A, A, A)], set()),
    ],
)
def test_recovered_server_gets_no_requests_until_it_has_been_healthy_for_a_while(rounds, names):
    assert left_out(rounds) == names


def test_server_restarted_while_drained_gets_requests_as_soon_as_draining_ends():
    assert left_out([(A, A, R)] * 3 + [(A, A, A)], drained=["minio3"]) == set()
    watch = watchdog.Watch({**SETTINGS, "own": None})
    for answers in [(A, A, R)] * 3 + [(A, A, A)]:
        watch.note(dict(zip(NAMES, answers)), ["minio3"])
    watch.note(dict(zip(NAMES, (A, A, A))))
    assert watch.returning([], PAIRS) == set()


def test_watchdog_excludes_servers_from_nginx_only_if_an_upstream_group_without_them_exists():
    gone = [(A, R, R)]
    assert left_out(gone, groups=PAIRS[:4]) in ({"minio2"}, {"minio3"})
    assert left_out(gone, groups=[]) == set()
    # minio3 is down but stays in rotation, because no nginx upstream group omits both it and the drained minio1. Excluding it would make nginx fall back to all
    # servers.
    assert left_out([(A, A, R)], drained=["minio1"], groups=PAIRS[:5]) == set()
    assert left_out([(A, A, R)], drained=["minio1"]) == {"minio3"}
    assert left_out(gone, drained=["minio1"]) == set()


@pytest.mark.parametrize(
    ("views", "names"),
    [
        (([], [], []), set()),
        # minio2 and minio3 cannot reach each other. A node that reports a peer as unreachable gets no client requests.
        (([], ["minio3"], ["minio2"]), {"minio2", "minio3"}),
        (([], ["minio3"], []), {"minio2"}),
        (([], None, ["minio2"]), {"minio3"}),
        # minio1 and minio2 both report minio3 as unreachable. No server reaches all of its peers, so none is taken out of the load balancer.
        ((["minio3"], ["minio3"], None), set()),
        ((["minio3"], ["minio3"], []), set()),
    ],
)
def test_node_cut_off_from_a_peer_gets_no_client_requests_while_a_fully_connected_node_exists(
    views, names
):
    watch = watchdog.Watch({**SETTINGS, "own": None})
    for _round in range(watchdog.PARTED):
        assert watch.returning([], PAIRS) == set()
        watch.note(dict(zip(NAMES, (A, A, A))))
        watch.compare(dict(zip(NAMES, views)))
    assert watch.returning([], PAIRS) == names
    for _round in range(SETTINGS["settle"]):
        watch.note(dict(zip(NAMES, (A, A, A))))
        watch.compare(dict.fromkeys(NAMES, []))
    assert watch.returning([], PAIRS) == set()


@pytest.mark.parametrize(("patched", "rounds"), [(True, watchdog.PATCHED_SETTLE), (False, 17)])
def test_patched_minio_gets_requests_sooner_after_an_outage_than_unpatched_minio(patched, rounds):
    watch = watchdog.Watch({**SETTINGS, "own": None, "settle": 17})
    # Simulate an outage in which the server is switched between patched and unpatched MinIO. The wait until it gets requests again must depend on the new
    # build.
    for answer in (A._replace(patched=not patched), R, A._replace(patched=patched), ILL):
        watch.note(dict(zip(NAMES, (A, A, answer))))
    for _round in range(rounds):
        assert watch.returning([], PAIRS) == {"minio3"}
        watch.note(dict(zip(NAMES, (A, A, A))))
    assert watch.returning([], PAIRS) == set()


def told(*clocks):
    """Build one healthy health check result per server, with its clock ahead by the given seconds. None means a response without a Date header."""
    return tuple(A._replace(ahead=ahead) for ahead in clocks)


@pytest.mark.parametrize(
    ("clocks", "name"),
    [
        ((0, 0, 0), None),
        ((0, 2, 3600), "minio3"),
        ((-3600, 2, 0), "minio1"),
        ((5000, 5011, 5000), "minio2"),
        ((0, 0, 10), None),
        # No clock counts as wrong unless it differs from two other clocks that agree with each other.
        ((0, 0, None), None),
        ((0, None, 3600), None),
        ((0, 60, 3600), None),
        ((0, 8, 16), None),
    ],
)
def test_server_clock_counts_as_wrong_only_if_all_other_server_clocks_agree(clocks, name):
    answers = dict(zip(NAMES, told(*clocks)))
    assert watchdog.astray(answers, 10) == name
    assert watchdog.astray(answers, 0) is None


def test_server_with_clock_skew_gets_no_requests_until_its_clock_stays_correct(tmp_path, capsys):
    right, wrong = told(100, 101, 100), told(100, 101, 3700)
    assert left_out([right, wrong]) == {"minio3"}
    # A server with a wrong clock gets no requests, however long it passes its health checks.
    assert left_out([wrong] * 99) == {"minio3"}
    assert left_out([wrong] + [right] * 4) == {"minio3"}
    assert left_out([wrong] + [right] * 5) == set()
    assert left_out([wrong], drained=["minio3"]) == set()
    watch = watchdog.Watch({**SETTINGS, "own": None, "returning": str(tmp_path)})
    watch.note(dict(zip(NAMES, wrong)))
    watchdog.leave_out(watch, watch.returning([], PAIRS))
    assert capsys.readouterr().out.startswith(
        "server minio3 has clock skew against all other servers: it gets no requests until"
    )


def test_server_clock_offset_is_computed_from_the_http_date_header(monkeypatch):
    monkeypatch.setattr(watchdog.time, "monotonic", lambda: 1000.0)
    head = "HTTP/1.1 200 OK\r\nServer: MinIO\r\n{}Content-Length: 0\r\n\r\n"
    assert (
        watchdog.clock(head.format("Date: Mon, 30 Nov 2026 08:00:00 GMT\r\n").encode())
        == 1796025600 - 1000
    )
    assert (
        watchdog.clock(head.format("date:Mon, 30 Nov 2026 08:00:01 GMT\r\n").encode())
        == 1796025601 - 1000
    )
    for other in (
        "",
        "Date: \r\n",
        "Date: Mon, 99 Nov 2026 08:00:00 GMT\r\n",
        "Expires: Mon, 30 Nov 2026 08:00:00 GMT\r\n",
    ):
        assert watchdog.clock(head.format(other).encode()) is None


def test_marker_file_is_written_for_each_server_that_nginx_must_avoid(tmp_path, capsys):
    watch = watchdog.Watch({**SETTINGS, "returning": str(tmp_path)})
    watchdog.leave_out(watch, {"minio2", "minio3"})
    assert {path.name for path in tmp_path.iterdir()} == {"minio2", "minio3"}
    watchdog.leave_out(watch, {"minio3"})
    assert {path.name for path in tmp_path.iterdir()} == {"minio3"}
    watchdog.leave_out(watch, {"minio3"})
    assert capsys.readouterr().out.splitlines() == [
        *(
            f"server {name} is down: it gets no requests until it has reported write quorum for some seconds"
            for name in ("minio2", "minio3")
        ),
        "minio2 gets requests again",
    ]


def test_watchdog_reloads_changed_settings_without_exiting(tmp_path):
    """If the watchdog exited, systemd would count a restart, and a recovering server would get requests too early."""

    class Healthy(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.end_headers()

        def log_message(self, *_arguments) -> None:
            pass

    returning, drained, starts = tmp_path / "returning", tmp_path / "drained", tmp_path / "starts"
    returning.mkdir()
    drained.mkdir()
    balancer, settings, nft = (
        tmp_path / "minio_lb.json",
        tmp_path / "settings.json",
        tmp_path / "nft",
    )
    balancer.write_text(json.dumps({"directory": str(drained), "groups": [["minio2"]]}))
    # This fake nft command counts the watchdog's starts: the watchdog runs nft once at every start, to remove leftover firewall rules.
    nft.write_text(f"#!/bin/sh\necho start >> {starts}\n")
    nft.chmod(0o755)
    with (
        socket.create_server(("127.0.0.1", 0)) as closed,
        HTTPServer(("127.0.0.1", 0), Healthy) as server,
    ):
        threading.Thread(target=server.serve_forever, daemon=True).start()
        ports = {"minio1": server.server_port, "minio2": closed.getsockname()[1]}
        closed.close()
        told = {
            **SETTINGS,
            "own": None,
            "servers": {
                name: {"address": "127.0.0.1", "port": port, "vote_port": 1}
                for name, port in ports.items()
            },
            "unit": "minio.service",
            "tls": False,
            "timeout": 1.5,
            "gone_after": 5,
            "balancer": str(balancer),
            "returning": str(returning),
        }
        settings.write_text(json.dumps(told))
        process = subprocess.Popen(
            [sys.executable, watchdog.__file__, str(settings)],
            stdout=subprocess.PIPE,
            text=True,
            env={**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}"},
        )
        try:
            assert until((returning / "minio2").exists)
            settings.write_text(json.dumps({**told, "timeout": 1}))
            assert until(lambda: starts.read_text().count("start") == 2)
            # Wait for two health check intervals with the new settings.
            time.sleep(2 * watchdog.INTERVAL)
            assert process.poll() is None and (returning / "minio2").exists()
        finally:
            process.terminate()
            said = process.communicate(timeout=10)[0]
        server.shutdown()
    assert process.returncode == 0 and said.count("minio2") == 1, said


def test_sigterm_lets_the_probe_cycle_end_and_then_lifts_the_fence(tmp_path, monkeypatch):
    """An exception from the signal handler could leave a future's lock held, and the pool would never shut down."""
    steps, settings = [], tmp_path / "settings.json"
    servers = {"minio1": {"address": "127.0.0.1", "port": 1, "vote_port": 1}}
    told = {**SETTINGS, "servers": servers, "returning": str(tmp_path / "returning")}
    settings.write_text(json.dumps(told))
    (tmp_path / "returning").mkdir()

    def look(watch, pool, *_others):
        watch.fenced = "minio2"
        pool.submit(lambda: until(lambda: steps.count("lift") == 2) and steps.append("probe ends"))
        signal.raise_signal(signal.SIGTERM)
        steps.append("cycle ends")

    monkeypatch.setattr(sys, "argv", [watchdog.__file__, str(settings)])
    monkeypatch.setattr(watchdog, "look", look)
    monkeypatch.setattr(watchdog, "speak", lambda _settings: None)
    monkeypatch.setattr(watchdog, "lift", lambda: steps.append("lift"))
    monkeypatch.setattr(os, "execv", lambda *_command: steps.append("restart"))
    handler = signal.getsignal(signal.SIGTERM)
    try:
        watchdog.main()
    finally:
        signal.signal(signal.SIGTERM, handler)
    assert steps == ["lift", "cycle ends", "lift", "probe ends"]


def test_watchdog_ignores_missing_or_incomplete_load_balancer_settings(tmp_path):
    settings = tmp_path / "minio_lb.json"
    assert watchdog.described(None) is None and watchdog.described(str(settings)) is None
    settings.write_text("{")
    assert watchdog.described(str(settings)) is None
    settings.write_text(json.dumps({"directory": str(tmp_path / "drained"), "groups": PAIRS}))
    assert watchdog.described(str(settings)) is None
    (tmp_path / "drained").mkdir()
    assert watchdog.described(str(settings))["groups"] == PAIRS


@pytest.mark.parametrize(("balancer", "away"), [(None, set()), ("minio_lb.json", {"minio3"})])
def test_unblocked_server_gets_traffic_from_peers_before_it_gets_client_requests(
    monkeypatch, balancer, away
):
    """When the watchdog lifts its firewall block of a server, the other nodes need that server at once for healing and quorum. Client requests can wait."""
    monkeypatch.setattr(watchdog, "command", lambda *_given: None)
    watch = watchdog.Watch({**SETTINGS, "balancer": balancer}, fenced="minio3")
    watch.note(dict(zip(NAMES, (A, A, A))))
    watchdog.act(watch, "lift", "minio3")
    assert (watch.fenced, watch.away) == (None, away)


@pytest.fixture
def voice():
    speaker = watchdog.Voice(0)
    speaker.start()
    return speaker


def peer(port: int) -> watchdog.Peer:
    return watchdog.Peer({"address": "127.0.0.1", "vote_port": port}, 5)


def until(condition) -> bool:
    """Whether the condition becomes true within 5 seconds."""
    return any(condition() or time.sleep(0.05) for _look in range(100))


def test_watchdog_shares_its_list_of_unreachable_servers_with_peers(voice):
    node = peer(voice.socket.getsockname()[1])
    node.start()
    assert until(lambda: node.missed == 0) and node.says("unreachable") is None
    voice.tell(["minio3"])
    assert until(lambda: node.says("unreachable") == ["minio3"]) and node.says("fenced") == []
    voice.tell(["minio3"], "minio3")
    assert until(lambda: node.says("fenced") == ["minio3"])
    voice.since -= 60
    assert until(lambda: node.says("unreachable") is None)


def test_watchdog_closes_its_oldest_peer_connections_above_the_connection_limit(voice, monkeypatch):
    monkeypatch.setattr(watchdog, "LISTENERS", 3)
    links = [
        socket.create_connection(("127.0.0.1", voice.socket.getsockname()[1]), timeout=5)
        for _link in range(5)
    ]
    streams = [link.makefile("rb") for link in links]
    # Each connection to the watchdog gets its first status line. The two oldest are then closed, so only the three newest get later lines.
    lines = [[stream.readline() for _line in range(9)] for stream in streams]
    assert all(heard[0] for heard in lines) and [bool(heard[-1]) for heard in lines] == [
        False,
        False,
        True,
        True,
        True,
    ]


def test_port_of_a_hung_watchdog_still_accepts_peer_connections_for_a_minute():
    frozen = watchdog.Voice(0)
    with contextlib.ExitStack() as stack:
        for _look in range(int(60 / watchdog.PULSE)):
            stack.enter_context(
                socket.create_connection(("127.0.0.1", frozen.socket.getsockname()[1]), timeout=0.5)
            )


@pytest.mark.parametrize(
    "text",
    [
        b"",
        b"HTTP/1.1 400 Bad Request\r\n\r\n",
        b"[]",
        b'{"unreachable": 7, "age": 0}',
        b'{"unreachable": []}',
    ],
)
def test_malformed_status_message_from_a_peer_watchdog_is_ignored(listener, text):
    def serve() -> None:
        link, _address = listener.accept()
        with link:
            link.sendall(text)

    threading.Thread(target=serve, daemon=True).start()
    node = peer(listener.getsockname()[1])
    node.look()
    assert node.says("unreachable") is None and node.missed == 0


def test_host_counts_as_down_after_consecutive_connection_timeouts():
    with socket.create_server(("127.0.0.1", 0), backlog=0) as server:
        node = peer(server.getsockname()[1])
        # The first connection attempt succeeds: the kernel queues it, although the test server never calls accept(). Later attempts time out.
        node.look()
        assert (node.missed, node.gone, node.says("unreachable")) == (0, False, None)
        for _look in range(5):
            assert not node.gone
            node.look()
        assert node.gone
    # The test server is closed now. A refused connection shows that the host is up, so it no longer counts as down.
    node.look()
    assert not node.gone


def test_watchdog_does_not_count_a_host_as_down_if_it_has_never_reached_it():
    with (
        socket.create_server(("127.0.0.1", 0), backlog=0) as full,
        socket.create_connection(full.getsockname()),
    ):
        node = peer(full.getsockname()[1])
        for _look in range(6):
            node.look()
        assert not node.gone


@pytest.mark.parametrize(
    ("said", "gone", "answer"),
    [(A, True, A), (R, True, R), (S, True, G), (S, False, S), (None, True, G)],
)
def test_watchdog_stops_waiting_for_a_health_check_once_the_host_counts_as_down(said, gone, answer):
    node, question = peer(1), Future()
    node.missed = 5 if gone else 0
    if said:
        question.set_result(said)
    assert watchdog.answered(question, node) == answer


def test_watchdog_logs_a_message_and_continues_if_its_port_is_already_in_use(voice, capsys):
    taken = {
        "own": "minio1",
        "fence": True,
        "servers": {"minio1": {"vote_port": voice.socket.getsockname()[1]}},
    }
    assert watchdog.speak(taken) is None
    assert "minio_watchdog_vote_port" in capsys.readouterr().out


@pytest.fixture
def unit(monkeypatch, tmp_path):
    """Return a function that runs a shell command, and makes a fake systemctl report it as the main process of a running unit."""
    started = []

    def start(script: str) -> subprocess.Popen:
        started.append(subprocess.Popen(["sh", "-c", script]))
        program = tmp_path / "systemctl"
        program.write_text(
            f"#!/bin/sh\necho MainPID={started[0].pid}\necho ActiveState=active\necho ActiveEnterTimestampMonotonic=0\n"
        )
        program.chmod(0o755)
        monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
        return started[0]

    yield start
    for process in started:
        process.kill()
        process.wait()


def test_watchdog_kills_a_frozen_minio_process(unit, capsys):
    process = unit("while :; do :; done")
    process.send_signal(signal.SIGSTOP)
    os.waitpid(process.pid, os.WUNTRACED)
    watch = watchdog.Watch({**SETTINGS, "unit": "minio.service"})
    watchdog.act(watch, "kill", "minio1")
    assert process.wait(5) == -signal.SIGKILL and watch.killed > 0
    assert "killed process" in capsys.readouterr().out


def test_watchdog_kills_even_a_busy_minio_process_if_its_peers_have_firewalled_it(unit):
    process = unit("while :; do :; done")
    watchdog.act(watchdog.Watch({**SETTINGS, "unit": "minio.service"}), "kill fenced", "minio1")
    assert process.wait(5) == -signal.SIGKILL


def test_watchdog_keeps_running_if_the_process_exits_just_before_the_kill(unit):
    unit("true").wait()
    watch = watchdog.Watch({**SETTINGS, "unit": "minio.service"})
    watchdog.act(watch, "kill fenced", "minio1")
    assert watch.killed < 0


def test_watchdog_keeps_running_if_systemd_times_out(monkeypatch, capsys):
    def hang(argv, timeout, **_options):
        raise subprocess.TimeoutExpired(argv, timeout)

    monkeypatch.setattr(watchdog.subprocess, "run", hang)
    watch = watchdog.Watch({**SETTINGS, "unit": "minio.service"})
    watchdog.act(watch, "kill fenced", "minio1")
    assert watch.killed < 0 and "not killed" in capsys.readouterr().out


def test_unresponsive_minio_process_is_not_killed_while_it_is_using_cpu(unit, capsys):
    process = unit("while :; do :; done")
    watch = watchdog.Watch({**SETTINGS, "unit": "minio.service"})
    for _round in range(2):
        watchdog.act(watch, "kill", "minio1")
    assert process.poll() is None and watch.killed < 0
    assert capsys.readouterr().out.count("not killed") == 1
    # Once the server responds, the watchdog forgets that it logged "not killed", so that it logs the next incident too.
    watch.note({"minio1": A})
    assert not watch.spared


def test_watchdog_never_kills_or_blocks_a_server_in_a_two_server_cluster():
    watch = watchdog.Watch(SETTINGS)
    for _round in range(9):
        watch.note({"minio1": A, "minio2": S})
    assert watch.decide(1000.0) == ("", "")


@pytest.fixture
def listener():
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield server


def reply(listener, text: bytes) -> None:
    """Accept one connection and send this response."""

    def serve() -> None:
        link, _address = listener.accept()
        with link:
            link.recv(1024)
            link.sendall(text)

    threading.Thread(target=serve, daemon=True).start()


@pytest.mark.parametrize(
    ("text", "answer"),
    [
        (b"HTTP/1.1 200 OK\r\n\r\n", A),
        (b"HTTP/1.1 503 Service Unavailable\r\n\r\n", ILL),
        (b"HTTP/1.1 200 OK\r\nDate: yesterday\r\n\r\n", A),
        (b"", R),
    ],
)
def test_health_check_result_is_derived_from_the_servers_http_response(listener, text, answer):
    reply(listener, text)
    assert (
        watchdog.ask(
            {"address": "127.0.0.1", "port": listener.getsockname()[1]}, 2, "/", tls=False, kept=[]
        )
        == answer
    )


def test_health_checks_reuse_one_connection_until_it_is_closed(listener):
    answers = []

    def serve() -> None:
        for most in (3, 99, 99):
            link, _address = listener.accept()
            answers.append(0)
            with link:
                while answers[-1] < most and link.recv(1024):
                    answers[-1] += 1
                    link.sendall(b"HTTP/1.1 200 OK\r\n\r\n")

    threading.Thread(target=serve, daemon=True).start()
    server, kept, questions = (
        {"address": "127.0.0.1", "port": listener.getsockname()[1]},
        [],
        3 + watchdog.QUESTIONS + 1,
    )
    assert [watchdog.ask(server, 2, "/", False, kept) for _question in range(questions)] == [
        A
    ] * questions
    assert answers == [3, watchdog.QUESTIONS, 1]


@pytest.mark.parametrize(("end", "answer"), [("frozen", S), ("dead", R)])
def test_server_failure_between_two_health_checks_is_detected_by_the_next_check(
    listener, end, answer
):
    server, kept = {"address": "127.0.0.1", "port": listener.getsockname()[1]}, []
    with ThreadPoolExecutor() as pool:
        first = pool.submit(watchdog.ask, server, 2, "/", False, kept)
        link, _address = listener.accept()
        link.recv(1024)
        link.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
        assert first.result() == A and kept
    if end == "dead":
        listener.close()
        link.close()
    assert watchdog.ask(server, 0.3, "/", False, kept) == answer and not kept


def test_health_check_distinguishes_a_hung_server_from_a_refused_connection(listener):
    server = {"address": "127.0.0.1", "port": listener.getsockname()[1]}
    assert watchdog.ask(server, 0.3, "/", tls=True, kept=[]) == S
    assert watchdog.ask(server, 0.3, "/", tls=False, kept=[]) == S
    listener.close()
    assert watchdog.ask(server, 0.3, "/", tls=True, kept=[]) == R


def test_server_that_fails_the_tls_handshake_still_counts_as_responding(listener):
    reply(listener, b"HTTP/1.1 400 Bad Request\r\n\r\n")
    assert (
        watchdog.ask(
            {"address": "127.0.0.1", "port": listener.getsockname()[1]}, 2, "/", tls=True, kept=[]
        ).kind
        == watchdog.ANSWERS
    )


def test_ipv6_address_is_bracketed_in_the_http_host_header_and_in_the_ss_command(monkeypatch):
    """Without brackets around an IPv6 address, MinIO rejects the watchdog's health checks, and the command `ss` cannot match the connections."""
    near, far = socket.socketpair()
    monkeypatch.setattr(watchdog, "connect", lambda *_given: near)
    far.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
    assert watchdog.ask({"address": "2001:db8::11", "port": 9000}, 2, "/", False, []) == A
    assert b"\r\nHost: [2001:db8::11]\r\n" in far.recv(4096)
    commands = []
    monkeypatch.setattr(watchdog, "command", lambda argv, _text="": commands.append(argv))
    watchdog.fence({"address": "2001:db8::11", "port": 9000}, None)
    assert commands[1][:4] == ["ss", "-KHnt", "dst", "[2001:db8::11]"]


def test_health_check_works_on_a_kernel_without_the_so_mark_socket_option(listener, monkeypatch):
    monkeypatch.setattr(watchdog.socket, "SO_MARK", 9999)
    with pytest.raises(OSError), socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, 9999, 1)
    reply(listener, b"HTTP/1.1 200 OK\r\n\r\n")
    assert (
        watchdog.ask(
            {"address": "127.0.0.1", "port": listener.getsockname()[1]}, 2, "/", tls=False, kept=[]
        )
        == A
    )


def test_firewall_rules_for_a_blocked_server_reject_all_traffic_to_it_but_health_checks():
    text = watchdog.rules(["198.51.100.13", "2001:db8::13"], 9000, None)
    assert (
        "ip daddr 198.51.100.13 tcp dport 9000 reject" in text
        and "ip6 daddr 2001:db8::13 tcp dport 9000 reject" in text
    )
    assert text.count(f"meta mark != {watchdog.MARK}") == 2 and "saddr" not in text


@pytest.mark.parametrize("fenced", [["minio1"], [], None])
def test_watchdog_kills_the_local_minio_when_a_peer_reports_having_firewalled_it(
    monkeypatch, fenced
):
    killed = []
    monkeypatch.setattr(watchdog, "ask", lambda name, *_given: A if name == "minio1" else R)
    peers = {name: peer(1) for name in NAMES[1:]}
    peers["minio2"].view, peers["minio2"].since = {"fenced": fenced}, watchdog.time.monotonic()
    monkeypatch.setattr(watchdog, "kill", lambda unit, watch, fenced: killed.append(fenced))
    settings = {
        **SETTINGS,
        "servers": {name: name for name in NAMES},
        "timeout": 1,
        "tls": True,
        "unit": "minio.service",
        "balancer": None,
    }
    with ThreadPoolExecutor() as pool:
        watchdog.look(watchdog.Watch(settings), pool, peers)
    assert killed == ([True] if fenced else [])


def test_firewall_rules_on_a_node_also_reject_traffic_from_the_blocked_server():
    text = watchdog.rules(["198.51.100.13", "2001:db8::13"], 9000, 9001)
    assert (
        "in ip saddr 198.51.100.13 tcp dport 9001 reject" in text
        and "in ip6 saddr 2001:db8::13 tcp dport 9001 reject" in text
    )
