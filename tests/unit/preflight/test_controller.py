# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight's checks of the controller, and the facts behind them."""

from __future__ import annotations

import socket
import sys

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import controller
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import controller as checks
from tests.support.network import free_port
from tests.unit.preflight.cluster import check_hosts, mentions

VIP, BALANCER, SSH = "192.0.2.10", "192.0.2.14", "198.51.100.5"


def way(address, answers=True, source="192.0.2.5", **more):
    place = {"place": f"{address}:9000", "host": address, "address": address}
    return {**place, "source": source, "answers": answers, "error": "", **more}


def found(facts=None, options=None, **seen):
    """Run the host checks with these results of controller_info, and these facts of the load balancer."""

    def change(cluster):
        usual = {"python": "/usr/bin/python3", "library_error": "", "own": [SSH]}
        cluster.options.update(
            shared_address=VIP,
            entries=[VIP],
            controller={**usual, "endpoints": [way(VIP)], "neighbours": [], **seen},
        )
        cluster.options.update(options or {})
        cluster.facts["lb1"].update(ssh_client=SSH, admin_networks=["192.0.2.0/24"])
        cluster.facts["lb1"].update(facts or {})

    return check_hosts(change)


SILENT = {"endpoints": [way(VIP, False)], "neighbours": [way(BALANCER, False)]}
CASES = {
    "the VIP answers": ({}, None),
    "no host has the VIP yet": ({**SILENT, "neighbours": [way(BALANCER)]}, None),
    "a routed VIP that no host has yet": ({**SILENT, "neighbours": []}, None),
    "the VIP's network is out of reach": (
        SILENT,
        ("problems", f"{BALANCER}:9000", "proxy_command"),
    ),
    "firewalld is not open yet": ({**SILENT, "facts": {"firewalld": True}}, ("warnings", VIP)),
    "a playbook without the API": ({**SILENT, "options": {"uses_api": False}}, ("warnings", VIP)),
    "the user's proxy has no backend yet": (
        {"endpoints": [way("203.0.113.9", False)]},
        ("warnings", "203.0.113.9:9000"),
    ),
    "an SSH alias": (
        {"endpoints": [way("store-a", False, "", error="Name or service not known")]},
        ("problems", "store-a:9000", "not known", "minio_address"),
    ),
    "one endpoint is enough": ({"endpoints": [way("a", False, "", error="no"), way(VIP)]}, None),
    "a missing library": (
        {"library_error": "No module named 'minio'"},
        ("problems", "'minio'", f"/usr/bin/python3 -m pip install -r {checks.REQUIREMENTS}"),
    ),
    "only SSH is in the admin networks": (
        {"facts": {"admin_networks": ["198.51.100.0/24"]}},
        ("problems", "lb1", "(192.0.2.5)", "minio_admin_networks"),
    ),
    "only the way to the VIP is in them": ({"facts": {"refused_client": SSH}}, None),
    "behind NAT": ({"own": [], "facts": {"refused_client": SSH}}, ("problems", f"({SSH})")),
    "behind NAT, and allowed": ({"own": [], "endpoints": [way(VIP, source="10.0.0.5")]}, None),
}


@pytest.mark.parametrize("case", CASES)
def test_controller_is_rejected_only_if_it_could_not_use_the_api(case):
    given, expected = CASES[case]
    got = found(**given)
    said = [(kind, text) for kind in ("problems", "warnings") for text in got[kind]]
    if expected is None:
        assert said == []
    else:
        ((kind, text),) = said
        assert kind == expected[0] and mentions(text, *expected[1:])


def test_monitoring_needs_bcrypt_in_the_python_of_ansible(monkeypatch):
    monkeypatch.setattr(checks.importlib.util, "find_spec", lambda _name: None)
    assert check_hosts()["problems"] == []
    (problem,) = check_hosts(lambda c: c.groups.update(minio_monitoring=["lb1"]))["problems"]
    assert mentions(problem, sys.executable, "bcrypt") and checks.REQUIREMENTS.is_file()


def test_missing_library_is_named(monkeypatch):
    assert controller.library_error() == ""
    monkeypatch.setitem(sys.modules, "minio.crypto", None)
    assert "minio.crypto" in controller.library_error()


def test_open_and_closed_ports_answer_but_dropped_connections_do_not(monkeypatch):
    monkeypatch.setattr(controller, "TIMEOUT", 0.3)
    with (
        socket.create_server(("127.0.0.1", 0)) as listening,
        # The kernel drops the packets for a full backlog.
        socket.create_server(("127.0.0.1", 0), backlog=0) as full,
        socket.create_connection(full.getsockname()),
    ):
        ports = listening.getsockname()[1], free_port(), full.getsockname()[1]
        ways = controller.ways([f"https://127.0.0.1:{port}" for port in ports])
    assert [(one["answers"], one["source"], one["error"]) for one in ways] == [
        (answers, "127.0.0.1", "") for answers in (True, True, False)
    ]


@pytest.mark.parametrize("url", ["127.0.0.1:9000", "https://root:secret@127.0.0.1:port"])
def test_malformed_endpoint_is_an_error_without_its_password(url):
    (got,) = controller.ways([url])
    assert got["error"] and not got["answers"] and "secret" not in str(got)


def test_own_addresses_are_told_from_others():
    assert controller.is_own("127.0.0.1") and not controller.is_own("no address")
