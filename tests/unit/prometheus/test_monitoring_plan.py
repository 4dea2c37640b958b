# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the code that decides what the roles minio_prometheus and minio_grafana configure on each host."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import grafana
from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import plan as monitoring

HOSTVARS = {
    "minio1": {"inventory_hostname": "minio1", "ansible_host": "192.0.2.11"},
    **{name: {"inventory_hostname": name} for name in ("minio2", "lb1", "lb2")},
}
NODES = ["minio1", "minio2"]
PACKAGES = {"Debian": {"monitor": ["prometheus"], "host": ["prometheus-node-exporter"]}}
ARCHIVES = [{"name": "prometheus", "part": "monitor"}, {"name": "node_exporter", "part": "host"}]
PATHS = {"config": "/etc/p", "rules": "/etc/p/rules", "stamps": "/run/p", "versions": "/versions"}
DEBIAN = {"os_family": "Debian", "distribution": "Debian"}
COLLECTOR = {
    "is_server": False,
    "is_balancer": False,
    "is_monitor": False,
    "tls": True,
    "servers": ["minio1"],
    "addresses": {"minio1": "2001:db8::11"},
    "ca_file": "/ca.crt",
    "server_name": "minio.internal",
    "health_path": "/health",
    "healer_dir": "/healer",
    "ports": {"minio": 9001, "balancer": 9000, "prometheus": 9090, "nginx_status": 9145},
}


def plan(facts, is_monitor=True):
    return monitoring.plan(facts, is_monitor, PACKAGES, ARCHIVES, PATHS)


@pytest.mark.parametrize(
    ("host", "balancers", "expected"),
    [("lb2", ["lb1", "lb2"], ["lb2"]), ("minio1", ["lb1", "lb2"], ["lb1"]), ("minio1", [], NODES)],
)
def test_cluster_metrics_are_scraped_through_a_load_balancer_or_else_from_all_nodes(
    host, balancers, expected
):
    found = monitoring.targets(host, HOSTVARS, NODES, balancers, [host])
    assert found["cluster_hosts"] == expected


def test_list_of_hosts_allowed_to_scrape_exporters_contains_only_ip_addresses():
    assert monitoring.targets("minio1", HOSTVARS, NODES, [], NODES)["scraper_ips"] == ["192.0.2.11"]


@pytest.mark.parametrize(
    ("facts", "is_monitor", "packages", "archives"),
    [
        (DEBIAN, True, ["prometheus", "prometheus-node-exporter"], []),
        (DEBIAN, False, ["prometheus-node-exporter"], []),
        ({"os_family": "RedHat"}, True, [], ARCHIVES),
        ({"os_family": "RedHat"}, False, [], ARCHIVES[1:]),
    ],
)
def test_prometheus_is_installed_from_tarballs_only_if_the_os_has_no_packages(
    facts, is_monitor, packages, archives
):
    found = plan(facts, is_monitor)
    assert (found["packages"], found["archives"]) == (packages, archives)
    assert ("prometheus.service" in [unit["name"] for unit in found["units"]]) is is_monitor


def test_prometheus_is_restarted_for_a_new_version_but_only_reloaded_for_new_rules():
    units = {unit["name"]: unit for unit in plan({"os_family": "RedHat"})["units"]}
    restart, reload = units["prometheus.service"]["reads"]
    assert "/versions" in restart["files"] and "state" not in restart
    assert "/etc/p/rules" in reload["files"] and reload["state"] == "reloaded"


@pytest.mark.parametrize(
    ("name", "version", "inline"),
    [("Ubuntu", "22.04", True), ("Ubuntu", "24.04", False), ("Debian", "12", False)],
)
def test_alertmanager_secrets_are_inline_only_on_ubuntu_22_04(name, version, inline):
    facts = {**DEBIAN, "distribution": name, "distribution_version": version}
    assert plan(facts)["secrets_inside"] is inline


def test_metrics_collector_on_a_load_balancer_checks_the_health_of_every_node():
    found = monitoring.collector({**COLLECTOR, "is_balancer": True})
    assert found["upstreams"] == {"minio1": "https://[2001:db8::11]:9001/minio/health/live"}
    assert found["served"] == {"balancer": "127.0.0.1:9000"}
    assert (found["health"], found["minio"]) == ("https://127.0.0.1:9000/health", "")


@pytest.mark.parametrize(
    ("is_balancer", "vip", "watched"),
    [(True, "192.0.2.10", "192.0.2.10:9000"), (True, "", None), (False, "192.0.2.10", None)],
)
def test_only_load_balancers_watch_the_vip(is_balancer, vip, watched):
    found = monitoring.collector({**COLLECTOR, "is_balancer": is_balancer, "vip": vip})
    assert found.get("vip") == watched


def test_metrics_collector_checks_no_certificates_when_tls_is_off():
    found = monitoring.collector({**COLLECTOR, "is_server": True, "tls": False})
    assert (found["served"], found["files"], found["ca_file"]) == ({}, {}, "")
    assert (found["minio"], found["healer"]) == ("http://127.0.0.1:9001/", "/healer/status.json")


@pytest.mark.parametrize("before", [True, False])
def test_uninstall_keeps_package_and_data_of_a_preexisting_prometheus(before):
    programs = {"prometheus": {"before": before}, "nginx": {"before": True}}
    found = monitoring.removal(programs, "Debian", PACKAGES, [])
    assert ("prometheus" not in found["packages"]) is before
    assert ({"path": "/var/lib/prometheus", "state": "absent"} not in found["files"]) is before


@pytest.mark.parametrize(("family", "stopped"), [("Debian", False), ("RedHat", True)])
def test_uninstall_stops_the_prometheus_service_explicitly_only_for_a_tarball_installation(
    family, stopped
):
    units = monitoring.removal({}, family, PACKAGES, [])["units"]
    assert ({"name": "prometheus.service", "state": "stopped"} in units) is stopped


@pytest.mark.parametrize(
    ("install", "exists", "status", "check_mode", "expected"),
    [
        (False, None, None, True, {"available", "present"}),
        (True, True, None, True, {"available", "present"}),
        (True, False, 200, False, {"download", "available", "present"}),
        (True, False, 200, True, {"download", "available"}),
        (True, False, -1, False, set()),
    ],
)
def test_grafana_is_downloaded_only_if_it_is_missing_and_its_repository_is_reachable(
    install, exists, status, check_mode, expected
):
    binary = {"stat": {"exists": exists}} if install else {}
    found = grafana.state(install, binary, {"status": status} if status else {}, check_mode)
    assert {name for name, value in found.items() if value} == expected


@pytest.mark.parametrize(
    ("source", "listen", "external", "expected"),
    [
        ("none", None, None, "http://127.0.0.1:9090"),
        ("private_ca", "[::]", "https://example.com/p/?a", "https://127.0.0.1:9090/p"),
        ("private_ca", "[2001:db8::1]", "", "https://[2001:db8::1]:9090"),
        ("files", "", "", "https://192.0.2.11:9090"),
    ],
)
def test_grafana_data_source_url_uses_a_name_in_the_prometheus_certificate(
    source, listen, external, expected
):
    assert grafana.prometheus_url(HOSTVARS["minio1"], source, listen, 9090, external) == expected


@pytest.mark.parametrize(("listen", "host"), [("0.0.0.0", "127.0.0.1"), ("::1", "[::1]")])
def test_grafana_api_url_is_derived_from_its_listen_address(listen, host):
    server = {"http_addr": listen, "protocol": "https", "http_port": 3000}
    assert grafana.api_url(server) == f"https://{host}:3000/api"


def test_dashboard_json_files_are_read_without_template_expansion(tmp_path):
    (tmp_path / "a.json").write_text('{"legend": "{{node}}"}\n')
    (tmp_path / "notes.txt").touch()
    assert grafana.dashboards(str(tmp_path)) == {"a.json": '{"legend": "{{node}}"}\n'}
