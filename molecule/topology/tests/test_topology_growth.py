"""Three hosts get further drives, and then a fourth host. These tests must run in file order, after test_topology.py or alone."""

from __future__ import annotations

import itertools
import json
from datetime import datetime, timedelta, timezone

import pytest
from test_topology import FIRST, STOPPED, clients, green, refused, reinstall

from tests.resilience.cluster import Cluster
from tests.support.load import repeating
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

    def with_pools(pools: list[dict], playbook: str, *arguments: str):
        hosts = {}
        for pool in pools:
            for host, path in itertools.product(pool["hosts"], pool["drives"]):
                drive = {"path": path, "device": device(host, path), "format": True}
                hosts.setdefault(host, {"minio_server_drives": []})["minio_server_drives"].append(
                    drive
                )
        shared = {"minio_server_pools": pools, "minio_server_parity": 1}
        (file := tmp_path / "pools.json").write_text(
            json.dumps({"all": {"vars": shared}, "minio_server": {"hosts": hosts}})
        )
        return play(playbook, "-i", str(file), *arguments)

    return with_pools


def versions(s3) -> dict:
    found = {}
    for item in s3.list_object_versions(Bucket="grown")["Versions"]:
        got = s3.get_object(Bucket="grown", Key=item["Key"], VersionId=item["VersionId"])
        found[item["VersionId"]] = (
            got["Body"].read(),
            got["TagCount"],
            got["ObjectLockRetainUntilDate"],
        )
    return found


def fill(s3, prefix: str) -> dict:
    lock = {
        "ObjectLockMode": "COMPLIANCE",
        "ObjectLockRetainUntilDate": datetime.now(timezone.utc) + timedelta(1),
    }
    for number, size in itertools.product(range(8), (10, 400_000)):
        s3.put_object(
            Bucket="grown",
            Key=f"{prefix}{number}",
            Body=bytes([number]) * size,
            Tagging="a=b",
            **lock,
        )
    return versions(s3)


def test_each_host_gets_further_drives_without_a_failed_request(cluster, s3, run):
    def create(_client) -> None:
        s3.create_bucket(Bucket=(name := f"meanwhile-{len(made)}"))
        made.add(name)

    s3.create_bucket(Bucket="grown", ObjectLockEnabledForBucket=True)
    before, made = fill(s3, "a"), {"grown"}
    refused(run([OLD, MORE], "preflight"), "add it with playbooks/expand.yml")
    with clients(cluster, rate=3) as load, repeating(create, pause=20):
        green(run([OLD, MORE], "expand"))
    assert made <= {bucket["Name"] for bucket in s3.list_buckets()["Buckets"]}
    assert load.report().problems() == [] and versions(s3) == before
    load.remove()


def test_fourth_host_joins_without_a_failed_request(cluster, s3, run):
    reinstall("minio4")
    before = fill(s3, "b")
    with clients(cluster, rate=3) as load:
        green(run([OLD, MORE, WIDE], "expand"))
    assert load.report().problems() == [] and versions(s3) == before
    load.remove()


def test_first_pool_leaves_and_any_node_may_stop(cluster, s3, run):
    before = fill(s3, "c")
    green(
        run(
            [OLD, MORE, WIDE],
            "decommission",
            "-eminio_topology_pool=1",
            STOPPED,
            "-eminio_topology_set_aside=true",
        )
    )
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


def test_benchmark_asks_names_a_bottleneck_and_fails_no_request(cluster, s3, run):
    refused(run([MORE, WIDE], "benchmark"), "the cluster is in use")
    with clients(cluster, rate=3) as load:
        done = green(run([MORE, WIDE], "benchmark", "-eminio_benchmark_confirm=true"))
    assert load.report().problems() == []
    print(table := done.result("Show the results")["msg"])
    assert all(words in table for words in ("slowest drive", "slowest network", "S3", "Bottleneck"))
    assert "oracle1-benchmark" not in str(s3.list_buckets())
