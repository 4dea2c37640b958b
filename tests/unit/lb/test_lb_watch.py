# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When keepalived needs a restart, and when a load balancer could not take the VIP."""

from __future__ import annotations

import json
import runpy
import sys
from types import SimpleNamespace

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node import vrrp
from ansible_collections.oracle1.minio.plugins.module_utils._operations import verify_services
from tests.support import ROOT

CONFIG = """vrrp_instance minio_lb {
    interface bond0
    unicast_src_ip 192.0.2.11
    virtual_ipaddress {
        198.51.100.10 dev bond0.7
    }
}
"""
BOND = {
    "ifname": "bond0",
    "ifindex": 4,
    "flags": ["LOWER_UP"],
    "addr_info": [{"local": "192.0.2.11"}],
}
VLAN = {"ifname": "bond0.7", "ifindex": 5, "flags": ["LOWER_UP"], "addr_info": []}


@pytest.fixture
def host(monkeypatch, tmp_path):
    """A healthy standby. Tests change its links, keepalived's process, socket and state."""
    now = SimpleNamespace(links=[BOND, VLAN], pid=7, socket=True, state="BACKUP")
    (tmp_path / "conf").write_text(CONFIG)
    monkeypatch.setattr(vrrp, "CONFIG", tmp_path / "conf")
    monkeypatch.setattr(
        vrrp.subprocess, "run", lambda *_, **__: SimpleNamespace(stdout=json.dumps(now.links))
    )
    monkeypatch.setattr(vrrp, "process", lambda: now.pid)
    monkeypatch.setattr(vrrp, "has_socket", lambda _pid: now.socket)
    monkeypatch.setattr(vrrp, "own_state", lambda _pid: now.state)
    return now


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({}, "minio1 can hold the VIP"),
        ({"links": [BOND]}, "the interface bond0.7 does not exist"),
        ({"links": [BOND, {**VLAN, "flags": ["UP"]}]}, "the interface bond0.7 is down"),
        ({"links": [{**BOND, "addr_info": []}, VLAN]}, "bond0 lacks the address 192.0.2.11"),
        ({"pid": 0}, "keepalived does not run"),
        ({"socket": False}, "has no VRRP socket"),
        ({"state": "FAULT"}, "in the state FAULT"),
        ({"state": ""}, "does not tell its state"),
    ],
)
def test_verification_names_why_a_host_could_not_take_the_vip(host, change, words):
    vars(host).update(change)
    (check,) = verify_services.check_failover({"minio1": {"vip_fault": vrrp.settled_fault(0)}})
    assert check["ok"] == (not change) and words in check["detail"]


@pytest.mark.parametrize(
    ("changes", "restarts"),
    [
        ([{}, {}], False),
        ([{"links": [BOND, {**VLAN, "ifindex": 6}]}], True),
        ([{"links": [BOND], "socket": False}, {}, {}], False),
        ([{"socket": False}], False),
        ([{"socket": False}, {}], True),
        ([{"socket": False}, {"socket": True}, {"socket": False}], False),
        # keepalived is stopped, or was restarted already.
        ([{"pid": 0, "socket": False}, {}, {}], False),
        ([{"pid": 8, "links": [{**BOND, "ifindex": 6}, VLAN]}, {}], False),
    ],
)
def test_keepalived_is_restarted_only_if_that_helps(host, monkeypatch, changes, restarts):
    monkeypatch.setitem(sys.modules, "vrrp", vrrp)
    watch = runpy.run_path(str(ROOT / "roles/minio_lb/files/minio_lb_watch.py"))["Watch"]()
    reasons = []
    for step, change in enumerate([{}, *changes]):
        vars(host).update(change)
        reasons.append(watch.reason(10.0 * step))
    assert list(map(bool, reasons)) == [False] * len(changes) + [restarts]
