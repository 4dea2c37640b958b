"""The nodes' names in /etc/hosts and in the inventory. These tests run last, because they do not undo their changes."""

from __future__ import annotations

import pytest

from tests.support.scenario.changes import inventory
from tests.support.scenario.hosts import LAB, NODES, ssh
from tests.support.scenario.playbooks import play, succeeds

pytestmark = pytest.mark.nightly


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
    # This test does not need Grafana.
    site = ("site", "--skip-tags", "grafana")
    succeeds(*site, "-e", "minio_server_allow_outage=true", inventories=renamed)
    assert succeeds(*site, inventories=renamed).changed() == []
    assert s3.get_object(Bucket="oracle1-cache", Key="renamed")["Body"].read() == b"kept"
