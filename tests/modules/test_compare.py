# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module bucket_compare, and the comparison that ends a resync."""

from __future__ import annotations

import io
import os
import threading
import uuid
from collections.abc import Iterator
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._operations import (
    compare,
    resync,
    versions,
)
from tests.support.builds import unpatched
from tests.support.collection.modules import Run
from tests.support.collection.playbooks import MASTER, play
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import Server, running

ODD_KEYS = ["a", "a/b", "a-b", "a b+c%20", "dir/", "dir/x", "ü/\U0001f600", "\uff5e", "x&<\x01>?#"]


@pytest.fixture(autouse=True)
def small_steps(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(versions, "PAGE", 3)
    monkeypatch.setattr(compare, "BATCH", 4)
    monkeypatch.setattr(resync, "PATIENCE", 5)


def account(server: Server, **more: Any) -> dict[str, Any]:
    return {"endpoint": server.url, "access_key": ACCESS_KEY, "secret_key": SECRET_KEY, **more}


def client(server: Server) -> Client:
    return Client(Connection([server.url], ACCESS_KEY, SECRET_KEY))


def on_both(server: Server, other: Server) -> str:
    name = server.new("compared")
    for side in (server, other):
        side.boto3().create_bucket(Bucket=name, ObjectLockEnabledForBucket=True)
    return name


def replicated(run: Run, server: Server, other: Server, **more: Any) -> dict[str, Any]:
    """Create a bucket that replicates to the other server, and return its manifest entry."""
    name = on_both(server, other)
    rule = {"id": "copy", "target": account(other, bucket=name, sync=True), **more}
    entry = {"name": name, "replication": [rule]}
    assert run("bucket", entry)["changed"]
    return entry


def reasons(result: dict[str, Any]) -> dict[str, str]:
    assert "bucket_compare" in result, result
    found = result["bucket_compare"]["differences"]
    assert bool(found) == bool(result.get("failed")) != result["bucket_compare"]["equal"]
    return {item["key"]: item["reason"] for item in found}


def test_comparison_names_each_kind_of_difference(run: Run, server: Server, second: Server) -> None:
    name, ours, theirs = on_both(server, second), client(server), client(second)

    def put(side: Client, key: str, body: bytes = b"", number: int = 1, **headers: str) -> None:
        version = {} if key.endswith("/") else {"versionId": str(uuid.UUID(int=number))}
        sent = {header.replace("_", "-"): value for header, value in headers.items()}
        side.object("PUT", name, key, version, sent, body)

    def compared(**options: Any) -> dict[str, str]:
        given = {"buckets": [name], "target": account(second), **options}
        return reasons(run("bucket_compare", given, check=True))

    everything = ["tags", "locks", "content"]
    for side in (ours, theirs):
        for key in (*ODD_KEYS, "deleted", "held", "retained"):
            put(side, key)
        for number in range(1, 8):
            put(side, "page", b"<html>", number, content_type="text/html", content_encoding="gzip")
    assert compared(include=everything) == {}
    assert all(len(versions.Bucket(ours, name).history(key)) == 1 for key in ODD_KEYS)

    put(ours, "missing")
    put(theirs, "extra")
    ours.object("DELETE", name, "deleted")
    for number, side in enumerate((ours, theirs), 1):
        put(side, "size", b"x" * number)
        put(side, "etag", b"%d" % number)
        put(side, "same bytes", b"x", x_minio_source_etag=str(number) * 32)
        put(side, "content", bytes(versions.CHUNK) + b"%d" % number, x_minio_source_etag="0" * 32)
        put(side, "tags", x_amz_tagging=f"a={number}")
        put(side, "order", number=number)
        put(side, "order", number=3 - number)
    s3, end = server.boto3(), datetime.now(timezone.utc) + timedelta(days=1)
    s3.put_object_legal_hold(Bucket=name, Key="held", LegalHold={"Status": "ON"})
    s3.put_object_retention(
        Bucket=name, Key="retained", Retention={"Mode": "GOVERNANCE", "RetainUntilDate": end}
    )
    always = {"missing": "missing", "deleted": "missing", "size": "size", "order": "order"}
    listed = {**always, "extra": "extra", "etag": "etag", "same bytes": "etag"}
    assert compared() == listed
    assert compared(include=everything) == {
        **listed,
        "content": "content",
        "tags": "tags",
        "held": "locks",
        "retained": "locks",
    }
    assert compared(ignore=["extra", "etag"]) == {**always, "etag": "content"}
    assert compared(prefix="si") == {"size": "size"}
    assert compared(target=account(second, bucket="nowhere")) == {"": "missing"}
    for options, words in (
        ({"buckets": ["nowhere"]}, "NoSuchBucket"),
        ({"target": account(second, secret_key="a-wrong-secret")}, "SignatureDoesNotMatch"),
        ({"target": account(second, endpoint=server.connection["endpoint"])}, "is the source"),
        ({"buckets": [], "target": account(second, bucket=name)}, "exactly one bucket"),
    ):
        result = run("bucket_compare", {"buckets": [name], "target": account(second), **options})
        assert words in result["msg"] and "bucket_compare" not in result


@pytest.mark.nightly
def test_all_buckets_are_compared_except_that_of_verify(
    run: Run, server: Server, second: Server
) -> None:
    name = on_both(server, second)
    server.boto3().create_bucket(Bucket="oracle1-verify")
    result = run("bucket_compare", {"target": account(second), "prefix": "none"}, check=True)
    server.boto3().delete_bucket(Bucket="oracle1-verify")
    compared = result["bucket_compare"]["buckets"]
    assert name in compared and "oracle1-verify" not in compared


def test_listing_continues_after_a_null_version_at_the_end_of_a_page(server: Server) -> None:
    name, s3 = server.new(), server.boto3()
    s3.create_bucket(Bucket=name)
    for status in ("Enabled", "Suspended", "Enabled", "Enabled"):
        s3.put_bucket_versioning(Bucket=name, VersioningConfiguration={"Status": status})
        for key in "abc":
            s3.put_object(Bucket=name, Key=key)
    assert list(map(len, versions.Bucket(client(server), name).histories())) == [4, 4, 4]


def test_listing_repeats_no_version_if_the_last_of_a_page_is_deleted(
    server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    name, s3, read = server.new(), server.boto3(), versions.Bucket._page
    s3.create_bucket(Bucket=name)
    s3.put_bucket_versioning(Bucket=name, VersioningConfiguration={"Status": "Enabled"})
    ids = [s3.put_object(Bucket=name, Key="key")["VersionId"] for _ in range(5)][::-1]

    def read_and_delete(bucket: versions.Bucket, query: dict[str, str]) -> Any:
        result = read(bucket, query)
        s3.delete_object(Bucket=name, Key="key", VersionId=ids[2])
        return result

    monkeypatch.setattr(versions.Bucket, "_page", read_and_delete)
    (history,) = versions.Bucket(client(server), name).histories()
    assert [version.id for version in history] == ids


def test_listing_of_an_unpatched_server_continues_after_a_deleted_key(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    read = versions.Bucket._page

    def read_and_delete(bucket: versions.Bucket, query: dict[str, str]) -> Any:
        page, following = read(bucket, query)
        for version in page:
            old.boto3().delete_object(Bucket="data", Key=version.key)
        return page, following

    monkeypatch.setattr(versions.Bucket, "_page", read_and_delete)
    with running(tmp_path, 1, executable=unpatched()) as old:
        old.boto3().create_bucket(Bucket="data")
        for key in "abcdefgh":
            old.boto3().put_object(Bucket="data", Key=key)
        histories = versions.Bucket(client(old), "data").histories()
        assert [history[0].key for history in histories] == list("abcdefgh")


@pytest.mark.nightly
def test_proxied_object_counts_as_missing(run: Run, server: Server, second: Server) -> None:
    name = on_both(server, second)
    rule = {"id": "copy", "target": account(second, bucket=name, proxy=True)}
    assert run("bucket", {"name": name, "replication": [rule]})["changed"]
    second.boto3().put_object(Bucket=name, Key="far", Body=b"far")
    assert server.boto3().get_object(Bucket=name, Key="far")["Body"].read() == b"far"
    given = {"buckets": [name], "target": account(second), "include": ["content"]}
    assert reasons(run("bucket_compare", given)) == {"far": "extra"}
    with pytest.raises(Rejected, match="NoSuchKey"):
        client(server).object("GET", name, "far")


@pytest.mark.nightly
def test_concurrent_writes_are_no_difference(run: Run, server: Server, second: Server) -> None:
    name, s3, over = replicated(run, server, second)["name"], server.boto3(), threading.Event()

    def write() -> None:
        for number in range(300):
            if not over.is_set():
                s3.put_object(Bucket=name, Key=str(number % 10), Body=os.urandom(10))

    writer = threading.Thread(target=write)
    writer.start()
    try:
        while writer.is_alive():
            given = {"buckets": [name], "target": account(second), "wait_timeout": 60}
            assert reasons(run("bucket_compare", given)) == {}
    finally:
        over.set()
        writer.join()


@pytest.mark.nightly
@pytest.mark.parametrize("known", [True, False], ids=["with an account", "without"])
def test_resync_fails_if_the_target_rejects_an_object(
    run: Run, server: Server, second: Server, known: bool
) -> None:
    name = replicated(run, server, second)["name"]
    # The second server has no KMS.
    server.boto3().put_object(Bucket=name, Key="secret", Body=b"x", ServerSideEncryption="AES256")
    for action in ("start", "complete"):
        given = {"buckets": [name], "action": action, "targets": [account(second)] * known}
        result = run("replication_resync", given)
        assert result.get("failed") and f"{name}/secret" in result["msg"], result


@pytest.fixture
def encrypting(tmp_path: Path, server: Server) -> Iterator[Server]:
    with running(tmp_path, 1, MINIO_KMS_AUTO_ENCRYPTION="on", **server.receiver.equipment) as other:
        yield other


@pytest.mark.nightly
def test_resync_completes_what_the_rules_select(
    run: Run, server: Server, encrypting: Server
) -> None:
    rule = {"prefix": "in/", "tags": {"copy": "yes"}, "delete_markers": False}
    name, s3 = replicated(run, server, encrypting, **rule)["name"], server.boto3()
    s3.put_object(Bucket=name, Key="in/untagged")
    for key in ("out", "in/deleted", "in/lost"):
        last = s3.put_object(Bucket=name, Key=key, Body=b"x", Tagging="copy=yes")
    for size in (9, 9 << 20):
        for kind in ("AES256", "aws:kms"):
            more = {"Tagging": "copy=yes", "ServerSideEncryption": kind}
            s3.upload_fileobj(io.BytesIO(bytes(size)), name, "in/encrypted", more)
    s3.delete_object(Bucket=name, Key="in/deleted")
    given = {"buckets": [name], "action": "complete", "targets": [account(encrypting)]}

    def changes(check: bool = False) -> bool:
        result = run("replication_resync", given, check=check)
        assert not result.get("failed"), result["msg"]
        assert result["replication_resync"]["targets"][0]["compared"]
        return result["changed"]

    assert [changes(), changes()] == [True, False]
    encrypting.boto3().delete_object(Bucket=name, Key="in/lost", VersionId=last["VersionId"])
    assert [changes(check=True), changes(), changes()] == [True, True, False]
    result = run(
        "replication_resync", {**given, "targets": [account(encrypting, access_key="nobody")]}
    )
    assert not result["replication_resync"]["targets"][0]["compared"]
    assert "was not compared" in str(result["warnings"])


def role(name: str) -> dict[str, Any]:
    return {
        "ansible.builtin.include_role": {
            "name": "oracle1.minio.minio_operations",
            "tasks_from": name,
        }
    }


def api(server: Server) -> dict[str, Any]:
    """The inventory variables with which the roles reach this server."""
    given = {f"minio_api_{name}": value for name, value in account(server).items()}
    return {**given, "minio_master_secret": MASTER, "minio_tls_source": "none"}


@pytest.mark.nightly
def test_resync_tasks_take_the_accounts_from_the_manifest(
    run: Run, server: Server, second: Server, tmp_path: Path
) -> None:
    one, other = replicated(run, server, second), replicated(run, server, second)
    (tmp_path / "more.yml").write_text(yaml.safe_dump({"buckets": [other]}))
    compared = "__minio_resync.replication_resync.targets | map(attribute='compared') == [true] * 2"
    detached = {"oracle1.minio.replication_resync": {"action": "status"}, "async": 120, "poll": 1}
    output = play(
        tmp_path,
        [role("resync"), {"ansible.builtin.assert": {"that": compared}}, detached],
        server,
        **api(server),
        ansible_async_dir=str(tmp_path),
        minio_resync_buckets=[one["name"], other["name"]],
        minio_configure_manifest={"buckets": [one, {"name": "plain"}]},
        minio_configure_manifest_file=str(tmp_path / "more.yml"),
    )
    assert "2 replication targets" in output and SECRET_KEY not in output
