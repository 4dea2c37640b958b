# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a task runs for several hosts at once against one cluster, no host's change is lost and no host fails."""

from __future__ import annotations

import multiprocessing
import tempfile
from collections.abc import Sequence
from typing import Any

import pytest

from tests.support.collection.modules import execute
from tests.support.server import Server
from tests.support.webhook import NOTIFICATION_TARGET

pytestmark = pytest.mark.nightly

FORKS = multiprocessing.get_context("fork")
HOSTS = ["web1", "web2", "web3", "web4", "web5", "web6"]


def _run(
    barrier: Any, results: Any, number: int, name: str, params: dict[str, Any], place: str | None
) -> None:
    if place:
        tempfile.tempdir = place
    barrier.wait()
    results.put((number, execute(name, params, check=False)))


def together(
    server: Server, name: str, calls: Sequence[dict[str, Any]], places: Sequence[Any] = ()
) -> list[dict[str, Any]]:
    """Run a module concurrently, with one process per host as Ansible does.

    `places` gives each process its own lock directory, which simulates separate machines.
    """
    barrier, results = FORKS.Barrier(len(calls)), FORKS.Queue()
    processes = [
        FORKS.Process(
            target=_run,
            args=(
                barrier,
                results,
                number,
                name,
                {**server.connection, **params},
                str(place) if place else None,
            ),
        )
        for number, (params, place) in enumerate(zip(calls, places or [None] * len(calls)))
    ]
    for process in processes:
        process.start()
    done = dict(results.get(timeout=120) for _process in processes)
    for process in processes:
        process.join()
    return [done[number] for number in sorted(done)]


@pytest.fixture(autouse=True)
def alone():
    """Override conftest.py's fixture, so that the modules keep the pause in which they check whether another client overwrote their change."""


@pytest.fixture(params=["one controller", "machines of their own"])
def places(request, tmp_path):
    if request.param == "one controller":
        return []
    for host in HOSTS:
        (tmp_path / host).mkdir()
    return [tmp_path / host for host in HOSTS]


def rule(host: str) -> dict[str, Any]:
    return {"id": host, "prefix": f"{host}/", "expire_days": 7}


# Test cases in which several hosts each add an item to one MinIO resource. Each case has the module name, one host's options, the
# options that read the resource, and a function that extracts the added items.
ADDED = {
    "rules of a lifecycle": (
        "bucket",
        lambda host: {"lifecycle": [rule(host)]},
        {"lifecycle": []},
        lambda bucket: [item["id"] for item in bucket["lifecycle"]],
    ),
    "tags": (
        "bucket",
        lambda host: {"tags": {host: "x"}},
        {"tags": {}},
        lambda bucket: [*bucket["tags"]],
    ),
    "rules for events": (
        "bucket",
        lambda host: {
            "notification": [
                {
                    "id": host,
                    "arn": NOTIFICATION_TARGET,
                    "events": ["s3:ObjectCreated:*"],
                    "prefix": host,
                }
            ]
        },
        {"notification": []},
        lambda bucket: [item["id"] for item in bucket["notification"]],
    ),
    "members": (
        "group",
        lambda host: {"members": [host]},
        {"members": []},
        lambda group: group["members"],
    ),
    "policies": (
        "group",
        lambda host: {"policies": [host]},
        {"policies": []},
        lambda group: group["policies"],
    ),
}


@pytest.fixture(scope="module")
def hosts(server):
    """Create a user and a policy for each host."""
    document = {
        "Statement": {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::b/*"}
    }
    execute(
        "apply",
        {
            **server.connection,
            "manifest": {
                "policies": [{"name": host, "policy": document} for host in HOSTS],
                "users": [{"name": host, "secret_key": "secret-of-a-host"} for host in HOSTS],
            },
        },
        check=False,
    )


@pytest.mark.parametrize("what", ADDED)
@pytest.mark.parametrize("there", [True, False])
def test_concurrent_tasks_that_add_to_the_same_resource_lose_no_update(
    run, server, hosts, places, what, there
):
    module, addition, question, found = ADDED[what]
    name = server.new(module)
    shared = {"name": name, **{f"{option}_authoritative": False for option in question}}
    if there:
        run(module, {"name": name})
    done = together(server, module, [{**shared, **addition(host)} for host in HOSTS], places)
    assert not [result["msg"] for result in done if result.get("failed")] and all(
        result["changed"] for result in done
    )
    assert found(run(module, {**shared, **question})[module]) == HOSTS


def test_concurrent_changes_to_different_bucket_settings_are_all_kept(run, server, places):
    """MinIO stores all settings of a bucket in one file, so concurrent changes to different settings can overwrite each other."""
    sides = [
        {"tags": {"a": "b"}},
        {"lifecycle": [rule("a")]},
        {"versioning": "enabled"},
        {"quota": "1GiB"},
        {"access": "public-read"},
        {"encryption": {"algorithm": "sse-s3"}},
    ]
    name = server.new()
    run("bucket", {"name": name})
    done = together(server, "bucket", [{"name": name, **side} for side in sides], places)
    assert not [result["msg"] for result in done if result.get("failed")]
    for side in sides:
        assert run("bucket", {"name": name, **side}, check=True)["changed"] is False, side


def test_same_manifest_applied_by_all_hosts_concurrently_succeeds_for_all(run, server, places):
    """Without run_once, every host of a play applies the manifest. All must succeed, whether it creates or removes resources."""
    bucket, user, group = server.new(), server.new("user"), server.new("group")
    manifest = {
        "buckets": [{"name": bucket, "tags": {"a": "b"}}],
        "groups": [{"name": group, "members": [user]}],
        "users": [{"name": user, "secret_key": "secret-of-all-hosts", "policies": ["readonly"]}],
        "service_accounts": [
            {"access_key": server.new("key"), "secret_key": "secret-of-all-hosts", "user": user}
        ],
    }
    gone = {
        "buckets": [{"name": bucket, "state": "absent"}],
        "groups": [{"name": group, "state": "absent", "force": True}],
        "users": [{"name": user, "state": "absent"}],
    }
    for desired in (manifest, gone):
        done = together(server, "apply", [{"manifest": desired} for _host in HOSTS], places)
        assert not [result["msg"] for result in done if result.get("failed")]
        assert run("apply", {"manifest": desired}, check=True)["changed"] is False
