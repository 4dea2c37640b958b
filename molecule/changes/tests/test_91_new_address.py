"""The spare host replaces a node, which gives the node another address. The test does not undo that."""

from __future__ import annotations

import json

import pytest

from tests.support.scenario.changes import MACHINES, holders
from tests.support.scenario.hosts import INVENTORIES, INVENTORY, LAB, NODES, ssh
from tests.support.scenario.playbooks import play, succeeds

pytestmark = pytest.mark.nightly


def test_node_gets_a_new_address_once_its_old_host_is_off(s3):
    s3.put_object(Bucket="oracle1-cache", Key="replaced", Body=b"kept")
    old = LAB["minio3"]["ansible_host"]
    LAB["minio3"] = LAB.pop("util4")
    INVENTORIES[1].write_text(json.dumps({"all": INVENTORY}))
    replace = ("replace_node", "-e", "minio_topology_host=minio3")
    succeeds("../molecule/shared/grafana", "--limit", "minio3")

    refused = play(*replace)
    assert f"still responds at its old one, {old}" in refused.text, refused.text[-3000:]
    assert refused.changed() == []

    MACHINES.docker("kill", "minio3")
    succeeds(*replace)
    assert len(holders()) == 1
    for node in NODES:
        files = ssh(node, "cat", "/etc/nginx/nginx.conf", "/etc/hosts").stdout
        assert LAB["minio3"]["ansible_host"] in files and old not in files
    assert s3.get_object(Bucket="oracle1-cache", Key="replaced")["Body"].read() == b"kept"
