"""Removing a host from a group or from the inventory removes that group's services from the host."""

from __future__ import annotations

import pytest

from tests.support.collection.credentials import secret
from tests.support.scenario.changes import clients, footprint, holders, inventory, switched_off
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import GROUPS, NODES, ssh
from tests.support.scenario.playbooks import succeeds

pytestmark = pytest.mark.nightly

BALANCERS = [*GROUPS["minio_lb"], "util4"]
# Playbook arguments that skip Grafana. Only the original monitoring host can install it, from its local mock package repository.
NO_GRAFANA = ("--skip-tags", "grafana")


def test_host_removed_from_the_load_balancer_group_releases_the_vip(tmp_path):
    (holder,) = holders()
    others = [host for host in GROUPS["minio_lb"] if host != holder]
    with clients():
        succeeds("deploy", "--tags", "lb", inventories=inventory(tmp_path, minio_lb=others))
    assert len(holders()) == 1 and holder not in holders()
    assert [item for item in footprint(holder) if "nginx" in item or "minio-lb" in item] == []


def test_load_balancer_host_removed_from_the_inventory_is_cleaned_up(tmp_path):
    """The first run also adds the host again that the previous test has removed."""
    before = footprint("util4")
    with clients():
        succeeds("site", inventories=inventory(tmp_path, minio_lb=BALANCERS))
        assert all("minio-lb-address.service" in footprint(host) for host in BALANCERS)
        assert len(holders()) == 1
        succeeds("site", inventories=inventory(tmp_path))
    assert footprint("util4") == before and len(holders()) == 1
    assert "util4" not in ssh("minio1", "cat", "/etc/oracle1-minio-members.json").stdout


def test_load_balancer_removed_from_the_inventory_while_down_is_cleaned_up_on_its_return(tmp_path):
    before = footprint("util4")
    succeeds("deploy", "--tags", "lb", inventories=inventory(tmp_path, minio_lb=BALANCERS))
    with switched_off("util4"):
        said = succeeds("deploy", "--tags", "lb", inventories=inventory(tmp_path)).text
        assert "still has nginx and the VIP" in said and "minio-lb-address" in said
    assert "Pending" not in succeeds("site", inventories=inventory(tmp_path)).text
    assert footprint("util4") == before


def test_monitoring_can_move_to_another_host_with_its_prometheus_data(tmp_path):
    samples = "/var/lib/prometheus/metrics2"
    moved = inventory(tmp_path, minio_monitoring=["util4"])
    succeeds("site", *NO_GRAFANA, inventories=moved)
    assert footprint("minio3") == footprint("minio2") == footprint("minio1")
    # Copy the Prometheus data as docs/hosts_change.md describes.
    archive = ssh("minio3", "sh", "-c", f"tar -C {samples} -cz . | base64").stdout
    unpack = (
        f"systemctl stop prometheus && find {samples} -mindepth 1 -delete && base64 -d | tar -C {samples} -xz"
        " && systemctl start prometheus"
    )
    assert ssh("util4", "sh", "-c", unpack, stdin=archive).returncode == 0
    query = "https://127.0.0.1:9090/api/v1/label/node/values?match[]=prometheus_build_info"
    ask = ("curl", "-gsk", "-u", f"oracle1:{secret('prometheus')}", query)
    wait_until(
        "the new Prometheus has the old one's samples",
        lambda: '"minio3' in ssh("util4", *ask).stdout,
    )
    succeeds("site", inventories=inventory(tmp_path))
    assert "prometheus.service" in footprint("minio3") and footprint("util4") == set()


def test_emptying_the_monitoring_group_stops_all_monitoring_services(tmp_path):
    before = footprint("minio3")
    succeeds("site", inventories=inventory(tmp_path, minio_monitoring=[]))
    assert [
        item
        for node in NODES
        for item in footprint(node)
        if "prometheus" in item or "grafana" in item
    ] == []
    succeeds("site")
    assert footprint("minio3") == before
