# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replication sends what its rules select, counts it truly, and obeys the policies of both sites."""

from __future__ import annotations

import base64
import io
import json
import re
import tarfile
import time
import zlib
from concurrent.futures import ThreadPoolExecutor, wait
from itertools import product
from typing import Any
from uuid import UUID

import pytest

from tests.server.regression.test_batch_jobs import EVERYTHING, ONE, deny
from tests.server.regression.test_integrity_accounts import sealed
from tests.server.regression.test_write_policies import account, statement
from tests.server.regression.ways import ADMIN, REPLICA, UNPACK
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.replicas import link_sites, other_site, replicate, version_ids
from tests.support.s3 import TAGS, VERSIONING, Response, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
SECRET_TAG = {"StringEquals": {"s3:ExistingObjectTag/tag": "secret"}}
MARKER_STATUS = "x-minio-replication-deletemarker-status"


def tag(nodes: Nodes, path: str) -> str:
    return nodes.get(1, path, tagging="").one("Value")


def head(nodes: Nodes, path: str, version: str) -> Response:
    return nodes.request(1, "HEAD", path, {"versionId": version})


def targets(nodes: Nodes, bucket: str) -> list[dict[str, Any]]:
    listed = nodes.get(1, f"{ADMIN}/list-remote-targets", bucket=bucket[1:], type="")
    return list(json.loads(must(listed).body))


def arn_of(nodes: Nodes, bucket: str, site: Nodes) -> str:
    return next(t["arn"] for t in targets(nodes, bucket) if t["endpoint"] == site.address(1))


def start_resync(nodes: Nodes, bucket: str, arn: str) -> None:
    must(nodes.request(1, "PUT", bucket, {"replication-reset": "", "arn": arn}))


def resync_status(nodes: Nodes, bucket: str, arn: str = "") -> dict[str, Any]:
    answer = must(nodes.get(1, bucket, **{"replication-reset-status": "", "arn": arn}))
    return dict(json.loads(answer.body).get("target", [{}])[0])


def resync(nodes: Nodes, bucket: str, site: Nodes) -> tuple[int, int]:
    """Return the numbers of versions that were sent, and that failed."""
    start_resync(nodes, bucket, arn := arn_of(nodes, bucket, site))
    until("the resync", lambda: resync_status(nodes, bucket, arn)["resyncStatus"] == "Completed")
    result = resync_status(nodes, bucket, arn)
    return result["replicationCount"], result["failedReplicationCount"]


def arrive(nodes: Nodes, path: str, body: bytes = b"x", **headers: str) -> str:
    version = must(nodes.put(1, path, body, **headers)).version
    await_status(nodes, path)
    return version


def await_status(nodes: Nodes, path: str) -> None:
    def status() -> str:
        return nodes.get(1, path).headers.get("x-amz-replication-status", "")

    until("the replica", lambda: status() == "COMPLETED")


def change_rules(nodes: Nodes, bucket: str, change: Any) -> None:
    text = must(nodes.get(1, bucket, replication="")).body.decode()
    must(nodes.set(1, bucket, "replication", change(text).encode()))


@fixed_by("rule-needs-all-tags", **ONE)
def test_rule_sends_only_objects_with_all_its_tags(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site, options=["--tags=a=1&b=2", "--sync"])
        for key, tags in {"one": "a=1", "other": "a=1&b=3", "all": "a=1&b=2&c=3"}.items():
            must(nodes.put(1, f"{bucket}/{key}", b"x", x_amz_tagging=tags))
        assert site.list(1, bucket).all("Key") == ["all"]


@fixed_by("replica-keeps-metadata", **ONE)
def test_tags_of_a_folder_and_of_a_null_version_reach_the_replica(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/null", b"x"))
    must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
    with other_site(nodes) as site:
        replicate(nodes, site, bucket)
        arrive(nodes, f"{bucket}/folder/", b"")
        await_status(nodes, f"{bucket}/null")
        arrive(nodes, f"{bucket}/null", b"newer")
        must(nodes.set(1, f"{bucket}/folder/", "tagging", TAGS % b"new"))
        assert eventually(lambda: tag(site, f"{bucket}/folder/") == "new", 10)
        # The retry, too, must send the null version, and not the current one.
        site.kill(1)
        must(nodes.set(1, f"{bucket}/null", "tagging", TAGS % b"new", versionId="null"))
        site.start(1)
        null = {"tagging": "", "versionId": "null"}
        assert eventually(lambda: site.get(1, f"{bucket}/null", **null).one("Value") == "new", 60)
        assert tag(site, f"{bucket}/null") == ""


@fixed_by("replica-keeps-metadata", **ONE)
def test_late_update_undoes_no_newer_tags_or_hold_of_an_encrypted_replica(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        path = replicate(nodes, site, locked=True, options=["--sync"]) + "/key"
        version = arrive(nodes, path, x_amz_server_side_encryption="AES256")
        must(nodes.delete(1, path, tagging=""))
        late = {
            **REPLICA,
            "x-amz-copy-source": f"{path}?versionId={version}",
            "x-amz-tagging-directive": "REPLACE",
            "x-amz-tagging": "tag=late",
            "x-amz-object-lock-legal-hold": "OFF",
            "x-minio-source-replication-tagging-timestamp": "2020-01-01T00:00:00Z",
            "x-minio-source-replication-legalhold-timestamp": "2020-01-01T00:00:00Z",
        }
        must(site.request(1, "PUT", path, {"versionId": version}, late))
        assert tag(site, path) == ""
        must(nodes.set(1, path, "legal-hold", b"<LegalHold><Status>ON</Status></LegalHold>"))
        must(site.request(1, "PUT", path, {"versionId": version}, late))
        found = site.get(1, path).headers
        assert found["x-amz-object-lock-legal-hold"] == "ON"
        assert found["x-amz-server-side-encryption"] == "AES256"


@fixed_by("replicate-every-object", **ONE)
def test_replica_whose_seal_cannot_open_it_is_refused(nodes: Nodes) -> None:
    path, name = nodes.bucket(True) + "/key", "x-minio-replication-server-side-encryption-"
    seal = {
        f"{name}sealed-key": base64.b64encode(bytes(64)).decode(),
        f"{name}iv": base64.b64encode(bytes(32)).decode(),
        f"{name}seal-algorithm": "DAREv2-HMAC-SHA256",
    }
    cases = [(seal, 200), (seal | {"x-amz-server-side-encryption": "AES256"}, 400)]
    cases += [({k: v for k, v in seal.items() if k != absent}, 400) for absent in seal]
    for headers, wanted in cases:
        for method, query in (("PUT", None), ("POST", {"uploads": ""})):
            assert nodes.request(1, method, path, query, REPLICA | headers).status == wanted


@fixed_by("replicate-every-object", **ONE)
def test_size_of_a_replica_is_that_of_its_parts(nodes: Nodes) -> None:
    path, body = nodes.bucket(True) + "/key.log", b"line\n" * 2000
    upload = must(nodes.request(1, "POST", path, {"uploads": ""}, REPLICA)).one("UploadId")
    etag = must(nodes.upload_part(1, path, upload, 1, body)).etag
    part = f"<Part><PartNumber>1</PartNumber><ETag>{etag}</ETag></Part>"
    parts = f"<CompleteMultipartUpload>{part}</CompleteMultipartUpload>".encode()
    headers = REPLICA | {"x-minio-replication-actual-object-size": "5"}
    must(nodes.request(1, "POST", path, {"uploadId": upload}, headers, parts))
    assert len(nodes.get(1, path).body) == len(body)


@fixed_by("replicate-every-object", **ONE)
def test_check_of_a_rule_stays_below_its_prefix(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        change_rules(nodes, bucket, lambda text: text.replace("<Prefix>", "<Prefix>logs/"))
        deny(site, "s3:PutObject", f"{bucket}/minio/*")
        assert nodes.get(1, bucket, **{"replication-check": ""}).status == 200


@fixed_by("replica-obeys-stored-tags", **ONE)
def test_replication_changes_no_version_whose_tags_forbid_it(nodes: Nodes) -> None:
    def upload(path: str, version: str) -> Response:
        return nodes.request(1, "POST", path, {"uploads": "", "versionId": version}, keys=user)

    def update(path: str, version: str) -> Response:
        copy = {"x-amz-copy-source": f"{path}?versionId={version}"}
        headers = REPLICA | copy | {"x-amz-tagging-directive": "REPLACE"}
        return nodes.request(1, "PUT", path, {"versionId": version}, headers, keys=user)

    def put(path: str, version: str) -> Response:
        return nodes.request(1, "PUT", path, {"versionId": version}, REPLICA, b"y", keys=user)

    def archive(path: str, version: str) -> Response:
        member = tarfile.TarInfo(path.split("/")[2])
        member.pax_headers, data = {"minio.versionId": version}, io.BytesIO()
        with tarfile.open(fileobj=data, mode="w") as file:
            file.addfile(member)
        return nodes.request(1, "PUT", f"{bucket}/a.tar", None, UNPACK, data.getvalue(), keys=user)

    def delete(path: str, version: str) -> Response:
        return nodes.request(1, "DELETE", path, {"versionId": version}, REPLICA, keys=user)

    bucket, found = nodes.bucket(versioned=True), {}
    denial = statement("Deny", "s3:ReplicateObject", "/*", **SECRET_TAG)
    user = account(nodes, bucket, [EVERYTHING, denial])
    for way in (upload, update, put, archive, delete):
        for value in ("secret", "public"):
            path = f"{bucket}/{way.__name__}-{value}"
            version = must(nodes.put(1, path, b"x", x_amz_tagging=f"tag={value}")).version
            found[way.__name__, value] = way(path, version).status in (200, 204)
            assert value == "public" or tag(nodes, path) == value, path
    assert found == {cell: "public" in cell for cell in found}


@fixed_by("proxied-requests", **ONE)
def test_request_that_another_site_serves_obeys_the_policies(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket, found = nodes.bucket(locked=True), {}
        must(site.put(1, bucket, b"", x_amz_bucket_object_lock_enabled="true"))
        target = site.url(1).replace("://", "://{}:{}@".format(*ROOT_USER)) + bucket
        nodes.mc(1, "replicate", "add", f"s3{bucket}", f"--remote-bucket={target}")
        actions = [f"s3:{verb}ObjectTagging" for verb in ("Get", "Put", "Delete")]
        denials = [
            statement("Deny", [*actions, "s3:GetObject"], "/*", **SECRET_TAG),
            statement("Deny", "s3:GetObjectLegalHold", "/*"),
        ]
        user = account(nodes, bucket, [EVERYTHING, *denials])
        ways = {
            "get a range": (206, "GET", None, {"Range": "bytes=5-6"}),
            "head a range": (206, "HEAD", None, {"Range": "bytes=5-6"}),
            "get beyond": (416, "GET", None, {"Range": "bytes=50-"}),
            "head beyond": (416, "HEAD", None, {"Range": "bytes=50-"}),
            "get no part": (416, "GET", {"partNumber": "2"}),
            "head no part": (416, "HEAD", {"partNumber": "2"}),
            "get tags": (200, "GET", {"tagging": ""}),
            "put tags": (200, "PUT", {"tagging": ""}, None, TAGS % b"new"),
            "delete tags": (204, "DELETE", {"tagging": ""}),
        }
        for value in ("secret", "public"):
            path, hold = f"{bucket}/{value}", {"x_amz_object_lock_legal_hold": "ON"}
            must(site.put(1, path, b"0123456789", x_amz_tagging=f"tag={value}", **hold))
            for name, (_status, method, *rest) in ways.items():
                found[value, name] = nodes.request(1, method, path, *rest, keys=user)
        wanted = {cell: 403 if "secret" in cell else ways[cell[1]][0] for cell in found}
        assert {cell: answer.status for cell, answer in found.items()} == wanted
        assert (tag(site, f"{bucket}/secret"), tag(site, f"{bucket}/public")) == ("secret", "")
        for name in ("get a range", "head a range"):
            assert found["public", name].headers["content-range"] == "bytes 5-6/10"
            assert "x-amz-object-lock-legal-hold" not in found["public", name].headers
        assert nodes.get(1, f"{bucket}/public").headers["x-amz-object-lock-legal-hold"] == "ON"
        assert nodes.request(1, "GET", f"{bucket}/absent", {"tagging": ""}, keys=None).status == 403
        # Without a target that takes such requests, an absent key stays absent.
        absent = replicate(nodes, site) + "/absent"
        assert nodes.set(1, absent, "tagging", TAGS % b"new").status == 404
        assert nodes.get(1, absent, tagging="").status == 404


@fixed_by("replicated-deletes", **ONE)
def test_deleted_version_waits_for_a_paused_target(nodes: Nodes) -> None:
    def set_status(status: str) -> None:
        rule = r"<Status>\w+</Status>(<Priority>7<)"
        change_rules(
            nodes, bucket, lambda text: re.sub(rule, rf"<Status>{status}</Status>\1", text)
        )

    with other_site(nodes) as site, other_site(nodes) as paused:
        bucket = replicate(nodes, paused, replicate(nodes, site), options=["--priority=7"])
        version = arrive(nodes, path := f"{bucket}/key")
        for side in (site, paused):
            deny(side, "s3:DeleteObject", path)
        must(nodes.delete(1, path, versionId=version))
        set_status("Disabled")
        must(site.delete(1, bucket, policy=""))
        until("the delete", lambda: version_ids(nodes, bucket) == version_ids(site, bucket) == [])
        eventually(lambda: head(nodes, path, version).status == 404, 2)
        must(paused.delete(1, bucket, policy=""))
        set_status("Enabled")
        assert eventually(lambda: version_ids(nodes, bucket) == version_ids(paused, bucket), 20)
        assert eventually(lambda: not nodes.file(1, path).exists())


@fixed_by("replicated-deletes", **ONE)
def test_missed_marker_of_a_rule_with_tags_arrives_and_says_so(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site, options=["--tags=a=1&b=2"])
        arrive(nodes, path := f"{bucket}/key", x_amz_tagging="a=1&b=2")
        deny(site, "s3:DeleteObject", path)
        marker = must(nodes.delete(1, path)).version
        until("the failure", lambda: head(nodes, path, marker).headers[MARKER_STATUS] == "FAILED")
        must(site.delete(1, bucket, policy=""))
        assert eventually(
            lambda: head(nodes, path, marker).headers.get(MARKER_STATUS) == "COMPLETED", 15
        )
        assert site.get(1, path).status == 404


@fixed_by("replicated-deletes", environment=NO_SCANNER)
def test_marker_that_is_removed_before_it_arrives_leaves_both_sites(nodes: Nodes) -> None:
    def on_drive(path: str) -> bool:  # A request would start a repair.
        return UUID(markers[path]).bytes in nodes.file(1, f"{path}/xl.meta").read_bytes()

    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        versions = {f"{bucket}/{n}": arrive(nodes, f"{bucket}/{n}") for n in range(10)}
        site.freeze(1)
        markers = {path: must(nodes.delete(1, path)).version for path in versions}
        must(nodes.get(2, bucket, versions=""))  # This node queues the markers, too.
        for path, marker in markers.items():
            must(nodes.delete(3, path, versionId=marker))
        site.thaw(1)
        assert eventually(lambda: not any(map(on_drive, markers)))
        assert not eventually(lambda: version_ids(site, bucket) != list(versions.values()), 3)


@fixed_by("resync-runs-to-its-end", **ONE)
def test_resync_keeps_the_newer_of_two_null_versions(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = nodes.bucket()
        must(site.put(1, bucket, b""))
        for body, keys in ((b"older", "ab"), (b"newer", "ba")):
            time.sleep(1.1)  # Last-Modified has whole seconds.
            for cluster, key in zip((nodes, site), keys):
                must(cluster.put(1, f"{bucket}/{key}", body))
        must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
        must(site.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
        target = site.url(1).replace("://", "://{}:{}@".format(*ROOT_USER)) + bucket
        nodes.mc(1, "replicate", "add", f"s3{bucket}", f"--remote-bucket={target}")
        resync(nodes, bucket, site)
        assert [site.get(1, f"{bucket}/{key}").body for key in "ab"] == [b"newer"] * 2


@fixed_by("resync-runs-to-its-end", **ONE)
def test_resync_counts_what_it_could_not_send(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        for key in ("good", "refused"):
            arrive(nodes, f"{bucket}/{key}")
        deny(site, "s3:PutObjectTagging", f"{bucket}/refused")
        must(nodes.set(1, f"{bucket}/refused", "tagging", TAGS % b"other"))
        assert resync(nodes, bucket, site) == (1, 1)


@fixed_by("resync-runs-to-its-end", **ONE)
def test_resync_leaves_out_other_targets_and_keys_without_versioning(nodes: Nodes) -> None:
    with other_site(nodes) as site, other_site(nodes) as other:
        bucket = replicate(nodes, site, options=["--tags=a=1&b=2"])
        replicate(nodes, other, bucket, options=["--priority=7"])
        arrive(nodes, f"{bucket}/both", x_amz_tagging="a=1&b=2")
        arrive(nodes, f"{bucket}/excluded/key")
        must(nodes.delete(1, f"{bucket}/excluded/key"))
        arrive(nodes, f"{bucket}/one")
        nodes.mc(1, "version", "enable", f"s3{bucket}", "--excluded-prefixes=excluded/")
        assert resync(nodes, bucket, other) == (2, 0)
        deny(other, "s3:GetObject", f"{bucket}/*")
        assert resync(nodes, bucket, other) == (0, 2)
        assert resync(nodes, bucket, site) == (1, 0)


@pytest.mark.parametrize("event", ["restart", "delete"])
@fixed_by("resync-runs-to-its-end", **ONE)
def test_resync_outlasts_a_restart_and_its_bucket(nodes: Nodes, event: str) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        arrive(nodes, f"{bucket}/key")
        with site.hold_lock(f"{bucket}/key"):
            start_resync(nodes, bucket, arn_of(nodes, bucket, site))
            until("the resync", lambda: resync_status(nodes, bucket)["resyncStatus"] == "Ongoing")
            if event == "restart":
                nodes.kill(1)
            else:
                must(nodes.delete(1, bucket, replication=""))
                must(nodes.request(1, "DELETE", bucket, None, {"x-minio-force-delete": "true"}))
        if event == "restart":
            nodes.start(1)
            assert eventually(lambda: resync_status(nodes, bucket).get("replicationCount") == 1)
            assert eventually(lambda: resync_status(nodes, bucket)["resyncStatus"] == "Completed")
        else:
            assert not eventually(lambda: nodes.processes[1].poll() is not None, 5)


@fixed_by("resync-runs-to-its-end", fails_on="2.0.0", count=1, drives=2, environment=NO_SCANNER)
def test_cancelled_resync_stays_cancelled_and_stops_no_other(nodes: Nodes) -> None:
    def command(verb: str) -> None:
        nodes.mc(1, "admin", "replicate", "resync", verb, "s3", "new", new=site.url(1))

    def state() -> str:
        return str(resync_status(nodes, "/probe").get("resyncStatus"))

    with other_site(nodes) as site:
        link_sites(nodes, site)
        arrive(nodes, "/probe/key")
        with site.hold_lock("/probe/key"):
            command("start")
            until("the resync", lambda: state() == "Ongoing")
            command("cancel")
        assert eventually(lambda: state() == "Canceled", 10)
        command("start")
        assert eventually(lambda: state() == "Completed")


@fixed_by("targets-keep-edits", **ONE)
def test_two_edits_of_a_target_both_stay(nodes: Nodes) -> None:
    with other_site(nodes) as site, ThreadPoolExecutor() as pool:
        bucket = replicate(nodes, site)
        target = targets(nodes, bucket)[0]
        edits = {"sync": {"replicationSync": True}, "proxy": {"disableProxy": False}}
        site.freeze(1)
        sent = [
            pool.submit(
                nodes.request,
                1,
                "PUT",
                f"{ADMIN}/set-remote-target",
                {"bucket": bucket[1:], "update": "true", name: "true"},
                body=sealed(json.dumps({"arn": target["arn"], **edit})),
            )
            for name, edit in edits.items()
        ]
        wait(sent, 3)  # Each has read the target by now, or waits for the other.
        site.thaw(1)
        for each in sent:
            must(each.result())
        target = targets(nodes, bucket)[0]
        assert (target["replicationSync"], target["disableProxy"]) == (True, False)


@fixed_by("proxied-requests", **ONE)
def test_request_for_tags_tells_no_stranger_whether_a_key_exists(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    for key in ("present", "deleted"):
        must(nodes.put(1, f"{bucket}/{key}", b"x"))
    must(nodes.delete(1, f"{bucket}/deleted"))
    stranger = account(nodes, bucket, [statement("Allow", "s3:PutObject", f"{bucket}/*")])
    for key in ("present", "deleted", "absent"):
        for who in (None, stranger):
            answer = nodes.request(1, "GET", f"{bucket}/{key}", {"tagging": ""}, keys=who)
            assert answer.status == 403, key
    assert nodes.get(1, f"{bucket}/absent", tagging="").status == 404


@fixed_by("replicate-every-object", **ONE | {"standalone": ["old", "new"], "drives": 4})
def test_replica_with_a_customer_key_keeps_its_size_in_another_pool(nodes: Nodes) -> None:
    def first_pool() -> dict[str, Any]:
        return dict(json.loads(must(nodes.get(1, f"{ADMIN}/pools/list")).body)[0])

    bucket, name = nodes.bucket(True), "x-minio-replication-server-side-encryption-"
    seal = {
        f"{name}sealed-key": base64.b64encode(bytes(64)).decode(),
        f"{name}iv": base64.b64encode(bytes(32)).decode(),
        f"{name}seal-algorithm": "DAREv2-HMAC-SHA256",
        "x-minio-replication-encrypted-multipart": "true",
    }
    for number in range(40):
        path = f"{bucket}/{number}"
        begun = must(nodes.request(1, "POST", path, {"uploads": ""}, REPLICA | seal))
        query = {"uploadId": begun.one("UploadId")}
        # The encryption adds 32 bytes.
        sent = nodes.request(1, "PUT", path, query | {"partNumber": "1"}, REPLICA, bytes(1032))
        part = f"<Part><PartNumber>1</PartNumber><ETag>{must(sent).etag}</ETag></Part>"
        parts = f"<CompleteMultipartUpload>{part}</CompleteMultipartUpload>".encode()
        headers = REPLICA | {"x-minio-replication-actual-object-size": "1000"}
        must(nodes.request(1, "POST", path, query, headers, parts))
        if (nodes.directory / f"old1{path}").exists():
            break
    assert set(nodes.list(1, bucket).all("Size")) == {"1000"}
    must(nodes.request(1, "POST", f"{ADMIN}/pools/decommission", {"pool": first_pool()["cmdline"]}))
    assert eventually(lambda: first_pool()["decommissionInfo"]["complete"], 60)
    assert nodes.list(1, bucket).all("Size") == ["1000"] * (number + 1)


@fixed_by("proxied-requests", **ONE)
def test_part_that_another_site_serves_has_its_range_and_the_count(nodes: Nodes) -> None:
    def read(side: Nodes, method: str, key: str, number: int) -> tuple[object, ...]:
        got = side.request(1, method, f"{bucket}/{key}", {"partNumber": str(number)})
        if got.status != 206:
            return (got.status,)
        names = "content-range", "content-length", "x-amz-mp-parts-count"
        return hash(got.body), *(got.headers.get(name) for name in names)

    with other_site(nodes) as site:
        bucket = nodes.bucket(versioned=True)
        must(site.put(1, bucket, b""))
        must(site.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
        target = site.url(1).replace("://", "://{}:{}@".format(*ROOT_USER)) + bucket
        nodes.mc(1, "replicate", "add", f"s3{bucket}", f"--remote-bucket={target}")
        path, parts = f"{bucket}/parts", [letter * (5 << 20) for letter in (b"a", b"b", b"c")]
        upload = must(site.request(1, "POST", path, {"uploads": ""})).one("UploadId")
        sent = [site.upload_part(1, path, upload, *part) for part in enumerate([*parts, b"d"], 1)]
        must(site.complete_upload(1, path, upload, *(part.etag for part in sent)))
        must(site.put(1, f"{bucket}/whole", b"whole"))
        must(site.put(1, f"{bucket}/empty", b""))
        for cell in product(("GET", "HEAD"), ("parts", "whole", "empty"), range(1, 6)):
            assert read(nodes, *cell) == read(site, *cell), cell


def send_again(nodes: Nodes, path: str, version: str, parts: bool, headers: dict[str, str]) -> None:
    """Send the data of a replica, as a source does with each change of an encrypted version."""
    query, headers = {"versionId": version}, REPLICA | headers
    if parts:
        upload = must(nodes.request(1, "POST", path, query | {"uploads": ""}, headers))
        query = {"uploadId": upload.one("UploadId")}
        etag = must(nodes.upload_part(1, path, query["uploadId"], 1, b"x")).etag
        part = f"<Part><PartNumber>1</PartNumber><ETag>{etag}</ETag></Part>"
        body = f"<CompleteMultipartUpload>{part}</CompleteMultipartUpload>".encode()
        answer = nodes.request(1, "POST", path, query, REPLICA, body)
    else:
        answer = nodes.request(1, "PUT", path, query, headers, b"x")
    if answer.status != 412:  # A locked version keeps its data.
        must(answer)


@fixed_by("replica-keeps-metadata", **ONE)
def test_replica_that_arrives_again_keeps_newer_tags(nodes: Nodes) -> None:
    for parts, held in product((False, True), repeat=2):
        path, version = nodes.bucket(True, locked=held) + "/key", str(UUID(int=1, version=4))
        always = {"x-amz-server-side-encryption": "AES256"}
        always |= {"x-amz-object-lock-legal-hold": "ON"} if held else {}
        for year, sent, wanted in (92, "a", "a"), (91, "b", "a"), (94, "", ""), (93, "c", ""):
            at = {"x-minio-source-replication-tagging-timestamp": f"20{year}-01-01T00:00:00Z"}
            tags = {"x-amz-tagging": f"tag={sent}"} if sent else {}
            send_again(nodes, path, version, parts, always | at | tags)
            assert tag(nodes, path) == wanted, (parts, held, year)


@fixed_by("replica-keeps-metadata", **ONE)
def test_source_without_tags_removes_only_older_ones_when_it_sends_again(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        path = replicate(nodes, site, locked=True, options=["--sync"]) + "/key"
        version = arrive(nodes, path)
        # Another ETag makes the source send the data.
        other = REPLICA | {"x-minio-source-etag": "0" * 32}
        other["x-minio-source-mtime"] = nodes.list(1, path[:-4]).one("LastModified")
        for change, wanted in ("legal-hold", "newer"), ("tagging", ""):
            must(site.request(1, "PUT", path, {"versionId": version}, other, b"x"))
            must(site.set(1, path, "tagging", TAGS % b"newer"))
            if wanted:
                must(nodes.set(1, path, change, b"<LegalHold><Status>OFF</Status></LegalHold>"))
            else:
                must(nodes.delete(1, path, tagging=""))
            until("the data", lambda: site.get(1, path).etag == nodes.get(1, path).etag)
            assert tag(site, path) == wanted


@fixed_by("locks-guard-removals", **ONE)
def test_lock_that_arrives_again_without_a_time_only_tightens(nodes: Nodes) -> None:
    hold, date = "x-amz-object-lock-legal-hold", "x-amz-object-lock-retain-until-date"
    names = (f"x-minio-source-replication-{kind}-timestamp" for kind in ("legalhold", "retention"))
    times = dict.fromkeys(names, "2090-01-01T00:00:00Z")
    for parts in False, True:
        path, version = nodes.bucket(locked=True) + "/key", str(UUID(int=1, version=4))
        for status, year, at, wanted in (
            ("OFF", 2092, {}, ("OFF", "2092")),
            ("ON", 2093, {}, ("ON", "2093")),
            ("OFF", 2091, {}, ("ON", "2093")),
            ("OFF", 2091, times, ("OFF", "2091")),
        ):
            lock = {hold: status, date: f"{year}-01-01T00:00:00Z"}
            lock["x-amz-object-lock-mode"] = "GOVERNANCE"
            send_again(nodes, path, version, parts, lock | at)
            found = nodes.get(1, path).headers
            assert (found[hold], found[date][:4]) == wanted, (parts, status, year)


@pytest.mark.parametrize("is_bulk", [False, True])
@fixed_by("copy-owns-its-data", **ONE)
def test_replicated_delete_of_a_version_keeps_the_data_of_its_copy(
    nodes: Nodes, is_bulk: bool
) -> None:
    with other_site(nodes) as site:
        bucket, body = replicate(nodes, site), bytes(range(256)) * 8192
        # A copy of an object without a checksum writes its own data.
        checksum = base64.b64encode(zlib.crc32(body).to_bytes(4)).decode()
        for deleted in (0, 1):
            path = f"{bucket}/{deleted}"
            ids = [arrive(nodes, path, body, x_amz_checksum_crc32=checksum)]
            ids += [arrive(nodes, path, b"", x_amz_copy_source=f"{path}?versionId={ids[0]}")]
            for version in (ids[deleted], ids[1 - deleted]):
                assert nodes.get(1, path, versionId=version).body == body
                if is_bulk:
                    must(nodes.delete_all(1, bucket, [(str(deleted), version)]))
                else:
                    must(nodes.delete(1, path, versionId=version))
                until("the delete", lambda gone=version: gone not in version_ids(site, bucket))
            assert eventually(lambda key=path: not nodes.file(1, key).exists(), 20)


@fixed_by("SN-2026-010", **ONE)
def test_delete_with_a_header_of_replication_needs_its_permission(nodes: Nodes) -> None:
    headers, basic = (
        {"x-minio-source-replication-request": "true"},
        ["s3:DeleteObject", "s3:ReplicateObject"],
    )
    for actions, left in ((basic, 2), ([*basic, "s3:ReplicateDelete"], 0)):
        bucket = nodes.bucket(versioned=True)
        user = account(nodes, bucket, [statement("Allow", actions, f"{bucket}/*")])
        single, listed = (must(nodes.put(1, f"{bucket}/key", b"x")).version for _ in range(2))
        nodes.request(1, "DELETE", f"{bucket}/key", {"versionId": single}, headers, keys=user)
        named = f"<Delete><Object><Key>key</Key><VersionId>{listed}</VersionId></Object></Delete>"
        nodes.request(1, "POST", bucket, {"delete": ""}, headers, named.encode(), keys=user)
        assert len(version_ids(nodes, bucket)) == left
