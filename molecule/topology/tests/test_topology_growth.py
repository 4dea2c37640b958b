"""Three hosts get further drives, and then a fourth host. These tests must run in file order, after test_topology.py or alone."""

from __future__ import annotations

import itertools
import json

import pytest
from test_topology import FIRST, clients, green, kept, reinstall

from tests.resilience.cluster import Cluster
from tests.support.load import repeating
from tests.support.scenario.growth import fill, versions
from tests.support.scenario.hosts import SCENARIO, STATE, ssh
from tests.support.scenario.playbooks import play

FOUR = [*FIRST, "minio4"]
OLD = {"hosts": FIRST, "drives": ["/mnt/minio/drive1"]}
# With four new drives, the old one is outvoted on whether a bucket exists.
MORE = {"hosts": FIRST, "drives": [f"/mnt/minio/drive{n}" for n in (2, 3, 4, 5)], "set_size": 3}
WIDE = {"hosts": FOUR, "drives": ["/mnt/minio/drive6"]}


@pytest.fixture
def run(tmp_path):
    def device(host: str, path: str) -> str:
        mounted = ssh(host, "findmnt", "-nfo", "SOURCE", path).stdout.strip()
        return mounted or "/dev/vd" + ("b" if host == "minio4" else chr(ord("b") + int(path[-1])))

    def with_pools(pools: list[dict], playbook: str, *arguments: str, new=()):
        hosts = {}
        for pool in pools:
            for host, path in itertools.product(pool["hosts"], pool["drives"]):
                drive = {
                    "path": path,
                    "device": dict(new).get((host, path)) or device(host, path),
                    "format": True,
                }
                hosts.setdefault(host, {"minio_server_drives": []})["minio_server_drives"].append(
                    drive
                )
        shared = {"minio_server_pools": pools, "minio_server_parity": 1}
        (file := tmp_path / "pools.json").write_text(
            json.dumps({"all": {"vars": shared}, "minio_server": {"hosts": hosts}})
        )
        return play(playbook, "-i", str(file), *arguments)

    return with_pools


@pytest.mark.short
def test_each_host_gets_further_drives_without_a_failed_request(cluster, s3, run):
    def create(_client) -> None:
        s3.create_bucket(Bucket=(name := f"meanwhile-{len(made)}"))
        made.add(name)

    s3.create_bucket(Bucket="grown", ObjectLockEnabledForBucket=True)
    before, made = fill(s3, "a"), {"grown"}
    with clients(cluster, rate=3) as load, repeating(create, pause=20):
        green(run([OLD, MORE], "expand"))
    assert made <= {bucket["Name"] for bucket in s3.list_buckets()["Buckets"]}
    assert load.report().problems() == [] and versions(s3) == before
    load.remove()


@pytest.mark.short
def test_drive_and_host_of_several_pools_are_replaced(s3, run):
    before, lab = fill(s3, "d"), Cluster(f"molecule-{SCENARIO}", (), (), STATE)
    drive, spare = MORE["drives"][1], "/dev/vdc"
    ssh("minio1", "xfs_io", "-x", "-c", "shutdown", drive)
    chosen = ("-eminio_topology_host=minio1", f"-eminio_topology_drive={drive}")
    green(run([OLD, MORE], "replace_drive", *chosen, new={("minio1", drive): spare}))
    assert ssh("minio1", "findmnt", "-nfo", "SOURCE", drive).stdout.strip() == spare
    reinstall("minio3")
    green(run([OLD, MORE], "replace_node", "-eminio_topology_host=minio3"))
    assert lab.wait_repaired() is not None
    with lab.without("minio2"):
        assert versions(s3) == before


@pytest.mark.short
def test_fourth_host_joins_without_a_failed_request(cluster, s3, run):
    reinstall("minio4")
    before = fill(s3, "b")
    with clients(cluster, rate=3) as load:
        green(run([OLD, MORE, WIDE], "expand"))
    assert load.report().problems() == [] and versions(s3) == before
    load.remove()


@pytest.mark.short
def test_first_pool_leaves_and_any_node_may_stop(cluster, s3, run):
    before = fill(s3, "c")
    with clients(cluster, rate=3) as load:
        green(run([OLD, MORE, WIDE], "decommission", "-eminio_topology_pool=1"))
    kept(load, "decommission")
    assert load.report().problems() == []
    with clients(cluster, rate=3) as load:
        done = green(run([MORE, WIDE], "remove_pool"))
    (listed,) = done.result("List the objects on the drives")["results"]
    assert listed["__minio_topology_share"]["drives"] == OLD["drives"]
    assert (
        load.report().problems() == []
        and "ocr" in cluster.mc("admin", "user", "ls", "oracle1").stdout
    )
    lab = Cluster(f"molecule-{SCENARIO}", (), (), STATE)
    for node in FOUR:
        assert lab.wait_repaired() is not None
        with lab.without(node):
            assert versions(s3) == before


def test_benchmark_names_a_bottleneck_and_fails_no_request(cluster, s3, run):
    with clients(cluster, rate=3) as load:
        done = green(run([MORE, WIDE], "benchmark", "-eminio_benchmark_confirm=true"))
    assert load.report().problems() == []
    print(table := done.result("Show the results")["msg"])
    assert all(words in table for words in ("slowest drive", "slowest network", "S3", "Bottleneck"))
    assert "oracle1-benchmark" not in str(s3.list_buckets())
