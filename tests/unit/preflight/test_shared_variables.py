# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for preflight's check of which variables must be equal on all hosts, and which can be set for one inventory group only."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import shared, specs
from tests.unit.preflight.cluster import mentions

ROLES = Path(__file__).parents[3] / "roles"
GROUPS = {"minio_server": ["minio1", "minio2"], "minio_lb": ["lb1"], "minio_monitoring": ["mon1"]}


def check(changed, **more):
    """Check that variables match across hosts. All hosts have the default values, except for the per-group overrides in `changed`."""
    configured = {host: dict(specs.defaults()) for members in GROUPS.values() for host in members}
    default = {host: list(values) for host, values in configured.items()}
    for group, values in changed.items():
        for host in GROUPS[group]:
            configured[host].update(values)
            default[host] = [name for name in default[host] if name not in values]
    return shared.check(configured, default, {**GROUPS, **more})


@pytest.mark.parametrize(
    ("group", "name", "value"),
    [
        ("minio_server", "minio_cluster_name", "store"),
        ("minio_server", "minio_tls_source", "none"),
        ("minio_server", "minio_server_api_port", 9005),
        ("minio_server", "minio_server_console_port", 9015),
        ("minio_server", "minio_master_secret", "a text"),
        ("minio_server", "minio_server_root_password", "another text"),
        ("minio_lb", "minio_lb_port", 443),
        ("minio_lb", "minio_vpn", True),
        ("minio_lb", "minio_tls_shared_name", "s3.example.com"),
        ("minio_monitoring", "minio_prometheus_node_port", 9101),
        ("minio_lb", "minio_domain", "s3.example.com"),
        ("minio_server", "minio_server_settings", {"MINIO_DOMAIN": "s3.example.com"}),
    ],
)
def test_variable_used_by_several_inventory_groups_must_be_equal_on_all_hosts(group, name, value):
    # Add minio_master_secret explicitly, because it is not among the role's defaults.
    given = {"minio_master_secret": None} if name == "minio_master_secret" else {}
    (problem,), warnings = check({**{other: given for other in GROUPS}, group: {name: value}})
    assert problem.startswith(f"the variable {name}")
    assert "group_vars/all" in problem and warnings == []
    assert "text" not in problem


@pytest.mark.parametrize(
    ("group", "values"),
    [
        (
            "minio_server",
            {
                "minio_server_parity": 1,
                "minio_release": "x",
                "minio_server_settings": {"MINIO_SITE_REGION": "eu"},
                "minio_firewall": "record",
            },
        ),
        (
            "minio_server",
            {
                "minio_server_pools": [],
                "minio_server_drives": [],
                "minio_tls_dir": "/srv/certs",
                "minio_server_api_port": "9001",
            },
        ),
        (
            "minio_lb",
            {
                "minio_lb_console_port": 8443,
                "minio_lb_health_path": "/alive",
                "minio_admin_networks": [],
                "minio_vpn": "no",
            },
        ),
        ("minio_monitoring", {"minio_grafana_port": 3000, "minio_grafana_admin_password": "x"}),
    ],
)
def test_variable_used_by_one_inventory_group_may_be_set_for_that_group_only(group, values):
    assert check({group: values}) == ([], [])


def test_prometheus_port_that_differs_between_hosts_is_only_a_warning():
    problems, (warning,) = check({"minio_monitoring": {"minio_prometheus_port": 9095}})
    assert problems == []
    assert mentions(warning, "minio_prometheus_port", "9090 on minio1, minio2, lb1; 9095 on mon1")


def test_mismatch_between_hosts_is_not_reported_again_for_derived_variables():
    configured = {
        "minio1": {"minio_cluster_name": "a", "minio_tls_shared_name": "a.minio.internal"},
        "lb1": {"minio_cluster_name": "b", "minio_tls_shared_name": "b.minio.internal"},
    }
    (problem,), _warnings = shared.check(
        configured, dict.fromkeys(configured, ["minio_tls_shared_name"]), GROUPS
    )
    assert problem.startswith("the variable minio_cluster_name differs")


def readers(role):
    """The variables that a role reads, directly or through the variables of minio_cluster."""
    files = [
        path
        for path in (ROLES / role).rglob("*")
        if path.suffix in (".yml", ".j2", ".conf") and path.parent.name != "meta"
    ]
    found = {
        name
        for path in files
        for name in re.findall(
            r"\b_{0,2}minio_\w+", re.sub(r"(^|\s)#.*", "", path.read_text(encoding="utf-8"))
        )
    }
    between = {
        **specs.defaults(),
        **yaml.safe_load((ROLES / specs.SHARED / "vars" / "main.yml").read_text(encoding="utf-8")),
    }
    waiting = list(found)
    while waiting:
        more = set(re.findall(r"\b_{0,2}minio_\w+", str(between.get(waiting.pop(), "")))) - found
        found |= more
        waiting += more
    return found


def test_variables_compared_only_among_minio_nodes_are_not_used_on_other_hosts():
    known = set(specs.specs()[specs.SHARED])
    assert known >= shared.OWN and known >= shared.WARN_ONLY
    assert set(shared.READERS) - known == {"minio_server_manage_hosts_file"}
    nodes = {name for name, groups in shared.READERS.items() if groups == ("minio_server",)}
    # Preflight compares these variables only among MinIO nodes, although other hosts read them too.
    # That is safe: load balancers use only the host names in minio_server_pools and the domain in
    # minio_server_settings, and they block CVEs based on the releases that the nodes actually run.
    # minio_server_manage_hosts_file is read from a node.
    allowed = {
        "minio_server_hosts",
        "minio_server_manage_hosts_file",
        "minio_server_pools",
        shared.SETTINGS,
        "minio_watchdog_vote_port",
        "minio_release",
        "minio_release_extra",
    }
    for role in ("minio_lb", "minio_tls", "minio_watchdog", "minio_prometheus", "minio_grafana"):
        assert readers(role) & nodes <= allowed, f"{role} runs on other hosts than nodes, too"
