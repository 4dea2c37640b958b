# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: bucket settings, server settings and users survive concurrent changes and outages."""

from __future__ import annotations

import contextlib
import itertools
import json
import subprocess
import threading
import time
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.drives import differing, missed
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import DEFAULT_RETENTION, TAGS, VERSIONING, Response, must, receive
from tests.support.waiting import eventually, until


def stored(bucket: str) -> str:
    """Return the path of a bucket's metadata on a drive."""
    return f"/.minio.sys/buckets{bucket}/.metadata.bin"


def compliance_bucket(nodes: Nodes) -> str:
    bucket = nodes.bucket(locked=True)
    must(nodes.set(1, bucket, "object-lock", DEFAULT_RETENTION))
    return bucket


@fixed_by("settings-lock")
def test_concurrent_changes_of_bucket_versioning_and_tags_are_both_kept(nodes: Nodes) -> None:
    for _round in range(10):
        bucket = nodes.bucket()
        changes = [
            nodes.send(1, "PUT", bucket, {"versioning": ""}, body=VERSIONING % b"Enabled"),
            nodes.send(2, "PUT", bucket, {"tagging": ""}, body=TAGS % b"kept"),
        ]
        for change in changes:
            must(receive(change))
        for node in nodes.all:
            assert nodes.get(node, bucket, versioning="").one("Status") == "Enabled"
            assert nodes.get(node, bucket, tagging="").one("Value") == "kept"


@fixed_by("settings-lock")
def test_users_added_to_a_group_concurrently_all_become_members(nodes: Nodes) -> None:
    admin, users = "/minio/admin/v3", {node: f"member-{node}" for node in nodes.all}
    for user in users.values():
        nodes.mc(1, "admin", "user", "add", "s3", user, f"secret-of-{user}")
    for group in (f"group-{number}" for number in range(5)):
        bodies = {node: json.dumps({"group": group, "members": [users[node]]}) for node in users}
        additions = [
            nodes.send(node, "PUT", f"{admin}/update-group-members", body=body.encode())
            for node, body in bodies.items()
        ]
        for addition in additions:
            must(receive(addition))
        for node in nodes.all:
            found = json.loads(must(nodes.get(node, f"{admin}/group", group=group)).body)
            assert sorted(found["members"]) == sorted(users.values())


@fixed_by("heal-bucket-settings")
def test_heal_repairs_a_stale_copy_of_bucket_settings(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    with missed(nodes, stored(bucket), 3):
        must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
    nodes.heal()
    assert differing(nodes, stored(bucket)) == []


@pytest.mark.nightly
@fixed_by("silent-drive-no-guess")
def test_node_that_was_down_during_a_bucket_change_still_enforces_object_lock(nodes: Nodes) -> None:
    """The test stops each node in turn: unpatched MinIO loses the setting only on a node that starts before it has connected to both peers."""
    for away in nodes.all:
        bucket, other = compliance_bucket(nodes), away % 3 + 1
        nodes.stop(away)
        must(nodes.set(other, bucket, "tagging", TAGS % b"meanwhile"))
        nodes.start(away)
        for body in (b"first", b"second"):
            assert nodes.put(away, f"{bucket}/key", body).status == 200
        assert len(must(nodes.get(other, bucket, versions="")).all("VersionId")) == 2
        assert nodes.get(other, f"{bucket}/key", retention="").one("Mode") == "COMPLIANCE"


@pytest.mark.nightly
@fixed_by("silent-drive-no-guess", own=True)
def test_node_that_was_down_during_a_config_change_does_not_reset_the_server_config(
    nodes: Nodes,
) -> None:
    nodes.mc(1, "admin", "config", "set", "s3", "scanner", "speed=slow")
    for away in nodes.all:
        nodes.stop(away)
        nodes.mc(away % 3 + 1, "admin", "config", "set", "s3", "heal", f"max_io=7{away}")
        nodes.start(away)
        nodes.await_repairs()
    # Restart, because running nodes serve the server settings from their cache.
    nodes.stop(*nodes.all)
    nodes.start(*nodes.all)
    assert "speed=slow" in nodes.mc(1, "admin", "config", "get", "s3", "scanner")
    assert "max_io=73" in nodes.mc(1, "admin", "config", "get", "s3", "heal")


@pytest.mark.nightly
@fixed_by("silent-drive-no-guess", own=True)
def test_node_that_cannot_read_bucket_settings_does_not_assume_defaults(nodes: Nodes) -> None:
    bucket = compliance_bucket(nodes)
    key = f"{bucket}/key"
    version = must(nodes.put(1, key, b"evidence")).version
    with missed(nodes, stored(bucket), 3):
        must(nodes.set(1, bucket, "tagging", TAGS % b"meanwhile"))
    nodes.kill(1, 3)
    nodes.start(3)
    if nodes.put(3, f"{bucket}/second", b"x").status == 200:
        assert nodes.get(2, f"{bucket}/second", retention="").one("Mode") == "COMPLIANCE"
    bulk = f"<Delete><Object><Key>key</Key><VersionId>{version}</VersionId></Object></Delete>"
    nodes.delete(3, key, versionId=version)
    nodes.request(3, "POST", bucket, {"delete": ""}, body=bulk.encode())
    for path in (key, bucket):
        nodes.request(3, "DELETE", path, headers={"X-Minio-Force-Delete": "true"})
    assert nodes.get(2, key, versionId=version).body == b"evidence"
    nodes.start(1)
    assert eventually(lambda: nodes.get(3, bucket, versioning="").one("Status") == "Enabled", 60)


@contextlib.contextmanager
def cut_off(nodes: Nodes, node: int) -> Iterator[None]:
    """Cut a node off as the collection's watchdog service would: freeze it, and reset the connections to it. Needs root."""
    over = threading.Event()

    def reset() -> None:
        while not over.wait(0.2):
            to_node = ["state", "established", "dst", nodes.address(node)]
            subprocess.run(["ss", "--kill", "--tcp", *to_node], capture_output=True, check=True)

    nodes.freeze(node)
    with ThreadPoolExecutor(1) as thread:
        resetting = thread.submit(reset)
        try:
            # Wait until the other nodes have dropped their connections. Otherwise the frozen node would still receive their
            # updates when it resumes.
            for other in set(nodes.all) - {node}:
                until(
                    f"node {other} to drop its peer",
                    lambda: (
                        nodes.request(other, "PUT", f"/probe/{uuid.uuid4()}", timeout=5).status
                        == 200
                    ),
                )
            yield
        finally:
            over.set()
    resetting.result()
    nodes.thaw(node)


@pytest.mark.nightly
@fixed_by("settings-after-partition", own=True)
def test_node_reloads_bucket_settings_and_iam_after_a_network_partition(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    key = f"{bucket}/key"
    must(nodes.put(1, key, b"content"))
    anybody = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject"}
    policy = {
        "Version": "2012-10-17",
        "Statement": [{**anybody, "Resource": f"arn:aws:s3:::{key[1:]}"}],
    }
    users = {name: (name, f"secret-of-{name}") for name in ("removed", "detached")}
    for name, keys in users.items():
        nodes.mc(1, "admin", "user", "add", "s3", *keys)
        nodes.mc(1, "admin", "policy", "attach", "s3", "readwrite", "--user", name)
    must(nodes.set(1, bucket, "policy", json.dumps(policy).encode()))

    def stale() -> list[str]:
        readers = {**users, "anonymous": None}
        found = [
            who
            for who, keys in readers.items()
            if nodes.request(3, "GET", key, keys=keys).status != 403
        ]
        enabled = nodes.get(3, bucket, versioning="").one("Status") == "Enabled"
        return found + ([] if enabled else ["versioning"])

    until("node 3 to know the first settings", lambda: len(stale()) == 4)
    with cut_off(nodes, 3):
        must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
        must(nodes.delete(1, bucket, policy=""))
        nodes.mc(1, "admin", "user", "remove", "s3", "removed")
        nodes.mc(1, "admin", "policy", "detach", "s3", "readwrite", "--user", "detached")
    nodes.settle()
    # The node must catch up within seconds. Unpatched MinIO reloads users only after about ten minutes, and buckets after
    # fifteen.
    assert eventually(lambda: not stale()), stale()


@pytest.mark.nightly
@pytest.mark.parametrize("changed", ["attachment", "policy"])
@fixed_by("settings-after-partition", own=True, passes_unpatched=True)
def test_iam_reload_does_not_undo_a_concurrent_change_on_another_node(
    nodes: Nodes, changed: str
) -> None:
    """While a peer is down, a patched node reloads IAM every few seconds. Unpatched MinIO has the same race every ten minutes."""
    names, admin = [f"name{number}" for number in range(30)], "/minio/admin/v3"

    def write(name: str, value: str) -> None:
        if changed == "attachment":
            query = {"userOrGroup": name, "isGroup": "false", "policyName": value}
            must(nodes.request(1, "PUT", f"{admin}/set-user-or-group-policy", query))
            return
        allow = {"Effect": "Allow", "Action": "s3:GetObject", "Resource": f"arn:aws:s3:::{value}/*"}
        body = json.dumps({"Version": "2012-10-17", "Statement": [allow]}).encode()
        must(nodes.request(1, "PUT", f"{admin}/add-canned-policy", {"name": name}, body=body))

    def read(name: str) -> bytes:
        path = "user-info" if changed == "attachment" else "info-canned-policy"
        return must(nodes.get(2, f"{admin}/{path}", accessKey=name, name=name)).body

    for name in names:
        nodes.mc(1, "admin", "user", "add", "s3", name, f"secret-of-{name}")
    nodes.stop(3)
    end, values = time.monotonic() + 30, itertools.cycle(["readonly", "writeonly"])
    while time.monotonic() < end:
        value = next(values)
        for name in names:
            write(name, value)
        assert [name for name in names if value.encode() not in read(name)] == []


@fixed_by("settings-after-partition", own=True, passes_unpatched=True)
def test_starting_node_never_returns_defaults_instead_of_the_stored_server_settings(
    nodes: Nodes,
) -> None:
    """Unpatched MinIO returns the defaults only for a moment during startup, so it can pass this test by chance."""

    def read(node: int) -> Response:
        return nodes.request(node, "GET", "/minio/admin/v3/get-config-kv", {"key": "scanner"})

    default = len(must(read(1)).body)
    nodes.mc(1, "admin", "config", "set", "s3", "scanner", "alert_excess_folders=123456789")
    # Compare lengths to distinguish the new value from the default, because the admin API encrypts
    # its response.
    assert len(must(read(1)).body) != default

    def first_response(node: int) -> int:
        for _try in range(30_000):
            if (response := read(node)).status == 200:
                return len(response.body)
            time.sleep(0.002)
        raise AssertionError(f"node {node} does not start")

    for _round in range(2):
        nodes.kill(1, 2, 3)
        nodes.start(1, 2, 3, wait=False)
        with ThreadPoolExecutor(3) as pool:
            assert default not in list(pool.map(first_response, (1, 2, 3)))
