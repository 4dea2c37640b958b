"""What site.yml installs by default, and a rolling restart under load. molecule.yml adds the short tests of molecule/shared/tests."""

from __future__ import annotations

import json

import pytest
import yaml
from testinfra.host import Host

from tests.releases import installed
from tests.support.load import Load
from tests.support.scenario.cluster import Cluster
from tests.support.scenario.health import drained, invocation, wait_until, whole
from tests.support.scenario.hosts import NODES, VARIABLES, ssh
from tests.support.scenario.playbooks import play


@pytest.mark.parametrize("name", ["minio", "minio-watchdog", "nginx", "minio-lb-address"])
def test_service_is_running_and_enabled(host: Host, name: str) -> None:
    assert host.service(name).is_running
    assert host.service(name).is_enabled


def test_running_server_is_the_patched_build(host: Host) -> None:
    pid = host.process.get(comm="minio").pid
    assert host.file(f"/proc/{pid}/exe").linked_to == f"/opt/minio/{installed()}/minio"


def test_change_log_names_the_account_and_the_client_behind_nginx(
    cluster: Cluster, s3, bucket
) -> None:
    s3.put_object(Bucket=bucket, Key="who", Body=b"")
    s3.delete_object(Bucket=bucket, Key="who")
    search = ("grep", "-hF", f'"{bucket}/who"', "/var/log/minio-changes/deletes.log")
    wait_until("a node logs the delete", lambda: any(ssh(node, *search).stdout for node in NODES))
    entry = json.loads("".join(ssh(node, *search).stdout for node in NODES).splitlines()[-1])
    assert (entry["account"], entry["address"]) == (cluster.access_key, "198.18.20.1")


def test_rolling_restart_under_load_causes_no_failed_requests(cluster: Cluster) -> None:
    """The clients use the VIP, and do not retry."""
    wait_until("the cluster is healthy", whole)
    before = set(map(invocation, NODES))
    endpoint = f"https://{yaml.safe_load(VARIABLES)['minio_lb_address']}:9000"
    with Load(endpoint, cluster.access_key, cluster.secret_key, ca=cluster.ca, rate=15) as load:
        run = play("restart")
    assert run.status == 0, run.text[-3000:]
    assert len(set(map(invocation, NODES)) - before) == len(NODES)
    assert load.report().problems() == []
    assert not drained()
    load.remove()
