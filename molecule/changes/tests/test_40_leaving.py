"""Removing a host from a group or from the inventory removes that group's services from the host."""

from __future__ import annotations

import json

import pytest

from tests.support.collection.credentials import secret
from tests.support.scenario.changes import clients, footprint, holders, inventory, switched_off
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import GROUPS, LAB, NODES, ssh
from tests.support.scenario.playbooks import play, succeeds

BALANCERS = [*GROUPS["minio_lb"], "util4"]
# Playbook arguments that skip Grafana. Only the original monitoring host can install it, from its local mock package repository.
NO_GRAFANA = ("--skip-tags", "grafana")


def test_load_balancer_host_removed_from_the_inventory_is_cleaned_up(tmp_path):
    before = footprint("util4")
    with clients():
        succeeds("site", inventories=inventory(tmp_path, minio_lb=BALANCERS))
        assert "minio-lb-address.service" in footprint("util4")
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
    assert footprint("minio3") == footprint("minio2")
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


@pytest.mark.parametrize(
    ("switch", "gone"),
    [
        ({"minio_lb_address": ""}, {"minio-lb-address.service", "minio-lb-clients.service"}),
        ({"minio_watchdog_enabled": False}, {"minio-watchdog.service", ":9146"}),
        ({"minio_firewall": "none"}, {"minio-firewall.service", "table inet oracle1_minio"}),
        ({"minio_server_auto_heal": False, "minio_server_scrub_days": 0}, {"minio-healer.service"}),
    ],
    ids=lambda value: next(iter(value)) if isinstance(value, dict) else "",
)
def test_disabling_a_feature_removes_its_services_from_the_host(switch, gone):
    before = footprint("minio2")
    succeeds("deploy", "-e", json.dumps(switch))
    assert footprint("minio2") == before - gone and gone <= before
    succeeds("deploy")
    assert footprint("minio2") == before


@pytest.mark.parametrize(
    "switch",
    [
        {"minio_watchdog_fence": True},
        {"minio_server_tuning": False},
        {"minio_server_inline_objects": False},
    ],
    ids=lambda switch: next(iter(switch)),
)
def test_resetting_a_variable_to_its_default_restores_the_original_config_files(switch):
    def files():
        places = "/etc/default/minio /etc/minio* /etc/systemd/system /etc/sysctl.d /etc/tmpfiles.d"
        script = f"find {places} -type f ! -name '*.previous' -exec sha256sum {{}} + | sort"
        return ssh("minio2", "sh", "-c", script).stdout.splitlines()

    before = files()
    succeeds("deploy", "-e", json.dumps(switch))
    assert files() != before
    succeeds("deploy")
    assert files() == before


def test_managed_block_in_etc_hosts_is_removed_only_if_node_names_resolve_without_it():
    off = ("--tags", "server", "-e", '{"minio_server_manage_hosts_file": false}')
    assert "only through the collection's block" in succeeds("deploy", *off).text
    lines = "".join(f"{LAB[node]['ansible_host']} {node}\n" for node in NODES)
    ssh("minio1", "tee", "-a", "/etc/hosts", stdin=lines)
    succeeds("deploy", *off)
    assert "MinIO nodes of" not in ssh("minio1", "cat", "/etc/hosts").stdout
    assert "MinIO nodes of" in ssh("minio2", "cat", "/etc/hosts").stdout


def test_renaming_a_node_in_the_inventory_is_rejected_unless_the_user_allows_downtime(tmp_path, s3):
    s3.put_object(Bucket="oracle1-cache", Key="renamed", Body=b"kept")
    renamed = inventory(tmp_path, renamed={"minio2": "store2"})
    refused = play("site", inventories=renamed)
    assert "renames minio2 to store2" in refused.text and refused.changed() == []
    succeeds("site", "-e", "minio_server_allow_outage=true", inventories=renamed)
    assert succeeds("site", inventories=renamed).changed() == []
    assert s3.get_object(Bucket="oracle1-cache", Key="renamed")["Body"].read() == b"kept"
