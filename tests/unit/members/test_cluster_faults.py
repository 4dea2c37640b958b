"""Faults that verify.yml and preflight find in a cluster that is still serving requests."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import system as host
from ansible_collections.oracle1.minio.plugins.module_utils._operations import verify
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import system
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.model import (
    Cluster,
    Findings,
)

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
