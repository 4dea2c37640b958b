# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module `apply` on large manifests: reading through MinIO's bulk exports, missing permissions, and concurrent or killed runs."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import time
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import (
    Wanted,
    everything_of,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine.write import observe
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import MANIFEST
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.snapshot import Snapshot
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.resource import BUCKET
from tests.modules.test_bucket import STATES, named
from tests.support import ROOT
from tests.support.collection.modules import execute
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.network import free_port

READ = {
    "Version": "2012-10-17",
    "Statement": [
        {"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::x/*"]}
    ],
}
PROGRAM = """
import json, sys
from ansible.module_utils.testing import patch_module_args
from ansible_collections.oracle1.minio.plugins.modules import apply
with patch_module_args({**json.load(sys.stdin), "_ansible_check_mode": False}):
    apply.main()
"""


@pytest.fixture
def client(server):
    return Client(Connection([server.url], ACCESS_KEY, SECRET_KEY))


def everything(client: Client) -> Snapshot:
    snapshot = Snapshot(client)
    snapshot.take_buckets()
    snapshot.take_identities()
    assert snapshot.notes == []
    return snapshot


def all_of(kind: str, name: str) -> Wanted:
    """Return the request with which the module `apply` reads all fields of one resource, such as a bucket or user."""
    return everything_of(
        next(resource for resource in MANIFEST.values() if resource.kind == kind), name
    )


@pytest.mark.parametrize(
    ("facet", "number"),
    [(facet, number) for facet, states in STATES.items() for number in range(len(states))],
)
def test_bulk_export_of_bucket_settings_matches_reading_each_bucket_separately(
    run, server, client, facet, number
):
    desired = named(STATES[facet][number], server.new())
    assert not run("bucket", desired).get("failed")
    wanted = all_of("bucket", desired["name"])
    at_once, single = observe(everything(client), wanted), observe(client, wanted)
    assert at_once.values == single.values
    assert set(at_once.values) == {item.name for item in BUCKET.fields}


def test_bucket_missing_from_minios_bulk_export_is_treated_as_nonexistent(server, client):
    assert observe(everything(client), all_of("bucket", "never-made")) is None


def test_bulk_iam_export_matches_reading_each_user_and_policy_separately(run, server, client):
    number = server.new("bulk")
    run(
        "apply",
        {
            "manifest": {
                "policies": [{"name": f"{number}-p", "policy": READ}],
                "users": [
                    {
                        "name": f"{number}-on",
                        "secret_key": "on-secret-12345",
                        "policies": [f"{number}-p", "readonly"],
                    },
                    {
                        "name": f"{number}-off",
                        "secret_key": "off-secret-12345",
                        "status": "disabled",
                    },
                ],
                "service_accounts": [
                    {
                        "access_key": f"{number}-a",
                        "secret_key": "acc-secret-12345",
                        "user": f"{number}-on",
                        "name": "short",
                        "description": "long one",
                        "policy": READ,
                        "expiration": time.strftime(
                            "%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 86400)
                        ),
                    },
                    {
                        "access_key": f"{number}-b",
                        "secret_key": "acb-secret-12345",
                        "user": f"{number}-on",
                        "status": "disabled",
                    },
                ],
            }
        },
    )
    snapshot = everything(client)
    assert not any(
        secret in json.dumps(snapshot.identities)
        for secret in (
            "on-secret-12345",
            "off-secret-12345",
            "acc-secret-12345",
            "acb-secret-12345",
        )
    )
    for kind, name in (
        ("policy", f"{number}-p"),
        ("policy", "readwrite"),
        ("user", f"{number}-on"),
        ("user", f"{number}-off"),
        ("service_account", f"{number}-a"),
        ("service_account", f"{number}-b"),
    ):
        wanted = all_of(kind, name)
        assert observe(snapshot, wanted) == observe(client, wanted), name


def wide(server, count: int) -> dict[str, Any]:
    number = server.new("wide")
    return {
        "buckets": [
            {"name": f"{number}-{item}", "versioning": "enabled", "tags": {"n": item}}
            for item in range(count)
        ],
        "policies": [{"name": f"{number}-{item}", "policy": READ} for item in range(4)],
    }


def test_apply_gives_the_same_result_with_bulk_exports_as_with_individual_requests(
    converge, run, server
):
    manifest = wide(server, 6)
    for how, path in (("bulk", "export"), ("single", "single_reads"), ("auto", "export")):
        result = converge("apply", {"manifest": manifest, "observe": how})
        assert (result["observation"]["buckets"], result["observation"]["identities"]) == (
            path,
            path,
        )
        server.mc("tag", "set", f"s3/{manifest['buckets'][3]['name']}", "n=theirs")
        server.mc("version", "suspend", f"s3/{manifest['buckets'][4]['name']}")
    assert run("apply", {"manifest": manifest}, check=True)["counts"]["updated"] == 2


def test_applying_an_unchanged_manifest_sends_only_three_requests(run, server):
    manifest = wide(server, 20)
    run("apply", {"manifest": manifest})
    # Expect three reads: an anonymous reachability check, the IAM export and the bucket metadata export.
    assert run("apply", {"manifest": manifest})["requests"] == {"reads": 3, "writes": 0}


def test_apply_reads_resources_one_by_one_if_the_account_may_not_use_bulk_exports(
    converge, server, tmp_path
):
    name = server.new("limited")
    document = {
        "Version": "2012-10-17",
        "Statement": [
            {"Effect": "Allow", "Action": ["admin:*"]},
            {"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]},
            {"Effect": "Deny", "Action": ["admin:ExportBucketMetadata", "admin:ExportIAM"]},
        ],
    }
    (tmp_path / "policy.json").write_text(json.dumps(document))
    server.mc("admin", "policy", "create", "s3", name, str(tmp_path / "policy.json"))
    server.mc("admin", "user", "add", "s3", name, "limited-secret-1")
    server.mc("admin", "policy", "attach", "s3", name, "--user", name)
    result = converge(
        "apply", {"manifest": wide(server, 4), "access_key": name, "secret_key": "limited-secret-1"}
    )
    assert result["counts"]["created"] == 8
    assert (result["observation"]["buckets"], result["observation"]["identities"]) == (
        "single_reads",
        "single_reads",
    )
    assert (
        all("AccessDenied" in note for note in result["observation"]["notes"])
        and len(result["observation"]["notes"]) == 2
    )


def begin(server, manifest: dict[str, Any], **more: Any) -> subprocess.Popen[str]:
    """Start the module apply in a separate process."""
    process = subprocess.Popen(
        [sys.executable, "-c", PROGRAM],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        env={**os.environ, "PYTHONPATH": str(ROOT / "collections")},
    )
    process.stdin.write(json.dumps({**server.connection, "manifest": manifest, **more}))
    process.stdin.close()
    return process


def test_two_concurrent_apply_runs_both_succeed(run, server):
    """The two runs apply manifests that manage different settings of the same buckets."""
    one = wide(server, 30)
    for entry in one["buckets"]:
        entry["tags_authoritative"] = False
    two = {
        "buckets": [
            {
                "name": entry["name"],
                "tags": {"second": "run"},
                "tags_authoritative": False,
                "quota": "1GiB",
            }
            for entry in one["buckets"]
        ]
    }
    processes = [begin(server, one), begin(server, two)]
    results = [json.loads(process.stdout.read()) for process in processes]
    assert [process.wait() for process in processes] == [0, 0], results
    # MinIO replaces all tags of a bucket at once, so one run may have overwritten the other's tags.
    # The next run repairs that.
    for manifest in (one, two):
        assert not run("apply", {"manifest": manifest}).get("failed")
    for manifest in (one, two):
        assert run("apply", {"manifest": manifest})["changed"] is False


def test_apply_completes_the_work_of_a_previous_run_that_was_killed(run, server):
    manifest = wide(server, 60)
    process = begin(server, manifest, concurrency=2)
    names = {entry["name"] for entry in manifest["buckets"]}
    deadline = time.monotonic() + 30
    while not names & {bucket["Name"] for bucket in server.boto3().list_buckets()["Buckets"]}:
        assert time.monotonic() < deadline
    os.kill(process.pid, signal.SIGKILL)
    process.wait()
    there = len(names & {bucket["Name"] for bucket in server.boto3().list_buckets()["Buckets"]})
    assert there < len(names), "the run finished before it was killed"
    finished = run("apply", {"manifest": manifest})
    assert finished["counts"]["failed"] == 0 and finished["changed"]
    assert run("apply", {"manifest": manifest})["changed"] is False


def test_apply_writes_its_progress_to_the_configured_file(run, server, tmp_path, monkeypatch):
    from ansible_collections.oracle1.minio.plugins.module_utils._engine import progress

    monkeypatch.setattr(progress, "INTERVAL", 0.0)
    path = tmp_path / "progress"
    run("apply", {"manifest": wide(server, 5), "progress_path": str(path)})
    assert path.read_text().splitlines()[-1] == "9 of 9 objects written"


def test_module_fails_over_to_the_next_endpoint_if_the_first_is_down(server):
    dead, name = f"http://127.0.0.1:{free_port()}", server.new()
    result = execute(
        "bucket",
        {**server.connection, "name": name, "endpoint": [dead, server.url]},
        check=False,
    )
    # Expect three reads and one write: one read fails on the dead endpoint, and all later requests go to the working one.
    assert result["changed"] is True and result["requests"] == {"reads": 3, "writes": 1}
    none = execute(
        "bucket",
        {**server.connection, "name": name, "endpoint": f"{dead},{dead}", "retries": 0},
        check=True,
    )
    assert none["failed"] and f"no answer from {dead}" in none["msg"]
