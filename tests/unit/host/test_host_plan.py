# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the code that decides what the role minio_host configures on each host."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._host import plan as host_plan

NODE = {
    "is_server": True,
    "is_balancer": False,
    "is_monitor": False,
    "servers": ["minio1", "minio2"],
    "balancers": ["lb1"],
    "monitors": [],
    "watchdog": True,
    "vpn": False,
    "vip": "192.0.2.10",
    "open_ports": [9001],
    "ports": {
        "api": "9001",
        "console": 9002,
        "vote": 9146,
        "exporter": 9100,
        "prometheus": 9090,
        "alertmanager": 9093,
        "grafana": 3001,
        "lb": 9000,
        "lb_console": 9443,
        "lb_status": 9145,
        "vpn": 51820,
    },
}
CURRENT = {
    "programs": {"minio": {"ours": True}, "nginx": {"ours": False}},
    "firewalld": False,
    "ufw": None,
    "firewall": {"loaded": "rules_1"},
}
DESIRED = {
    "services": host_plan.services(NODE),
    "record_outdated": False,
    "bundle": "",
    "os_family": "Debian",
    "check_mode": False,
    "vpn": False,
    "firewall": "rules_1",
}


@pytest.mark.parametrize(
    ("balancers", "node", "admin"), [(["lb1"], [9001, 9002, 9146], []), ([], [9146], [9002])]
)
def test_firewall_restricts_a_nodes_s3_port_only_if_the_cluster_has_a_load_balancer(
    balancers, node, admin
):
    found = host_plan.services({**NODE, "balancers": balancers})
    assert (found["node_ports"], found["admin_ports"]) == (node, admin)


@pytest.mark.parametrize(
    ("change", "required", "optional"),
    [
        ({}, [9001, 9146], [9000, 9090]),
        ({"watchdog": False, "monitors": []}, [9001], [9000]),
        ({"is_server": False, "is_balancer": True}, [9001, 9146], [9002]),
        ({"is_server": False, "is_monitor": True}, [9001], [9000, 9100, 9093]),
    ],
)
def test_host_tests_the_ports_that_its_services_use(change, required, optional):
    connects = host_plan.services({**NODE, "monitors": ["mon1"], **change})["connects"]
    assert [one["port"] for one in connects if one["required"]] == required
    assert [one["port"] for one in connects if not one["required"]] == optional


def test_installed_exporters_are_left_to_the_verification():
    monitor = {**NODE, "is_monitor": True, "monitors": ["mon1"], "exporting": NODE["servers"]}
    connects = host_plan.services({**monitor, "balancers": []})["connects"]
    assert [one["hosts"] for one in connects if one["port"] == 9100] == [["mon1"]]


def test_firewall_opens_udp_ports_only_for_the_vpn_and_the_vip():
    found = host_plan.services({**NODE, "is_balancer": True, "vpn": True})
    assert found["ufw_ports"] == ["51820/udp", "9001/tcp", "9145/udp"]
    assert host_plan.services(NODE)["udp_ports"] == []


def test_firewall_rule_allows_cluster_hosts_the_vip_and_admin_networks():
    addresses = {"minio1": ["192.0.2.11"], "minio2": []}
    ports = {"node_ports": [], "admin_ports": [9443]}
    found = host_plan.firewall(addresses, ports, "192.0.2.10", ["10.0.0.0/8"], ["203.0.113.0/24"])
    assert found == {
        "rules": [{"ports": [9443], "from": ["192.0.2.11", "192.0.2.10", "203.0.113.0/24"]}],
        "unresolved": ["minio2"],
    }


@pytest.mark.parametrize(("resolved", "reused"), [("minio2", True), ("other", False)])
def test_facts_from_preflight_are_reused_if_they_have_a_dns_result_for_every_peer(resolved, reused):
    hostvars = {
        "minio1": {"inventory_hostname": "minio1", "minio_address": "192.0.2.11"},
        "minio2": {"inventory_hostname": "minio2", "minio_vpn": True},
    }
    facts = {"peers": [{"name": resolved}]}
    found = host_plan.facts_query(hostvars, hostvars, facts)
    assert found == {
        "peers": ["minio2"],
        "targets": ["192.0.2.11"],
        "known": facts if reused else {},
    }


@pytest.mark.parametrize(
    ("current", "desired", "due"),
    [
        ({}, {}, []),
        ({"programs": {"minio": {"ours": False}}}, {"vpn": True}, ["programs", "vpn"]),
        ({"firewalld": True}, {"record_outdated": True}, ["record", "firewalld"]),
        ({}, {"bundle": "debs.tar"}, ["packages"]),
        ({}, {"bundle": "debs.tar", "check_mode": True}, []),
        ({}, {"bundle": "debs.tar", "os_family": "RedHat"}, []),
        ({"ufw": []}, {}, ["ufw"]),
        ({"ufw": ["9001/tcp"]}, {}, []),
        ({}, {"firewall": ""}, ["firewall"]),
    ],
)
def test_host_role_runs_only_the_task_files_that_have_something_to_change(current, desired, due):
    assert host_plan.due_tasks({**CURRENT, **current}, {**DESIRED, **desired}) == due


@pytest.mark.parametrize(
    ("result", "inventory", "expected"),
    [
        ({"unreachable": True}, ["lb1"], False),
        ({"member": {"record": None}}, ["lb1"], True),
        ({"member": {"record": None}}, [], False),
        ({"member": {"record": {"cluster": "prod", "host": "lb1"}}}, [], True),
        ({"member": {"record": {"cluster": "test", "host": "lb1"}}}, [], False),
        ({"member": {"record": {"cluster": "prod", "host": "lb2"}}}, [], False),
    ],
)
def test_removed_host_counts_as_a_cluster_member_only_if_its_stored_cluster_name_matches(
    result, inventory, expected
):
    assert host_plan.is_member(result, "lb1", "prod", inventory) is expected
