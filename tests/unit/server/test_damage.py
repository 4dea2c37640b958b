# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How verify.yml words the damage that the nodes report."""

from __future__ import annotations

from unittest.mock import Mock

import pytest

from ansible_collections.oracle1.minio.plugins.action import redundancy_info
from ansible_collections.oracle1.minio.plugins.module_utils._node import damage, health, redundancy
from ansible_collections.oracle1.minio.plugins.module_utils._operations import verify


@pytest.mark.parametrize(
    ("failure", "advice"),
    [
        ({"reason": "version null: too few"}, "/mc rm --version-id null 'oracle1/data/a b'`"),
        ({"reason": "upload 1: too few"}, "data/a b (upload 1: too few)"),
        ({"bucket": ".minio.sys"}, "see the check 'settings'"),
        ({"lost": False, "reason": "locked"}, "data/a b (locked)"),
        ({"lost": False, "drives": ["/mnt/d1"], "reason": "denied"}, "a b on /mnt/d1 (denied: "),
    ],
)
def test_failed_repair_is_named_with_its_remedy(failure, advice):
    item = {"bucket": "data", "object": "a b", "drives": [], "reason": "", "lost": True, **failure}
    backlog = redundancy.Backlog(redundancy.SERVER, failed=1).as_result()
    node = {"redundancy": backlog, "damage": {"failures": [item]}}
    assert advice in verify.check_redundancy({"minio1": node})["detail"]


@pytest.mark.parametrize("status", [0, 403, 503])
def test_node_that_cannot_list_its_buckets_reports_no_damage(monkeypatch, tmp_path, status):
    monkeypatch.setattr(health.Node, "send", lambda *_: health.Answer(status))
    (tmp_path / "bucket").mkdir()
    found = damage.find(health.Node("http://127.0.0.1:1"), ("name", "secret"), [str(tmp_path)])
    checks = verify.check_damage({"minio1": {"damage": found}, "minio2": None})
    assert [check["detail"] for check in checks if check["ok"]] == ["not reported", "none found"]


@pytest.mark.parametrize(
    ("status", "passes"),
    [(0, False), (403, False), (429, False), (503, False), (400, True), (426, True)],
)
def test_node_that_does_not_name_its_losses_fails_unless_its_build_cannot(
    monkeypatch, status, passes
):
    monkeypatch.setattr(health.Node, "live", lambda _node: health.Answer(200))
    monkeypatch.setattr(health.Node, "send", lambda *_: health.Answer(status, error="timed out"))
    found = damage.find(health.Node("http://127.0.0.1:1"), ("name", "secret"), [])
    assert verify.check_redundancy({"minio1": {"damage": found}})["ok"] == passes


@pytest.mark.parametrize(("state", "passes"), [("online", False), ("offline", True)])
def test_silent_node_has_not_named_its_losses(state, passes):
    found = damage.find(health.Node("http://127.0.0.1:1"), ("name", "secret"), [])
    assert "refused" in found["unanswered"][0]
    # verify.yml reports a node that is down in other checks.
    info = {"servers": [{"endpoint": "minio1:9001", "state": state}]}
    assert verify.check_redundancy({"minio1": {"damage": found}}, info)["ok"] == passes


def test_warning_stands_out_in_the_table():
    checks = verify.check_damage({"minio1": {"damage": {"set_aside": 1}}})
    assert [row.split()[0] for row in verify.table(checks)] == ["ok", "WARN"]


@pytest.mark.parametrize(("offline", "runs"), [([True] * 9, 5), ([True] * 4 + [False] * 5, 10)])
def test_wait_for_repairs_ends_early_only_if_a_drive_stays_offline(monkeypatch, offline, runs):
    pending = redundancy.Backlog(redundancy.SERVER, pending=1).as_result()
    found = [{"redundancy": pending, "damage": {"offline_drives": ["/d"] * one}} for one in offline]
    monkeypatch.setattr(redundancy_info, "INTERVAL", 0)
    monkeypatch.setattr(redundancy_info.ActionBase, "run", lambda *_: {})
    action = redundancy_info.ActionModule(Mock(args={"wait_timeout": 120}), *[Mock()] * 5)
    action._execute_module = Mock(side_effect=[*found, {}])
    action.run()
    assert action._execute_module.call_count == runs


def test_probe_that_failed_on_its_host_is_named():
    expected = Mock(write_quorum=2, nodes=["minio1"])
    checks = verify.check_probes(expected, {"minio1": {"failed": True, "msg": "No space left"}})
    assert checks[0]["detail"] == "minio1: the check failed: No space left"
