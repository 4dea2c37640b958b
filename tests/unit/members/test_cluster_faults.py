"""Faults that verify.yml and preflight find in a cluster that is still serving requests."""

from __future__ import annotations

import json
import subprocess
import sys

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import system as host
from ansible_collections.oracle1.minio.plugins.module_utils._node import targets
from ansible_collections.oracle1.minio.plugins.module_utils._operations import (
    protection,
    verify,
    verify_services,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import prometheus
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import system
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.model import (
    Cluster,
    Findings,
)
from tests.support import ROOT

NODES = {"minio1": "192.0.2.11", "minio2": "192.0.2.12"}


def cluster():
    network = {f"{name}:9001": "online" for name in NODES}
    info = {
        "backend": {"standardSCParity": 1},
        "servers": [
            {"endpoint": name, "state": "online", "network": dict(network)} for name in network
        ],
    }
    probes = {
        name: {
            "addresses": [address],
            "peers": [
                {"name": peer, "addresses": [at], "error": None} for peer, at in NODES.items()
            ],
            "load_balancer": {"drained": [], "stopped": False},
        }
        for name, address in NODES.items()
    }
    probes["minio1"]["vip_rivals"] = []
    return info, probes


@pytest.mark.parametrize(
    ("change", "name", "words"),
    [
        (
            lambda info, probes: info["servers"][0]["network"].update({"minio2:9001": "offline"}),
            "network",
            "minio2:9001",
        ),
        (
            lambda info, probes: probes["minio1"]["peers"][1].update(addresses=["192.0.2.99"]),
            "network",
            "192.0.2.99",
        ),
        (
            lambda info, probes: probes["minio1"]["peers"][1].update(addresses=[], error="unknown"),
            "network",
            "DNS",
        ),
        (lambda info, probes: info["backend"].update(standardSCParity=0), "parity", "EC:0"),
        (
            lambda info, probes: probes["minio2"].update(vip_rivals=[]),
            "load balancers",
            "minio1 and minio2",
        ),
        (
            lambda info, probes: probes["minio1"].update(vip_rivals=["02:00"]),
            "load balancers",
            "minio-lb-address",
        ),
        (
            lambda info, probes: probes["minio2"]["load_balancer"].update(drained=["minio1"]),
            "load balancers",
            "site.yml",
        ),
        (
            lambda info, probes: probes["minio2"]["load_balancer"].update(stopped=True),
            "load balancers",
            "start.yml",
        ),
    ],
)
def test_verify_playbook_fails_only_the_check_that_matches_the_cluster_fault(change, name, words):
    info, probes = cluster()
    change(info, probes)
    checks = verify.check_protection(verify.Expected(list(NODES), 2, 2, "", 0), info, probes, 1, [])
    (failed,) = [check for check in checks if not check["ok"]]
    assert failed["name"] == name and words in failed["detail"]


@pytest.mark.parametrize(
    ("vip", "interface", "words"),
    [
        ("198.51.100.10", "apps", ""),
        ("198.51.100.10", "nodes", "on nodes, but its subnet is on apps"),
        ("2001:db8:2::10", "apps", ""),
        ("2001:db8:2::10", "nodes", "on nodes, but its subnet is on apps"),
        ("203.0.113.10", "nodes", ""),
        ("2001:db8:3::10", "nodes", ""),
    ],
)
def test_vip_must_be_on_the_interface_of_its_subnet_unless_it_is_routed(vip, interface, words):
    setup = f"""
        ip link add nodes type veth peer name apps
        ip address add 192.0.2.11/24 dev nodes; ip address add 2001:db8:1::11/64 dev nodes
        ip address add 198.51.100.11/24 dev apps; ip address add 2001:db8:2::11/64 dev apps
        ip address add {vip} dev {interface}; exec "$@"
    """
    read = f"import json; from {host.__package__} import vip; print(json.dumps(vip.interfaces('{vip}')))"
    alone = ["unshare", "--user", "--map-root-user", "--net", "sh", "-ec", setup, "sh"]
    found = subprocess.check_output([*alone, sys.executable, "-c", read], cwd=ROOT / "collections")
    problems = protection.vip({"lb1": {"vip_rivals": [], "vip_interfaces": json.loads(found)}})
    assert [words in one and "site.yml" in one for one in problems] == [True] * bool(words)


def test_unreachable_api_is_explained_if_no_load_balancer_holds_the_vip():
    idle = {"vip_interfaces": {"holding": [], "subnet": ["eth0"]}}
    (reason,) = protection.no_holder({"lb1": idle, "lb2": idle, "lb3": None, "minio1": {}})
    assert reason.startswith("none of lb1, lb2 holds the VIP")
    assert protection.no_holder({"lb1": idle, "lb2": idle | {"vip_rivals": []}}) == []
    assert protection.no_holder({"minio1": {"ok": True}}) == []


def test_run_with_only_a_load_balancer_expects_no_write_quorum():
    expected = verify.Expected(list(NODES), 2, 2, "", 0)
    assert all(check["ok"] for check in verify.check_probes(expected, {"lb1": {"ok": True}}))
    assert not verify.check_probes(expected, {"minio1": {"ok": True}})[1]["ok"]


def test_unreachable_monitor_fails_unless_its_check_only_warns():
    checks = [*verify_services.check_targets({"mon1": {}}), verify.check("drives", ["lost"], "")]
    assert verify_services.tolerate(checks, []) == checks and not checks[0]["ok"]
    assert verify_services.tolerate(checks, ["monitoring"]) == [
        {
            "name": "monitoring",
            "status": "warning",
            "ok": True,
            "detail": "WARNING: mon1: not reached",
        },
        checks[1],
    ]


def test_verify_playbook_requires_all_scrape_jobs_of_the_role():
    assert targets.JOBS == prometheus.JOBS


def test_verify_playbook_does_not_report_a_wrong_release_for_an_offline_node():
    info, _probes = cluster()
    info["servers"][0]["version"] = "1"
    info["servers"][1]["state"] = "offline"
    checks = verify.check_info(verify.Expected(list(NODES), 0, 2, "RELEASE.1", 0), info)
    assert [check["name"] for check in checks if not check["ok"]] == ["nodes"]


def test_verify_playbook_accepts_a_node_that_the_inventory_marks_as_drained():
    info, probes = cluster()
    probes["minio2"]["load_balancer"]["drained"] = ["minio1"]
    checks = verify.check_protection(
        verify.Expected(list(NODES), 2, 2, "", 0), info, probes, 1, ["minio1"]
    )
    assert all(check["ok"] for check in checks)


@pytest.mark.parametrize(("mib", "counts"), [(5000, [0, 0]), (1000, [0, 1]), (100, [1, 0])])
def test_preflight_warns_or_fails_as_free_space_on_the_system_disk_runs_low(mib, counts):
    found = Findings()
    system.check_free_space(
        Cluster({"minio1": {"free": {"/var": mib * 2**20}}}, {}, {}, {}, {}, {}), found
    )
    assert [len(found.problems), len(found.warnings)] == counts


def test_etc_hosts_entry_is_needed_only_for_a_name_that_resolves_nowhere_else(monkeypatch):
    monkeypatch.setattr(host, "_in_dns", lambda name: name == "c")
    block = (
        "# BEGIN MinIO nodes of x\n192.0.2.1 a\n192.0.2.2 b\n192.0.2.3 c\n# END MinIO nodes of x\n"
    )
    assert host.only_in_block(["a", "b", "c", "d"], block + "192.0.2.2 b\n") == ["a"]
