# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every version, tag, lock and delete reaches the replica, and replication undoes none of them."""

from __future__ import annotations

import json
import os
import time
from datetime import datetime, timezone
from pathlib import Path

import pytest
import requests

from tests.server.regression.background.driver import ENVIRONMENT, RETAIN_UNTIL, with_tier
from tests.server.regression.test_integrity_lifecycle import set_rule
from tests.support.builds import EXTENDED, built, released, updates_from
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.integrity import fixed_by
from tests.support.network import self_signed
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.replicas import (
    backlog,
    default_retention,
    link_sites,
    other_site,
    replicate,
    version_ids,
)
from tests.support.s3 import DEFAULT_RETENTION, TAGS, VERSIONING, must
from tests.support.waiting import eventually, until

RETAINED = {"x_amz_object_lock_retain_until_date": RETAIN_UNTIL}


def tag(nodes: Nodes, path: str) -> str:
    return nodes.get(1, path, tagging="").one("Value")


@fixed_by("replica-keeps-metadata", fails_on="1.2.0")
def test_tag_changes_keep_the_locks_and_etag_of_the_replica(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        path = replicate(nodes, site, locked=True) + "/key"
        where = {"Bucket": path.split("/")[1], "Key": "key"}
        upload = nodes.s3().create_multipart_upload(
            **where,
            ObjectLockMode="COMPLIANCE",
            ObjectLockRetainUntilDate=datetime(2099, 1, 1, tzinfo=timezone.utc),
            ObjectLockLegalHoldStatus="ON",
        )["UploadId"]
        must(
            nodes.complete_upload(1, path, upload, nodes.upload_part(1, path, upload, 1, b"x").etag)
        )
        for value in "abc":
            until(
                "COMPLETED",
                lambda: nodes.get(1, path).headers["x-amz-replication-status"] == "COMPLETED",
            )
            must(nodes.set(1, path, "tagging", TAGS % value.encode()))
            until("the tag", lambda v=value: tag(site, path) == v)
            ours, theirs = nodes.get(1, path).headers, site.get(1, path).headers
            for name in ("x-amz-object-lock-mode", "x-amz-object-lock-legal-hold", "etag"):
                assert theirs.get(name) == ours[name]


@pytest.mark.nightly
@fixed_by("replica-keeps-metadata", fails_on="1.2.0")
def test_tag_changes_during_a_transfer_stay_on_both_sites(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        site.freeze(1)
        for key in ("changed", "removed"):
            must(nodes.put(1, f"{bucket}/{key}", b"x", x_amz_tagging="tag=old"))
        time.sleep(1)
        must(nodes.set(1, f"{bucket}/changed", "tagging", TAGS % b"new"))
        must(nodes.delete(1, f"{bucket}/removed", tagging=""))
        site.thaw(1)
        until("the replicas", lambda: len(version_ids(site, bucket)) == 2)
        time.sleep(3)
        for side in (nodes, site):
            assert eventually(
                lambda s=side: (
                    [tag(s, f"{bucket}/{key}") for key in ("changed", "removed")] == ["new", ""]
                )
            )


@pytest.mark.parametrize("sync", [False, pytest.param(True, marks=pytest.mark.nightly)])
@fixed_by("hung-target-blocks-nothing", fails_on="1.2.0")
def test_hung_target_blocks_no_write(nodes: Nodes, sync: bool) -> None:
    with other_site(nodes) as site:
        bucket, bodies = replicate(nodes, site, options=["--sync"] * sync), {}
        site.freeze(1)
        for body in (os.urandom(20 << 20), b"second"):
            written = nodes.request(
                1, "PUT", f"{bucket}/key", body=body, timeout=60 if sync else 20
            )
            assert written.status == 200
            bodies[written.version] = body
            time.sleep(1)
        site.thaw(1)
        assert eventually(lambda: set(version_ids(site, bucket)) == set(bodies), 120)
        assert all(site.get(1, f"{bucket}/key", versionId=v).body == bodies[v] for v in bodies)


@fixed_by("replicate-every-object", fails_on="1.2.0")
def test_multipart_upload_with_a_full_object_checksum_is_replicated(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket, s3 = replicate(nodes, site), nodes.s3()
        for name in ("CRC32", "CRC32C", "CRC64NVME"):
            path, where = f"{bucket}/{name}", {"Bucket": bucket[1:], "Key": name}
            upload = s3.create_multipart_upload(
                **where, ChecksumAlgorithm=name, ChecksumType="FULL_OBJECT"
            )["UploadId"]
            parts = [
                nodes.upload_part(1, path, upload, n, bytes(size)).etag
                for n, size in ((1, 5 << 20), (2, 9))
            ]
            must(nodes.complete_upload(1, path, upload, *parts))
            must(nodes.put(1, f"{path}-copy", b"", x_amz_copy_source=path))
            for each in (path, f"{path}-copy"):
                assert eventually(lambda p=each: site.request(1, "HEAD", p).status == 200), each
            ours, theirs = (
                side.s3().head_object(**where, ChecksumMode="ENABLED") for side in (nodes, site)
            )
            assert all(
                ours[key] == theirs[key] for key in (f"Checksum{name}", "ChecksumType", "ETag")
            )


@pytest.mark.nightly
@fixed_by("replicate-every-object", fails_on="1.2.0")
def test_cleared_retention_is_replicated(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site, locked=True)
        for key in ("arrived", "waiting"):
            must(
                nodes.put(
                    1, f"{bucket}/{key}", b"x", x_amz_object_lock_mode="GOVERNANCE", **RETAINED
                )
            )
            if site.processes:
                until("the replica", lambda: version_ids(site, bucket))
                site.kill(1)
            nodes.s3().put_object_retention(
                Bucket=bucket[1:], Key=key, Retention={}, BypassGovernanceRetention=True
            )
        site.start(1)
        assert eventually(lambda: version_ids(nodes, bucket) == version_ids(site, bucket), 60)
        assert eventually(
            lambda: not site.get(1, f"{bucket}/arrived").headers.get("x-amz-object-lock-mode")
        )


@pytest.mark.nightly
@fixed_by("replicate-every-object", fails_on="1.2.0")
def test_encrypted_objects_are_readable_on_a_target_with_another_key(
    nodes: Nodes, tmp_path: Path
) -> None:
    certs = self_signed(tmp_path / "certs")

    def server(name: str) -> Nodes:
        settings = {
            **ENVIRONMENT,
            "MINIO_KMS_SECRET_KEY": f"{name}:{name[0] * 42}A=",
            "MINIO_KMS_AUTO_ENCRYPTION": "on",
        }
        return Nodes(
            tmp_path / name, 1, 1, 1, nodes.executable, settings, certs=certs, standalone=["drive"]
        )

    with server("paris") as paris, server("berlin") as berlin:
        source, target = berlin.endpoint().boto3(), paris.endpoint().boto3()
        source.create_bucket(Bucket="data")
        must(berlin.set(1, "/data", "versioning", VERSIONING % b"Enabled"))
        replicate(berlin, paris, "/data", options=["--insecure"])
        customer, tags = (
            {"SSECustomerAlgorithm": "AES256", "SSECustomerKey": "k" * 32},
            [{"Key": "a", "Value": "b"}],
        )
        for number, (size, key) in enumerate(
            (size, key) for size in (0, 9000, 9 << 20) for key in ({}, customer)
        ):
            (tmp_path / "body").write_bytes(body := b"a" * size)
            where = {"Bucket": "data", "Key": f"{number}.txt"}
            source.upload_file(str(tmp_path / "body"), **where, ExtraArgs=dict(key))
            assert eventually(
                lambda n=number: target.list_objects_v2(Bucket="data")["KeyCount"] > n
            ), where
            source.put_object_tagging(**where, Tagging={"TagSet": tags})
            assert eventually(lambda w=where: target.get_object_tagging(**w)["TagSet"] == tags), (
                where
            )
            assert target.get_object(**where, **key)["Body"].read() == body
        rotated = {**customer, "SSECustomerKey": "n" * 32}
        old = {f"CopySource{name}": value for name, value in customer.items()}
        version = source.head_object(**where, **customer)["VersionId"]
        source.copy_object(**where, CopySource={**where, "VersionId": version}, **old, **rotated)
        assert eventually(lambda: len(target.list_object_versions(Bucket="data")["Versions"]) == 7)
        assert target.get_object(**where, **rotated)["Body"].read() == body


@pytest.mark.nightly
@fixed_by("replicate-every-object", fails_on="1.2.0")
def test_batch_job_that_pulls_keeps_tags(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        there, here = site.bucket(versioned=True), nodes.bucket(versioned=True)
        must(site.put(1, f"{there}/key", b"x", x_amz_tagging="tag=kept"))
        source = {
            "type": "minio",
            "bucket": there[1:],
            "endpoint": site.url(1),
            "credentials": {"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY},
        }
        job = {
            "apiVersion": "v1",
            "source": source,
            "target": {"type": "minio", "bucket": here[1:]},
        }
        (file := site.directory / "job.yml").write_text(json.dumps({"replicate": job}))
        nodes.mc(1, "batch", "start", "s3", str(file))
        until("the copy", lambda: version_ids(nodes, here))
        assert tag(nodes, f"{here}/key") == "kept"


@fixed_by("replicated-deletes", fails_on="1.2.0")
def test_second_delete_does_not_bring_the_object_back(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        must(nodes.put(1, f"{bucket}/key", b"x"))
        until("the replica", lambda: version_ids(site, bucket))
        site.freeze(1)
        for _ in range(2):
            must(nodes.delete(1, f"{bucket}/key"))
        site.thaw(1)
        until("the delete marker", lambda: len(version_ids(site, bucket)) == 2)
        assert not eventually(lambda: nodes.get(1, f"{bucket}/key").status != 404, 2)


@fixed_by("replicated-deletes", fails_on="1.2.0")
def test_repeated_delete_marker_stays_on_the_target(nodes: Nodes) -> None:
    path, marker = nodes.bucket(versioned=True) + "/key", "0c9f5f0e-5c1b-4a3e-9d55-1f2e3d4c5b6a"
    must(nodes.put(1, path, b"x"))
    sent = {
        "x-minio-source-deletemarker": "true",
        "x-minio-source-replication-request": "true",
        "x-amz-replication-status": "REPLICA",
    }
    for _ in range(2):
        must(nodes.request(1, "DELETE", path, {"versionId": marker}, sent))
        assert nodes.get(1, path).status == 404


@fixed_by("replicated-deletes", fails_on="1.2.0")
def test_deleted_versions_hide_nothing_while_the_target_is_down(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
    path = f"{bucket}/key"
    ids = [must(nodes.put(1, path, body)).version for body in (b"first", b"second")]
    for version, current in ((nodes.delete(1, path).version, b"second"), (ids[1], b"first")):
        must(nodes.delete(1, path, versionId=version))
        assert nodes.get(2, path).body == current
        assert nodes.list(2, bucket).all("Size") == [str(len(current))]
        assert nodes.get(2, bucket, versions="").one("IsLatest") == "true"
        assert nodes.set(2, path, "tagging", TAGS % current).status == 200
    marker = must(nodes.delete(1, path)).version
    assert version_ids(nodes, bucket) == [marker, ids[0]]


@pytest.mark.nightly
@pytest.mark.parametrize("event", ["outage", "kill", "stop", "overflow", "lost journal"])
@fixed_by("replication-backlog", fails_on="1.2.0", environment=NO_SCANNER)
def test_300_missed_changes_are_counted_and_arrive_within_two_minutes(
    nodes: Nodes, event: str
) -> None:
    if event == "overflow":
        nodes.environment["_MINIO_BACKLOG_LIMIT"] = "120"
        nodes.kill(1)
        nodes.start(1)
    with other_site(nodes) as site:
        bucket = replicate(nodes, site, without="delete")
        ids = {must(nodes.put(1, f"{bucket}/old-{n}", b"x")).version for n in range(100)}
        until(
            "the replicas",
            lambda: (
                set(version_ids(site, bucket)) == ids and not backlog(nodes, bucket).get("versions")
            ),
        )
        site.kill(1)
        for n in range(50):
            must(nodes.set(1, f"{bucket}/old-{n}", "tagging", TAGS % b"new"))
            ids.add(must(nodes.delete(1, f"{bucket}/old-{50 + n}")).version)
            ids.update(
                must(nodes.put(1, f"{bucket}/new-{n}-{copy % 2}", b"y")).version
                for copy in range(4)
            )
        written = time.monotonic()
        if event != "outage":
            (nodes.stop if event == "stop" else nodes.kill)(1)
            if event == "lost journal":
                nodes.file(1, ".minio.sys/repair/journal").unlink()
            nodes.start(1)
        counts = range(120, 300) if event == "overflow" else [300]
        assert eventually(lambda: backlog(nodes, bucket).get("versions") in counts), backlog(
            nodes, bucket
        )
        if event != "lost journal":
            assert int(time.monotonic() - written) <= backlog(nodes, bucket)["age"]
        site.start(1)
        returned = time.monotonic()
        assert eventually(lambda: time.sleep(1) or not backlog(nodes, bucket)["versions"], 120)
        print(f"arrived after {time.monotonic() - returned:.0f} s")
        assert set(version_ids(site, bucket)) == ids
        assert {tag(site, f"{bucket}/old-{n}") for n in range(50)} == {"new"}


@pytest.mark.nightly
@fixed_by("replication-backlog", fails_on="1.2.0", environment=NO_SCANNER)
def test_target_that_stays_down_does_not_delay_another(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        with other_site(nodes) as gone:
            bucket = replicate(nodes, site, replicate(nodes, gone), options=["--priority=1"])
        site.kill(1)
        ids = {must(nodes.put(1, f"{bucket}/{n}", b"x")).version for n in range(150)}
        time.sleep(15)
        site.start(1)
        assert eventually(lambda: time.sleep(1) or set(version_ids(site, bucket)) == ids, 90)
        assert backlog(nodes, bucket)["versions"] == 150


@pytest.mark.nightly
@fixed_by("replicated-deletes", passes_unpatched=True)
def test_expiry_hides_nothing_on_a_replica_that_takes_no_deletes(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site, without="delete")
        must(nodes.put(1, f"{bucket}/key", b"x"))
        until("the replica", lambda: version_ids(site, bucket))
        set_rule(nodes, bucket, "<Expiration><Date>2020-01-01T00:00:00Z</Date></Expiration>")
        until("the expiry", lambda: len(version_ids(nodes, bucket)) == 2)
        until("an empty backlog", lambda: not backlog(nodes, bucket)["versions"])
        assert site.get(1, f"{bucket}/key").body == b"x"


@fixed_by("protected-form-uploads", fails_on="1.2.0")
def test_post_upload_gets_the_default_retention_and_is_replicated(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site, locked=True, without="existing-objects")
        must(nodes.set(1, bucket, "object-lock", DEFAULT_RETENTION))
        form = nodes.s3().generate_presigned_post(bucket[1:], "key")
        requests.post(
            form["url"], form["fields"], files={"file": b"x"}, timeout=30
        ).raise_for_status()
        assert eventually(lambda: version_ids(site, bucket))
        for side in (nodes, site):
            assert side.get(1, f"{bucket}/key").headers["x-amz-object-lock-mode"] == "COMPLIANCE"


@pytest.mark.nightly
@fixed_by("tier-probe", fails_on="1.2.0", environment={"MINIO_PROMETHEUS_AUTH_TYPE": "public"})
def test_metrics_show_a_tier_that_is_down_without_any_read(nodes: Nodes) -> None:
    def online(node: int) -> list[bytes]:
        page = nodes.request(node, "GET", "/minio/v2/metrics/node", keys=None).body
        return [
            line[-1:] for line in page.splitlines() if line.startswith(b"minio_node_tier_online")
        ]

    with with_tier(nodes):
        assert eventually(lambda: online(1) == [b"1"])
    assert eventually(lambda: online(2) == [b"0"], 60)


@pytest.mark.nightly
@fixed_by("new-site-keeps-protection", fails_on="1.2.0", own=True)
def test_linking_sites_keeps_default_retention_and_disabled_keys(nodes: Nodes) -> None:
    bucket, keys = nodes.bucket(locked=True), ("revoked", "the-secret-of-a-revoked-key")
    must(nodes.set(1, bucket, "object-lock", DEFAULT_RETENTION))
    nodes.mc(1, "admin", "user", "add", "s3", "owner", "the-secret-of-the-owner")
    nodes.mc(1, "admin", "policy", "attach", "s3", "readwrite", "--user=owner")
    given = (f"--access-key={keys[0]}", f"--secret-key={keys[1]}")
    nodes.mc(1, "admin", "user", "svcacct", "add", "s3", "owner", *given)
    nodes.mc(1, "admin", "user", "svcacct", "disable", "s3", keys[0])
    with other_site(nodes) as site:
        link_sites(nodes, site)
        assert default_retention(nodes, bucket) == default_retention(site, bucket) == "COMPLIANCE"
        assert "Status: off" in site.mc(1, "admin", "user", "svcacct", "info", "s3", keys[0])
        assert site.request(1, "GET", bucket, keys=keys).status == 403


@pytest.mark.nightly
@fixed_by("site-keeps-full-bucket", fails_on="1.2.0", own=True)
def test_missed_bucket_delete_keeps_what_only_the_other_site_has(nodes: Nodes) -> None:
    """There are several buckets, because MinIO compares the sites' settings in random order."""

    def settings(side: Nodes) -> list[tuple[str, int]]:
        return [(default_retention(side, b), side.get(1, b, policy="").status) for b in full]

    with other_site(nodes) as site:
        link_sites(nodes, site)
        full, empty = [nodes.bucket(locked=True) for _ in range(6)], nodes.bucket()
        for bucket in full:
            nodes.mc(1, "anonymous", "set", "download", f"s3{bucket}")
            must(nodes.set(1, bucket, "object-lock", DEFAULT_RETENTION))
        wanted = [("COMPLIANCE", 200)] * len(full)
        until("the settings", lambda: settings(site) == wanted)
        site.stop(1)
        for bucket in (*full, empty):
            must(nodes.delete(1, bucket))
        nodes.stop(*nodes.all)
        site.start(1)
        for bucket in full:
            must(site.put(1, f"{bucket}/key", b"only here"))
        nodes.start(*nodes.all)
        until("the delete of the empty bucket", lambda: site.get(1, empty).status == 404, 180)
        time.sleep(10)  # For the rest of that round of the comparison.
        assert {site.get(1, f"{bucket}/key").body for bucket in full} == {b"only here"}
        assert any(f"keeps the bucket {full[0][1:]}" in nodes.log(node) for node in nodes.all)

        # The remedy of docs/replication.md. The new buckets' settings are newer, but only defaults.
        for bucket in full:
            must(nodes.put(1, bucket, b"", x_amz_bucket_object_lock_enabled="true"))
        until("the replicas", lambda: all(version_ids(nodes, bucket) for bucket in full), 180)
        assert nodes.get(1, f"{full[0]}/key").headers["x-amz-object-lock-mode"] == "COMPLIANCE"
        eventually(lambda: settings(nodes) == settings(site), 120)
        assert settings(nodes) == settings(site) == wanted


@updates_from("1.2.0")
@pytest.mark.parametrize(
    "updated", ["deleting", "keeping", pytest.param("neither", marks=EXTENDED)]
)
def test_one_updated_site_is_enough_to_keep_a_full_bucket(tmp_path, updated: str) -> None:
    def start_site(name: str) -> Nodes:
        (tmp_path / name).mkdir()
        executable = built("all") if name == updated else released("1.2.0")
        return Nodes(tmp_path / name, 1, 2, executable=executable)

    with start_site("deleting") as deleting, start_site("keeping") as keeping:
        link_sites(deleting, keeping)
        full, empty = deleting.bucket(), deleting.bucket()
        until("the buckets", lambda: all(keeping.get(1, b).status == 200 for b in (full, empty)))
        keeping.stop(1)
        for bucket in (full, empty):
            must(deleting.delete(1, bucket))
        deleting.stop(1)
        keeping.start(1)
        must(keeping.put(1, f"{full}/key", b"only here"))
        deleting.start(1)
        until("the delete of the empty bucket", lambda: keeping.get(1, empty).status == 404, 180)
        time.sleep(10)  # For the rest of that round of the comparison.
        found = keeping.get(1, f"{full}/key")
        assert found.status == 404 if updated == "neither" else found.body == b"only here"
