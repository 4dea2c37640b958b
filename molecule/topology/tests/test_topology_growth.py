"""A full cluster gets further drives and a fourth host, and loses its first pool and its first node.

These tests must run in file order, after test_topology.py or alone.
"""

from __future__ import annotations

import itertools
import json
import os

import pytest
from botocore.exceptions import ClientError
from test_topology import FIRST, clients, green, kept, reinstall

from tests.resilience.cluster import Cluster
from tests.support.load import repeating
from tests.support.scenario.growth import fill, versions
from tests.support.scenario.hosts import SCENARIO, STATE, ssh
from tests.support.scenario.playbooks import interrupt, play
from tests.support.waiting import eventually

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

    def with_pools(pools: list[dict], playbook: str, *arguments: str, new=(), killed_at: str = ""):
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
        if killed_at:
            return interrupt(playbook, lambda titles: killed_at in titles[-1], "-i", str(file))
        return play(playbook, "-i", str(file), *arguments)

    return with_pools


def fill_up(s3) -> None:
    """Upload until that fails, and then take the drives to their last block. A file stands for the objects of years."""
    ballast = f"{OLD['drives'][0]}/.minio.sys/ballast"
    leave = f"fallocate -l $(($(df -B1 --output=avail {ballast} | tail -1) - %d)) {ballast}/%s"
    for node in FIRST:
        assert not ssh(node, "sh", "-c", f"mkdir {ballast} && {leave % (50 << 20, 'a')}").returncode
    with pytest.raises(ClientError, match="XMinioStorageFull"):
        for number in range(100):
            s3.put_object(Bucket="filler", Key=str(number), Body=os.urandom(4 << 20))
    for node in FIRST:
        rest = f"{leave % (1 << 20, 'b')}; n=0; while echo x >{ballast}/$n; do n=$((n + 1)); done"
        ssh(node, "sh", "-c", rest)


def backups(node: str) -> set[str]:
    return {name for name in ssh(node, "ls", "/var/backups/minio").stdout.split() if ".tar" in name}


def lab() -> Cluster:
    return Cluster(f"molecule-{SCENARIO}", (), (), STATE)


@pytest.mark.short
def test_full_cluster_gets_further_drives_although_the_run_is_interrupted(s3, run):
    s3.create_bucket(Bucket="grown", ObjectLockEnabledForBucket=True)
    s3.create_bucket(Bucket="filler")
    before = fill(s3, "a")
    green(run([OLD], "backup"))
    fill_up(s3)
    run([OLD, MORE], "expand", killed_at="Wait until the node is safe to stop")
    assert not ssh("minio2", "systemctl", "restart", "--no-block", "minio").returncode
    done = green(run([OLD, MORE], "expand"))
    *capacity, step = done.result("Show the capacity and the next step")["msg"]
    assert "100 % full" in capacity[1] and "rebalance.yml" in step
    assert versions(s3) == before
    assert len(fill(s3, "a")) == 2 * len(before)


@pytest.mark.short
def test_drive_of_a_host_with_several_pools_is_replaced(s3, run):
    before, drive, spare = fill(s3, "d"), MORE["drives"][1], "/dev/vdc"
    ssh("minio1", "xfs_io", "-x", "-c", "shutdown", drive)
    chosen = ("-eminio_topology_host=minio1", f"-eminio_topology_drive={drive}")
    green(run([OLD, MORE], "replace_drive", *chosen, new={("minio1", drive): spare}))
    assert ssh("minio1", "findmnt", "-nfo", "SOURCE", drive).stdout.strip() == spare
    with lab().without("minio2"):
        assert versions(s3) == before


@pytest.mark.short
def test_fourth_host_joins_without_a_failed_request(cluster, s3, run):
    def create(_client) -> None:
        s3.create_bucket(Bucket=(name := f"meanwhile-{len(made)}"))
        made.add(name)

    reinstall("minio4")
    before, made = fill(s3, "b"), {"grown"}
    with clients(cluster, rate=3) as load, repeating(create, pause=20):
        green(run([OLD, MORE, WIDE], "expand"))
    assert made <= {bucket["Name"] for bucket in s3.list_buckets()["Buckets"]}
    assert load.report().problems() == [] and versions(s3) == before
    load.remove()
    assert not ssh("minio4", "systemctl", "is-active", "minio-watchdog").returncode
    assert green(run([OLD, MORE, WIDE], "site")).changed() == []


@pytest.mark.short
def test_full_pool_is_emptied_and_removed(cluster, s3, run):
    before = fill(s3, "c")
    with clients(cluster, rate=3) as load:
        done = green(run([OLD, MORE, WIDE], "decommission", "-eminio_topology_pool=1"))
    assert "remove_pool.yml" in done.result("Show the capacity and the next step")["msg"][-1]
    kept(load, "decommission")
    assert load.report().problems() == []
    with clients(cluster, rate=3) as load:
        done = green(run([MORE, WIDE], "remove_pool"))
    (listed,) = done.result("List the objects on the drives")["results"]
    assert listed["__minio_topology_share"]["drives"] == OLD["drives"]
    step = done.result("Show the capacity and the next step")["msg"][-1]
    assert f"minio3:{OLD['drives'][0]} are free" in step
    assert load.report().problems() == [] and versions(s3) == before
    assert "ocr" in cluster.mc("admin", "user", "ls", "oracle1").stdout
    assert green(run([MORE, WIDE], "site")).changed() == []


@pytest.mark.short
def test_first_node_is_replaced_with_its_backups_and_any_node_may_stop(s3, run):
    before = fill(s3, "e")
    devices = {
        ("minio1", path): ssh("minio1", "findmnt", "-nfo", "SOURCE", path).stdout.strip()
        for path in MORE["drives"] + WIDE["drives"]
    }
    reinstall("minio1")
    green(run([MORE, WIDE], "replace_node", "-eminio_topology_host=minio1", new=devices))
    assert green(run([MORE, WIDE], "site")).changed() == []
    assert not ssh("minio1", "systemctl", "is-active", "oracle1-minio-backup.timer").returncode
    assert eventually(lambda: backups("minio1"), 60)
    earlier = backups("minio1")
    assert not ssh("minio1", "systemctl", "start", "oracle1-minio-backup.service").returncode
    assert backups("minio1") - earlier
    for node in FOUR:
        assert lab().wait_repaired() is not None
        with lab().without(node):
            assert versions(s3) == before


def test_benchmark_names_a_bottleneck_and_fails_no_request(cluster, s3, run):
    with clients(cluster, rate=3) as load:
        done = green(run([MORE, WIDE], "benchmark", "-eminio_benchmark_confirm=true"))
    assert load.report().problems() == []
    print(table := done.result("Show the results")["msg"])
    assert all(words in table for words in ("slowest drive", "slowest network", "S3", "Bottleneck"))
    assert "oracle1-benchmark" not in str(s3.list_buckets())
