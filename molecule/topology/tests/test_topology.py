"""Add and remove pools, and replace drives and nodes, while clients write. These tests must run in file order."""

from __future__ import annotations

import http.client
import json
import os
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest

from tests.resilience import results
from tests.resilience.cluster import Cluster
from tests.resilience.rows import ROWS
from tests.support import ROOT
from tests.support.emergencies import commands
from tests.support.load import READING, Load
from tests.support.scenario.hosts import SCENARIO, STATE, ssh
from tests.support.scenario.playbooks import Run, play

HERE = Path(__file__).parent / "inventories"
EXPANDED, SHRUNK, REPLACED = (
    ["-i", str(HERE / f"{name}.yml")] for name in ("expanded", "shrunk", "replaced")
)
FIRST, SECOND = ["minio1", "minio2", "minio3"], ["minio4", "minio5", "minio6"]
SECOND_POOL = ["-e", "minio_topology_pool=2"]
STOPPED = "-eminio_topology_writes_stopped=true"
# The number of slow uploads that stay open during a decommission. MinIO picks each upload's pool at
# random. With six uploads, at least one almost always goes to the pool being decommissioned.
LATE = 6
# The arguments that docs/emergencies.md prints after the inventory.
DRIVE = commands("A drive is dead")[0][4:]
HOST = commands("A host is dead", {"minio2": "minio3"})[0][4:]


@contextmanager
def clients(cluster, **options: Any) -> Iterator[Load]:
    with Load(
        cluster.endpoint, cluster.access_key, cluster.secret_key, ca=cluster.ca, **options
    ) as load:
        yield load


def green(run: Run) -> Run:
    failed = [
        (task["task"]["name"], host, result.get("msg"))
        for task in run.tasks
        for host, result in task["hosts"].items()
        if result.get("failed") or result.get("unreachable")
    ]
    assert run.status == 0, failed or run.text[-4000:]
    return run


def process(node: str) -> str:
    return ssh(node, "systemctl", "show", "minio", "-p", "InvocationID", "--value").stdout.strip()


@contextmanager
def ballast(nodes: list[str], mebibytes: int) -> Iterator[None]:
    """Temporarily use up this many MiB on each node's drive."""
    for node in nodes:
        assert (
            ssh(node, "fallocate", "-l", f"{mebibytes}M", "/mnt/minio/drive1/ballast").returncode
            == 0
        )
    # Wait until MinIO has noticed how full the drives are now.
    time.sleep(10)
    try:
        yield
    finally:
        for node in nodes:
            ssh(node, "rm", "/mnt/minio/drive1/ballast")


def kept(load: Load, name: str | None = None) -> None:
    """Assert that no data was lost and that at most two requests failed.

    If `name` is given, also save the measurements for that row of docs/reference/downtime.md. They go to
    the file $TOPOLOGY_REPORT (default: build/reports/topology.json).
    """
    report = load.report()
    if name:
        row = next(row for row in ROWS if row.name == name)
        figures = ROOT / os.environ.get("TOPOLOGY_REPORT", "build/reports/topology.json")
        figures.parent.mkdir(parents=True, exist_ok=True)
        results.forget(figures, name, "plain")
        results.add(
            figures,
            {
                **results.result(
                    row, load, report, report.problems(row.failed, row.gap), took=report.seconds
                ),
                "command": f"make molecule SCENARIO={SCENARIO}",
            },
        )
    assert report.problems(failed=None) == [] and report.failures_counted <= 2, str(report)


def redundant(load: Load) -> None:
    """Assert that every object is readable while minio1 is stopped, which needs the shards on the new drive.

    Call this before `kept`, because a read with all nodes running can repair an object.
    """
    lab = Cluster(f"molecule-{SCENARIO}", (), (), STATE)
    assert lab.wait_repaired() is not None, "repairs are still pending"
    with lab.without("minio1"):
        assert load.report().problems(failed=None) == []


def test_pool_is_added_while_clients_write(cluster):
    predicted = green(play("expand", "--check", *EXPANDED))
    assert "the pool of minio4, minio5, minio6 is added" in predicted.text
    with clients(cluster) as load:
        green(play("expand", *EXPANDED))
    kept(load, "expand")
    assert len(json.loads(cluster.mc("admin", "decommission", "status", "oracle1").stdout)) == 2
    assert "198.18.12.14" in ssh("lb1", "cat", "/etc/nginx/nginx.conf").stdout
    again = green(play("expand", *EXPANDED))
    assert not [name for name in again.changed() if "minio_server" in name or "switch" in name]


@pytest.fixture(scope="module")
def written(cluster):
    """Run clients for a minute, so that both pools hold objects."""
    with clients(cluster) as load:
        time.sleep(60)
    kept(load)
    return load


def copy_to_both_pools(folder: str) -> None:
    """Copy `folder` between the drives of the two pools, so that both pools have all its objects.

    An overwrite then updates one pool and leaves a stale copy in the other. Without the patch
    "one-pool-per-object", MinIO leaves such copies by itself. With the patch, it does so only if a
    pool is full.
    """
    for source, target in (*zip(FIRST, SECOND), *zip(SECOND, FIRST)):
        packed = ssh(source, "sh", "-c", f"cd /mnt/minio/drive1 && tar -c {folder} | base64")
        unpack = "base64 -d | tar -x --skip-old-files -C /mnt/minio/drive1"
        done = ssh(target, "sh", "-c", unpack, stdin=packed.stdout)
        assert done.returncode == 0, done.stderr


def overwrite(cluster, bucket: str, prefix: str) -> Callable[[], set[bytes]]:
    """Give four objects an old copy in one pool and a new copy in the other. Return a function that reads their contents."""
    s3, keys = cluster.boto3(), [f"{prefix}/{number}" for number in range(4)]
    for key in keys:
        s3.put_object(Bucket=bucket, Key=key, Body=b"old")
    copy_to_both_pools(f"{bucket}/{prefix}")
    for key in keys:
        s3.put_object(Bucket=bucket, Key=key, Body=b"new")
    return lambda: {s3.get_object(Bucket=bucket, Key=key)["Body"].read() for key in keys}


def test_rebalance_skips_pools_that_are_already_balanced():
    used = [
        int(
            ssh(node, "df", "--block-size=1M", "--output=used", "/mnt/minio/drive1").stdout.split()[
                -1
            ]
        )
        for node in (FIRST[0], SECOND[0])
    ]
    more = used[0] - used[1]
    with ballast(SECOND if more > 0 else FIRST, abs(more) or 1):
        assert green(play("rebalance", *EXPANDED)).changed() == []


def test_pools_are_rebalanced_while_clients_write(cluster, written):
    contents = overwrite(cluster, "oracle1-cache", "rebalanced")
    with ballast(FIRST, 700):
        with clients(cluster):
            foreseen = green(play("rebalance", "--check", *EXPANDED))
        assert foreseen.result("Show the rebalance result")["msg"].startswith(
            "The pools are unevenly filled"
        )
        with clients(cluster) as load:
            done = green(play("rebalance", *EXPANDED))
    kept(load, "rebalance")
    assert (
        done.result("Show the rebalance result")["msg"].startswith("complete: ")
        and "complete: 0 " not in done.text
    )
    assert written.report().problems(failed=None) == [] and contents() == {b"new"}


POLICIES = """set -e
for number in 1 2 3 4; do
  echo "{'Version': '2012-10-17', 'Statement': [{'Effect': 'Allow', 'Action': ['s3:GetObject'], 'Resource': ['arn:aws:s3:::$1/*']}]}" \\
    | tr "'" '"' > /tmp/policy.json
  mc admin policy create oracle1 replaced-$number /tmp/policy.json
done
"""


@pytest.fixture(scope="module")
def policies(cluster):
    """Give four policies an old copy in one pool and a new copy in the other. Return a function that lists those with the old content."""

    def create(version: str) -> None:
        done = ssh("minio1", "sh", "-s", version, stdin=POLICIES)
        assert done.returncode == 0, done.stderr

    create("old")
    copy_to_both_pools(".minio.sys/config/iam/policies/replaced-*")
    create("new")
    return lambda: [
        name
        for name in (f"replaced-{number}" for number in range(1, 5))
        if "arn:aws:s3:::new/" not in cluster.mc("admin", "policy", "info", "oracle1", name).stdout
    ]


@pytest.fixture(scope="module")
def rewritten(cluster):
    return overwrite(cluster, "oracle1-cache", "decommissioned")


def slow_upload(
    cluster, bucket: str, key: str, ending: threading.Event, status: dict[str, int]
) -> threading.Thread:
    """Start a PUT through the load balancer that finishes when `ending` is set.

    It keeps sending slowly, because the server aborts an upload that does not fill a block in time.
    """
    pieces, piece = 768, bytes(128 * 1024)
    address = urlsplit(
        cluster.boto3().generate_presigned_url("put_object", Params={"Bucket": bucket, "Key": key})
    )
    connection = http.client.HTTPSConnection(
        address.hostname,
        address.port,
        timeout=120,
        context=ssl.create_default_context(cafile=cluster.ca),
    )
    connection.putrequest("PUT", f"{address.path}?{address.query}")
    connection.putheader("Content-Length", str(pieces * len(piece)))
    connection.endheaders()

    def send() -> None:
        for _piece in range(pieces):
            connection.send(piece)
            ending.wait(1)
        status[key] = connection.getresponse().status

    thread = threading.Thread(target=send)
    thread.start()
    return thread


def test_upload_that_finishes_after_a_pool_decommission_is_not_lost(
    cluster, written, rewritten, policies
):
    """MinIO picks the pool when an upload starts, so a slow upload can land in a pool that has been decommissioned in the meantime."""
    green(play("decommission", "--check", *SECOND_POOL, *EXPANDED))
    status: dict[str, int] = {}
    ending = threading.Event()
    late = [
        slow_upload(cluster, written.bucket, f"late-{number}", ending, status)
        for number in range(LATE)
    ]
    # Wait until the server has chosen a pool for each upload.
    time.sleep(5)
    with clients(cluster, mix=READING) as reading:
        moved = green(play("decommission", *SECOND_POOL, STOPPED, *EXPANDED))
    ending.set()
    for upload in late:
        upload.join()
    assert status == {f"late-{number}": 200 for number in range(LATE)}
    kept(reading)
    assert "decommission of pool 2: " in moved.text
    assert written.report().problems(failed=None) == [] and rewritten() == {b"new"}

    assert ssh(SECOND[0], "ls", f"/mnt/minio/drive1/{written.bucket}").stdout.count("late-") == 0
    # An older build leaves them there.
    copy_to_both_pools(f"{written.bucket}/late-0")
    refused = play("remove_pool", *SHRUNK)
    assert refused.status and refused.changed() == [], refused.text[-4000:]
    assert "MinIO reports the pool as decommissioned, but " in refused.text
    green(play("decommission", *SECOND_POOL, STOPPED, *EXPANDED))
    assert all(cluster.boto3().head_object(Bucket=written.bucket, Key=key) for key in status)


def test_empty_pool_is_removed_while_clients_write(cluster, written, rewritten, policies):
    with clients(cluster) as load:
        green(play("remove_pool", *SHRUNK))
    kept(load, "remove-pool")
    assert [ssh(node, "systemctl", "is-active", "minio").stdout.strip() for node in SECOND] == [
        "inactive"
    ] * 3
    assert written.report().problems(failed=None) == [] and rewritten() == {b"new"}
    assert all(
        cluster.boto3().head_object(Bucket=written.bucket, Key=f"late-{number}")
        for number in range(LATE)
    )
    # No IAM policy may have reverted to an older version, now that the restarted nodes have reloaded the policies from the
    # drives.
    assert policies() == []
    green(play("verify"))


@pytest.mark.short
def test_dead_drive_is_replaced_while_clients_write(cluster):
    with clients(cluster) as load:
        ssh("minio2", "xfs_io", "-x", "-c", "shutdown", "/mnt/minio/drive1")
        others = [process(node) for node in ("minio1", "minio3")]
        done = green(play("replace_drive", *DRIVE, *REPLACED))
    assert done.result("Wait until the drives are healed")["heal"]["failed"] == 0
    assert "/dev/vdc" in ssh("minio2", "findmnt", "-nfo", "SOURCE", "/mnt/minio/drive1").stdout
    assert [process(node) for node in ("minio1", "minio3")] == others
    redundant(load)
    kept(load, "replace-drive")
    again = green(play("replace_drive", *DRIVE, *REPLACED))
    assert again.changed() == []


def reinstall(host: str) -> None:
    """Simulate a reinstalled server: replace the host with a fresh one of the same name, and make its drive look unformatted."""
    subprocess.run(
        ["docker", "rm", "-f", f"molecule-{SCENARIO}-{host}"], check=True, capture_output=True
    )
    for image in (ROOT / "build/lab" / f"molecule-{SCENARIO}" / "drives").glob(f"{host}-*.img"):
        device = subprocess.run(
            ["losetup", "-j", image, "-O", "NAME", "-n"], check=True, capture_output=True, text=True
        ).stdout.strip()
        subprocess.run(["wipefs", "--all", "--quiet", device], check=True)
    subprocess.run(
        [
            sys.executable,
            ROOT / "lab/lab.py",
            "up",
            f"molecule-{SCENARIO}",
            ROOT / "molecule" / SCENARIO / "lab.json",
        ],
        check=True,
        capture_output=True,
    )


def test_reinstalled_host_rejoins_as_a_node(cluster):
    with clients(cluster) as load:
        reinstall("minio3")
        others = [process(node) for node in ("minio1", "minio2")]
        green(play("replace_node", *HOST, *REPLACED))
        assert [process(node) for node in ("minio1", "minio2")] == others
    redundant(load)
    kept(load, "replace-node")
    green(play("verify", *REPLACED))
