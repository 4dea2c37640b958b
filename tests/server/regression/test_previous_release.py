# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes of the previous release and of the default build work together, and each build reads what the other has stored."""

from __future__ import annotations

import itertools
import random
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from tests.server.regression.names import admin
from tests.server.regression.test_admin_scope import account, allow
from tests.server.regression.test_policies import ARN
from tests.support.builds import earlier_sets, patched, released
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
ENVIRONMENT = {
    "MINIO_KMS_SECRET_KEY": "key:" + "A" * 43 + "=",
    "MINIO_COMPRESSION_ENABLE": "on",
    "MINIO_COMPRESSION_ALLOW_ENCRYPTION": "on",
    "MINIO_COMPRESSION_EXTENSIONS": ".txt",
}
ENCRYPTIONS = [{}, {"ServerSideEncryption": "AES256"}, {"ServerSideEncryption": "aws:kms"}]
PART = 5 << 20
# Asserts through a node and its S3 client that something is stored.
Check = Callable[[int, Any], None]


def store_objects(nodes: Nodes, clients: Iterator[Any], rng: random.Random) -> Check:
    """Write inline, large, compressed, copied and multipart objects with each encryption."""
    bucket, bodies = nodes.bucket()[1:], {}
    for number, encryption in enumerate(ENCRYPTIONS):
        target = {"Bucket": bucket, **encryption}
        for key, size in ((f"{number}/small", 100), (f"{number}/large", 1 << 20)):
            for name in (key, f"{key}.txt"):
                bodies[name] = bodies[f"copy/{name}"] = rng.randbytes(size // 2).hex().encode()
                next(clients).put_object(Key=name, Body=b"replaced", **target)
                next(clients).put_object(Key=name, Body=bodies[name], Tagging="kind=test", **target)
                next(clients).copy_object(
                    Key=f"copy/{name}", CopySource=f"{bucket}/{name}", **target
                )
        upload = {"Bucket": bucket, "Key": f"{number}/parts"}
        upload["UploadId"] = next(clients).create_multipart_upload(Key=upload["Key"], **target)[
            "UploadId"
        ]
        parts = {1: rng.randbytes(PART), 2: b"omitted", 3: b"last"}
        etags = {
            n: next(clients).upload_part(PartNumber=n, Body=parts[n], **upload)["ETag"]
            for n in parts
        }
        chosen = [{"PartNumber": n, "ETag": etags[n]} for n in (1, 3)]
        next(clients).complete_multipart_upload(MultipartUpload={"Parts": chosen}, **upload)
        bodies[upload["Key"]] = parts[1] + parts[3]

    def check(node: int, client: Any) -> None:
        listed = client.list_objects_v2(Bucket=bucket)["Contents"]
        assert {one["Key"]: one["Size"] for one in listed} == {k: len(v) for k, v in bodies.items()}
        for key, body in bodies.items():
            got = client.get_object(Bucket=bucket, Key=key)
            assert got["Body"].read() == body, key
            assert got.get("TagCount", 0) == (not key.endswith("parts")), key

    return check


def store_versions(nodes: Nodes, clients: Iterator[Any], rng: random.Random) -> Check:
    """Write a retained version, a held version and a delete marker."""
    place = {"Bucket": nodes.bucket(locked=True)[1:], "Key": "key"}
    first, second, third = itertools.islice(clients, 3)
    retained = first.put_object(Body=b"retained", **place)["VersionId"]
    held = second.put_object(Body=b"held", ObjectLockLegalHoldStatus="ON", **place)["VersionId"]
    retention = {"Mode": "COMPLIANCE", "RetainUntilDate": datetime.now(UTC) + timedelta(1)}
    second.put_object_retention(VersionId=retained, Retention=retention, **place)
    third.delete_object(**place)

    def check(node: int, client: Any) -> None:
        path = "/{Bucket}/{Key}".format(**place)
        assert nodes.get(node, path).status == 404
        for version, body in ((retained, b"retained"), (held, b"held")):
            assert nodes.delete(node, path, versionId=version).status in (400, 403)
            assert nodes.get(node, path, versionId=version).body == body

    return check


def store_settings(nodes: Nodes, clients: Iterator[Any], rng: random.Random) -> Check:
    """Create a bucket with tags and a lifecycle rule, and a user for it with an access key."""
    bucket, other = nodes.bucket(), nodes.bucket()
    first, second = itertools.islice(clients, 2)
    tags = [{"Key": "team", "Value": "a"}]
    rule = {"ID": "old", "Status": "Enabled", "Filter": {}, "Expiration": {"Days": 30}}
    first.put_bucket_tagging(Bucket=bucket[1:], Tagging={"TagSet": tags})
    second.put_bucket_lifecycle_configuration(
        Bucket=bucket[1:], LifecycleConfiguration={"Rules": [rule]}
    )
    user = account(nodes, allow("s3:ListBucket", ARN + bucket[1:]))
    key = {"targetUser": user[0], "accessKey": f"key-{rng.getrandbits(32)}", "secretKey": user[1]}
    must(admin(nodes, "PUT", "add-service-account", key, sealed=True))

    def check(node: int, client: Any) -> None:
        assert client.get_bucket_tagging(Bucket=bucket[1:])["TagSet"] == tags
        assert nodes.get(node, bucket, lifecycle="").one("Days") == "30"
        for keys in (user, (key["accessKey"], user[1])):
            statuses = [nodes.request(node, "GET", b, keys=keys).status for b in (bucket, other)]
            assert statuses == [200, 403]

    return check


def test_cluster_serves_every_kind_of_data_during_an_update_and_after_a_rollback(
    tmp_path: Path,
) -> None:
    old, rng, checks = released(earlier_sets()[-1]), random.Random(0), []
    with Nodes(tmp_path, executable=old, environment=ENVIRONMENT) as nodes:
        clients = {node: nodes.s3(node) for node in nodes.all}

        def store_and_check(*serving: int) -> None:
            for node in serving:
                until(f"node {node} to use all drives", partial(nodes.reaches_all, node), 120)
            in_turn = itertools.cycle(clients[node] for node in serving)
            for store in (store_objects, store_versions, store_settings):
                checks.append(store(nodes, in_turn, rng))
            for node, check in itertools.product(serving, checks):
                check(node, clients[node])

        store_and_check(*nodes.all)
        nodes.executable = patched()
        # Until a second node has its build, the first updated node serves only its drives.
        for node, serving in ((3, (1, 2)), (2, nodes.all), (1, nodes.all)):
            nodes.stop(node)
            nodes.start(node, wait=False)
            store_and_check(*serving)
        nodes.restart(old)
        store_and_check(*nodes.all)
