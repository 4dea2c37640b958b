# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hold of direct clients, on an unpatched cluster. The scenario `adopt` covers systemd's part."""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Problem
from ansible_collections.oracle1.minio.plugins.module_utils._node import hold, process
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node
from tests.support.builds import EXTENDED, patched, unpatched
from tests.support.endpoint import ROOT_USER
from tests.support.load import Load
from tests.support.network import free_port
from tests.support.nodes import Nodes
from tests.support.s3 import must, receive

pytestmark = pytest.mark.nightly
# Small requests, so that many of them meet a node that stops.
MIX = {"PUT": 30, "GET": 40, "DELETE": 30}


@pytest.fixture
def nodes(tmp_path):
    with Nodes(tmp_path, executable=unpatched()) as running:
        yield running


def take_over(nodes, held):
    """Stop the nodes in turn under load, and start the default build. Return the clients' problems."""
    clients = [Load(nodes.url(node), *ROOT_USER, rate=None, mix=MIX) for node in (1, 3)]
    with contextlib.ExitStack() as stack:
        for load in clients:
            stack.enter_context(load)
        time.sleep(1)
        if held:
            hold.freeze(Node(nodes.url(2)), ROOT_USER)
        for node in (2, 3, 1):
            nodes.processes[node].send_signal(signal.SIGKILL if held else signal.SIGTERM)
            time.sleep(1)
    nodes.restart(patched())
    reports = [load.report() for load in clients]
    print(*reports, sep="\n")
    return [problem for report in reports for problem in report.problems(failed=None)]


@pytest.mark.parametrize("run", [0, *(pytest.param(n, marks=EXTENDED) for n in range(1, 20))])
def test_held_clients_get_no_wrong_response_while_all_nodes_stop(nodes, run):
    assert take_over(nodes, held=True) == []


@pytest.mark.extended
def test_clients_that_are_not_held_get_wrong_responses(tmp_path):
    def fails(run):
        with Nodes(tmp_path / str(run), executable=unpatched()) as running:
            return take_over(running, held=False)

    assert any(map(fails, range(20)))


def test_hold_waits_for_a_running_write_and_expires_if_no_node_stops(nodes):
    key = f"{nodes.bucket()}/key"
    must(nodes.put(1, key, b"old"))
    with pytest.raises(Problem, match="HTTP 403"):
        hold.freeze(Node(nodes.url(1)), (ROOT_USER[0], "another-secret"))

    writer = nodes.hold_lock(key)
    with ThreadPoolExecutor() as pool:
        holds = [pool.submit(hold.freeze, Node(nodes.url(node)), ROOT_USER) for node in nodes.all]
        time.sleep(hold.GRACE + 1)
        assert not any(item.done() for item in holds)
        writer.sendall(b"ever whole")
        must(receive(writer, "PUT"))
        assert [item.result(3) for item in holds] == [True] * 3
    assert [nodes.request(node, "GET", key, timeout=1).status for node in nodes.all] == [0] * 3

    hold.expire(Node(nodes.url(1), timeout=1), ROOT_USER, nodes.processes[1].pid, seconds=0)
    assert [nodes.get(node, key).body for node in nodes.all] == [b"never whole"] * 3


@pytest.fixture
def begin(tmp_path, monkeypatch):
    """Begin a hold on the first node, and keep this machine's systemd out of it."""
    monkeypatch.setattr(hold, "UNITS", str(tmp_path / "units"))
    monkeypatch.setattr(hold, "_detach", lambda work: None)
    monkeypatch.setattr(process, "systemctl", lambda *words: subprocess.CompletedProcess(words, 0))

    def run(nodes, **found):
        planned, pid = Node(nodes.url(1)), nodes.processes[1].pid
        server = {"pid": pid, "port": int(planned.netloc.rpartition(":")[2])}
        server |= {"root_user": ROOT_USER[0], "root_password": ROOT_USER[1], **found}
        return hold.begin(
            process.Unit("minio.service", active="active", pid=pid), [server], planned
        )

    return run


def test_hold_warns_if_it_fails_or_a_write_outlasts_it(nodes, begin, monkeypatch):
    assert "could not be held (the main process" in begin(nodes, pid=os.getpid())
    assert "could not be held (no response on port" in begin(nodes, port=free_port())
    assert "HTTP 403" in begin(nodes, root_password="another-secret")

    key = f"{nodes.bucket()}/key"
    must(nodes.put(1, key, b"old"))
    monkeypatch.setattr(hold, "LONGEST_GRACE", 3)
    with nodes.hold_lock(key):
        assert "writes may still run after 3 seconds" in begin(nodes)


def test_hold_leaves_the_default_build_alone(tmp_path, begin):
    with Nodes(tmp_path) as running:
        assert begin(running) == ""
        must(running.put(1, f"{running.bucket()}/key", b"served"))
    assert not (tmp_path / "units").exists()


@pytest.mark.parametrize("run", [0, *(pytest.param(n, marks=EXTENDED) for n in range(1, 20))])
def test_default_build_needs_no_hold(tmp_path, run):
    with Nodes(tmp_path) as running:
        assert take_over(running, held=False) == []
