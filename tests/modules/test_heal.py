# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module heal, on a real server with deliberately damaged drives."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml
from botocore.exceptions import ClientError

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.heals import Heal, Interrupted
from ansible_collections.oracle1.minio.plugins.module_utils._node import readiness
from ansible_collections.oracle1.minio.plugins.module_utils._node.control import Order
from tests.support import ROOT
from tests.support.builds import unpatched
from tests.support.collection.modules import account, execute, runner
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes
from tests.support.server import running

pytestmark = pytest.mark.nightly

NOTHING = {"healed": 0, "failed": 0, "removed": 0, "bytes_healed": 0, "problems": []}
SIZE = 300_000


@pytest.fixture
def bucket(server):
    """A bucket with three objects that are too large to be inlined. Two are under the prefix a/."""
    name, s3 = server.new(), server.boto3()
    s3.create_bucket(Bucket=name)
    for key in ("a/1", "a/2", "b"):
        s3.put_object(Bucket=name, Key=key, Body=os.urandom(SIZE))
    return name


def on_drive(server, number, bucket, key):
    return server.directory / f"drive{number}" / bucket / key


def counts(result):
    assert not result.get("failed"), result["msg"]
    return {name: result["heal"][name] for name in NOTHING}


@pytest.mark.gate
def test_heal_restores_an_object_that_is_missing_on_one_drive(run, server, bucket):
    lost = on_drive(server, 1, bucket, "a/1")
    there = sorted(path.relative_to(lost) for path in lost.rglob("*"))
    shutil.rmtree(lost)
    checked = run("heal", {"bucket": bucket}, check=True)
    assert checked["changed"] is False and checked["heal"]["state"] == "not started"
    dry = run("heal", {"bucket": bucket, "dry_run": True})
    assert dry["changed"] is False and dry["heal"]["healed"] == 1 and not lost.exists()
    real = run("heal", {"bucket": bucket})
    assert real["changed"] is True and counts(real) == {
        **NOTHING,
        "healed": 1,
        "bytes_healed": SIZE,
    }
    assert real["heal"]["scanned"] == 3 and real["heal"]["state"] == "finished"
    assert sorted(path.relative_to(lost) for path in lost.rglob("*")) == there
    again = run("heal", {"bucket": bucket})
    assert again["changed"] is False and counts(again) == NOTHING


@pytest.mark.parametrize("for_good", [False, True], ids=["blocked once", "blocked permanently"])
def test_failed_heal_of_an_object_is_retried(run, server, bucket, for_good):
    """The test makes healing fail by putting a file where the object's directory belongs, permanently or for the first attempt only."""
    lost = on_drive(server, 1, bucket, "b")
    shutil.rmtree(lost)
    lost.write_text("in the way")
    timer = threading.Timer(3, lambda: for_good or lost.unlink())
    timer.start()
    try:
        found = run("heal", {"bucket": bucket})["heal"]
    finally:
        timer.join()
        lost.unlink(missing_ok=True) if for_good else None
    assert (found["scanned"], found["healed"], found["failed"]) == (3, not for_good, for_good)
    assert [text.partition(": ")[0] for text in found["problems"]] == [f"{bucket}/b"] * for_good


def test_only_a_deep_scan_detects_bit_rot(run, server, bucket):
    part = next(on_drive(server, 2, bucket, "b").rglob("part.1"))
    good = part.read_bytes()
    part.write_bytes(good[:100] + bytes([good[100] ^ 1]) + good[101:])
    assert run("heal", {"bucket": bucket})["changed"] is False and part.read_bytes() != good
    assert counts(run("heal", {"bucket": bucket, "scan_mode": "deep"})) == {
        **NOTHING,
        "healed": 1,
        "bytes_healed": SIZE,
    }
    assert part.read_bytes() == good


def test_heal_with_a_prefix_skips_other_objects(run, server, bucket):
    for key in ("a/1", "b"):
        shutil.rmtree(on_drive(server, 3, bucket, key))
    result = run("heal", {"bucket": bucket, "prefix": "a/"})
    assert result["heal"]["scanned"] == 2 and result["heal"]["healed"] == 1
    assert (
        on_drive(server, 3, bucket, "a/1").exists()
        and not on_drive(server, 3, bucket, "b").exists()
    )


def test_cluster_wide_heal_restores_a_bucket_that_is_missing_on_one_drive(run, server, bucket):
    shutil.rmtree(server.directory / "drive4" / bucket)
    result = run("heal", {})
    # Expect at least four healed items: the bucket and its three objects.
    assert (
        result["changed"] is True
        and result["heal"]["healed"] >= 4
        and result["heal"]["failed"] == 0
    )
    assert on_drive(server, 4, bucket, "b").exists()


@pytest.mark.parametrize("dry_run", [True, False])
def test_heal_removes_an_object_that_has_lost_read_quorum(run, server, bucket, dry_run):
    """A dry run only reports it."""
    for number in (1, 2, 3):
        shutil.rmtree(on_drive(server, number, bucket, "b"))
    result = run("heal", {"bucket": bucket, "dry_run": dry_run})
    assert result["heal"]["failed" if dry_run else "removed"] == 1
    assert result["changed"] is not dry_run
    assert on_drive(server, 4, bucket, "b").exists() is dry_run


@pytest.fixture(scope="module")
def left(tmp_path_factory):
    """A server with enough objects that a test can leave a heal running.

    MinIO stalls a heal after 1000 objects if no client reads the results.
    """
    with running(tmp_path_factory.mktemp("left")) as server:
        s3 = server.boto3()
        s3.create_bucket(Bucket="many")
        with ThreadPoolExecutor(8) as threads:
            list(
                threads.map(
                    lambda number: s3.put_object(Bucket="many", Key=f"{number:04}", Body=b"x"),
                    range(1500),
                )
            )
        s3.put_object(Bucket="many", Key="last", Body=os.urandom(SIZE))
        yield server


def leave(server, **desired):
    """Start a heal and never read its results. MinIO then keeps it running, stalled after 1000 objects."""
    assert runner(server)("heal", {"wait": False, **desired})["heal"]["state"] == "running"
    time.sleep(1)


@pytest.mark.parametrize(
    "where", [{"bucket": "many"}, {}], ids=["of the same bucket", "of everything"]
)
def test_heal_module_does_not_mistake_an_earlier_abandoned_heal_for_its_own(left, where):
    part = next(on_drive(left, 2, "many", "last").rglob("part.1"))
    good = part.read_bytes()
    part.write_bytes(bytes([good[0] ^ 1]) + good[1:])
    leave(left, **where)
    found = runner(left)("heal", {"bucket": "many", "scan_mode": "deep"})
    assert (
        counts(found) == {**NOTHING, "healed": 1, "bytes_healed": SIZE}
        and found["heal"]["scanned"] == 1501
    )
    assert part.read_bytes() == good


@pytest.mark.parametrize("where", [{}, {"bucket": "many"}], ids=["of everything", "of a bucket"])
def test_rolling_restart_starts_its_own_heal_despite_an_abandoned_one(left, where):
    lost = on_drive(left, 1, "many", "last")
    shutil.rmtree(lost)
    leave(left, dry_run=True, **where)
    order = Order(
        "", left.url, None, "", "", None, 10, 10, access_key=ACCESS_KEY, secret_key=SECRET_KEY
    )
    assert readiness.heal(order, 60) == [] and lost.exists()


@pytest.mark.parametrize("path", ["many", "many/0"], ids=["the same", "a part"])
def test_heal_aborted_by_another_heal_is_not_reported_as_finished(left, path):
    client = Client(Connection([left.url], ACCESS_KEY, SECRET_KEY))

    def ask(path, query, body):
        return client.admin("POST", f"heal/{path}", query, body).json()

    heal = Heal(ask, "many", {"recursive": True})
    time.sleep(0.5)
    Heal(ask, path, {"recursive": True, "dryRun": True})
    with pytest.raises(Interrupted, match="stopped before it scanned all objects"):
        for _look in range(20):
            heal.read()


def test_heal_of_a_missing_bucket_fails(run):
    result = run("heal", {"bucket": "no-such-bucket"})
    assert (
        result["failed"]
        and "bucket no-such-bucket does not exist" in result["msg"]
        and "Traceback" not in result["msg"]
    )


def test_heal_fails_if_the_server_scans_nothing_under_the_prefix(run, server, bucket):
    server.boto3().put_object(Bucket=bucket, Key="a b/1", Body=b"x")
    assert server.mc("admin", "heal", "--recursive", f"s3/{bucket}/a b/")["objects_scanned"] == 0
    result = run("heal", {"bucket": bucket, "prefix": "a b/"})
    assert result["failed"] and "finds no objects to heal under a prefix" in result["msg"]


def test_healing_accepts_bucket_names_as_a_comma_separated_string(server, tmp_path):
    """AWX's launch form (survey) passes a list of buckets as one string."""
    names = [server.new(), server.new()]
    for name in names:
        server.boto3().create_bucket(Bucket=name)
    (tmp_path / "play.yml").write_text(
        yaml.safe_dump(
            [
                {
                    "hosts": "localhost",
                    "connection": "local",
                    "gather_facts": False,
                    "tasks": [
                        {
                            "ansible.builtin.include_role": {
                                "name": "oracle1.minio.minio_operations",
                                "tasks_from": "heal",
                            }
                        }
                    ],
                }
            ]
        )
    )
    desired = {
        f"minio_api_{name}": server.connection[name]
        for name in ("endpoint", "access_key", "secret_key")
    }
    desired |= {
        "minio_tls_source": "none",
        "minio_heal_report": str(tmp_path / "report"),
        "minio_heal_buckets": f"{names[0]}, {names[1]}",
    }
    done = subprocess.run(
        [
            Path(sys.executable).with_name("ansible-playbook"),
            "-i",
            "localhost,",
            tmp_path / "play.yml",
            "-e",
            json.dumps(desired),
        ],
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert [
        heal["bucket"] for heal in json.loads((tmp_path / "report").read_text())["buckets"]
    ] == names


def test_heal_module_rejects_a_prefix_without_a_bucket(run):
    assert "bucket" in run("heal", {"prefix": "a/"})["msg"]


def test_background_heal_status_matches_the_output_of_the_mc_client(run, server):
    status = run("heal", {"action": "status"}, check=True)
    assert status["changed"] is False
    told = server.mc("admin", "heal", "s3")["HealInfo"]
    assert (
        status["heal"]["servers_offline"] == (told.get("offline_nodes") or [])
        and status["heal"]["drives"] == []
    )
    assert status["heal"]["scanned"] == told["ScannedItemsCount"]


def fill(s3):
    """Create a bucket with 20 objects."""
    s3.create_bucket(Bucket="kept")
    for number in range(20):
        s3.put_object(Bucket="kept", Key=f"key{number}", Body=b"x")


def replace_first(server, prepared):
    """Replace the first drive with an empty one. If `prepared` is true, create the bucket's directory on it."""
    new = server.directory / "new"
    (new / "kept" if prepared else new).mkdir(parents=True)
    (server.directory / "drive1").rename(server.directory / "old")
    new.rename(server.directory / "drive1")


def listed(s3):
    try:
        return s3.list_objects_v2(Bucket="kept")["KeyCount"]
    except ClientError as error:
        return error.response["Error"]["Code"]


def test_unpatched_server_answers_nosuchbucket_if_a_new_drive_lacks_the_buckets_directory(tmp_path):
    """An unpatched server lists from three drives, and fails if even one reports "no such bucket".

    That is why replace_drive.yml and replace_node.yml create the bucket directories on a new drive.
    """
    old = unpatched()
    with (
        running(tmp_path / "blank", drives=3, executable=old) as blank,
        running(tmp_path / "prepared", drives=3, executable=old) as prepared,
    ):
        clients, found = {server.directory: server.boto3() for server in (blank, prepared)}, {}
        for server in (blank, prepared):
            s3 = clients[server.directory]
            fill(s3)
            replace_first(server, server is prepared)
            # List the bucket at once. MinIO checks its drives only once a second, so it has not yet noticed that this drive is
            # empty.
            found[server.directory] = {listed(s3)}
        deadline = time.monotonic() + 60
        while any(len(list(directory.glob("drive1/kept/*/xl.meta"))) < 20 for directory in clients):
            for directory, s3 in clients.items():
                found[directory].add(listed(s3))
            assert time.monotonic() < deadline, found
        assert found == {blank.directory: {20, "NoSuchBucket"}, prepared.directory: {20}}


@pytest.mark.nightly
def test_wait_for_a_drive_survives_a_short_stop_after_use_timeout(tmp_path, monkeypatch):
    operation = "ansible_collections.oracle1.minio.plugins.module_utils._operations.heal"
    # Stands in for a long heal: the wait ends only after so many good seconds in a row.
    monkeypatch.setattr(f"{operation}.STEADY", 30)
    with Nodes(tmp_path) as nodes:
        outage = threading.Timer(22, lambda: (nodes.kill(3), time.sleep(4), nodes.start(3)))
        outage.start()
        result = execute("heal", {**account(nodes), "action": "drives", "use_timeout": 20}, False)
        outage.join()
    assert not result.get("failed"), result["msg"]
