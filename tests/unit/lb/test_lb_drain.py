"""Tests for draining MinIO nodes in nginx: its upstream groups, and the marker files that tell it which nodes to avoid."""

from __future__ import annotations

import itertools
import json
import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node import lb_drain as lb
from ansible_collections.oracle1.minio.plugins.plugin_utils._network.lb_layout import (
    groups,
    layout,
    up_to,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._server.restart_plan import plan


def nodes(count: int) -> list[str]:
    return [f"minio{number + 1}" for number in range(count)]


SIX = {name: {"inventory_hostname": name} for name in nodes(6)}


@pytest.fixture
def settings(tmp_path: Path) -> dict[str, Any]:
    return {
        "directory": str(tmp_path),
        "port": 9000,
        "addresses": {name: "192.0.2.1" for name in nodes(4)},
        "groups": groups(nodes(4)),
    }


@pytest.mark.parametrize("count", range(1, 33))
def test_nginx_has_an_upstream_group_for_draining_any_node_or_two_adjacent_nodes(count):
    found = [set(group) for group in groups(nodes(count))]
    assert len(found) <= 3 * count and all(len(group) < count for group in found)
    ring = nodes(count)
    for group in [{name} for name in ring] + [
        {a, b} for a, b in itertools.pairwise([*ring, ring[0]])
    ]:
        assert group in found or len(group) == count


@pytest.mark.parametrize("count", range(2, 33))
def test_nginx_has_an_upstream_group_for_each_step_of_a_rolling_upgrade(count):
    due = {"running": True, "active_state": "active", "restart_due": True, "reasons": ["binary"]}
    found = plan({name: due for name in nodes(count)}, nodes(count), {"survives_nodes": 1})
    prepared = [set(group) for group in groups(nodes(count))]
    assert len(found["rounds"]) == count
    assert all(set(item["drained"]) in prepared for item in found["rounds"])


def test_nginx_upstream_uses_the_host_name_if_the_node_has_no_routable_ip():
    hostvars = {
        "a": {"ansible_host": "192.0.2.11"},
        "b": {"ansible_host": "127.0.0.1"},
        "c": {"ansible_host": "jump.example.com"},
        "d": {"ansible_host": "2001:db8::1"},
        "e": {},
        "f": {"ansible_host": "192.0.2.16", "minio_address": "198.51.100.6"},
    }
    found = layout(
        [*hostvars], {name: {"inventory_hostname": name, **told} for name, told in hostvars.items()}
    )["addresses"]
    assert found == {
        "a": "192.0.2.11",
        "b": "b",
        "c": "c",
        "d": "[2001:db8::1]",
        "e": "e",
        "f": "198.51.100.6",
    }


def test_nginx_has_an_upstream_group_that_omits_the_nodes_in_minio_lb_drained():
    found = layout(nodes(6), SIX, drained=["minio5", "minio2"])["groups"]
    assert found[0] == {"suffix": "", "drained": []}
    assert found[-1] == {"suffix": "-2-5", "drained": ["minio2", "minio5"]}
    assert len(layout(nodes(6), SIX, drained=["minio3"])["groups"]) == len(found) - 1


@pytest.mark.parametrize(
    "limit", [0, 1, 9, 10, 19, 20, 99, 100, 109, 190, 999, 1000, 1024, 2047, 5000]
)
def test_size_limit_regex_matches_exactly_the_numbers_from_zero_to_the_limit(limit):
    pattern = re.compile(f"^{up_to(limit)}$")
    assert [number for number in range(11_000) if pattern.match(str(number))] == list(
        range(limit + 1)
    )


def test_size_limit_regex_does_not_match_empty_malformed_or_too_large_numbers():
    pattern = re.compile(f"^{up_to(1048576)}$")
    assert [
        text
        for text in ("", "-1", "1048577", "9999999", "10485760", "1e3", "0x10")
        if pattern.match(text)
    ] == []
    assert pattern.match("1048576") and pattern.match("999999") and pattern.match("1040000")


@pytest.mark.parametrize(
    ("wanted", "chosen"),
    [
        ([], []),
        (["minio2"], ["minio2"]),
        (["minio2", "minio1"], ["minio1", "minio2"]),
        (["minio4", "minio1"], ["minio1", "minio4"]),
        # nginx has no upstream group for draining minio1 and minio3 together. So it drains only the
        # last node in the list, because that node is about to stop.
        (["minio1", "minio3"], ["minio3"]),
        (["minio3", "minio1"], ["minio1"]),
    ],
)
def test_nginx_drains_as_many_of_the_requested_nodes_as_it_can(settings, wanted, chosen):
    assert lb.choose(settings, wanted) == chosen


@pytest.mark.parametrize(
    ("wanted", "words"), [(["minio9"], "minio9 is not a node"), (nodes(4), "would leave no node")]
)
def test_invalid_request_to_drain_nodes_is_rejected_with_a_reason(settings, wanted, words):
    with pytest.raises(lb.CannotDrain, match=words):
        lb.choose(settings, wanted)


def test_load_balancer_drains_exactly_the_requested_nodes(settings):
    for wanted in ([], ["minio1"], ["minio1", "minio2"], ["minio3"], []):
        lb.switch(settings, wanted)
        assert lb.drained(settings) == wanted


def test_missing_load_balancer_settings_file_is_read_as_none(tmp_path):
    assert lb.read(str(tmp_path / "none.json")) is None


def test_load_balancer_state_lists_the_drained_nodes(settings, tmp_path, monkeypatch):
    assert lb.state(f"{tmp_path}/none") is None
    told = tmp_path / "minio_lb.json"
    told.write_text(json.dumps(settings))
    assert lb.state(str(told)) == {"drained": [], "held": False}
    lb.switch(settings, ["minio2"])
    assert lb.state(str(told)) == {"drained": ["minio2"], "held": False}
