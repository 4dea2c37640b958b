# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""MinIO's pool decommission can lose or revert some objects and settings. The collection must find and protect them first.

These tests use the unpatched build, which has these decommission bugs, with two pools of four
drives. test_integrity_listings.py covers a decommission on the default build.
"""

from __future__ import annotations

import http.client
import json
from urllib.parse import urlsplit

import pytest
from botocore.exceptions import ClientError

from ansible_collections.oracle1.minio.plugins.module_utils._node import pool_content as pool
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import pool_content
from tests.support.builds import unpatched
from tests.support.collection.modules import runner
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import running
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly
KEYS = [f"key {number}+é" for number in range(40)] + [
    f"directory {number}/" for number in range(10)
]
# The number of test items of each kind. Pairs of nested keys ("a" and "a/b") need the most, because only one pair in four has
# both keys in the pool that is decommissioned.
NESTED, HIDDEN, POLICIES, BUCKETS = range(40), range(24), range(8), range(8)
LEAVING = "d"


def drives(server, name):
    return [str(server.directory / f"{name}{number}") for number in range(1, 5)]


def survey(server, name=LEAVING, **more):
    return pool.survey(
        pool.folders(drives(server, name)),
        pool.Server(Node(server.url), ACCESS_KEY, SECRET_KEY),
        **more,
    )


def moving(server, **more):
    return pool_content.moving(
        {name: survey(server, name) for name in "de"}, [LEAVING], "decommission", **more
    )


def decommission(server, again=False):
    done = runner(server)(
        "pool",
        {"action": "decommission", "pool": "0", "wait": True, "wait_timeout": 60, "again": again},
    )
    assert not done.get("failed"), done["msg"]
    assert done["pool"]["pools"][0]["state"] == "complete"


def written(server):
    """Write and overwrite objects and settings, so that their copies spread over both pools."""
    s3 = server.boto3()
    s3.create_bucket(Bucket="plain")
    for generation in (b"1", b"2", b"3"):
        for key in KEYS:
            s3.put_object(Bucket="plain", Key=key, Body=b"" if key.endswith("/") else generation)
    for number in NESTED:
        for key in (f"nested{number}", f"nested{number}/below/it"):
            s3.put_object(Bucket="plain", Key=key, Body=b"x")
    s3.create_bucket(Bucket="versioned")
    s3.put_bucket_versioning(Bucket="versioned", VersioningConfiguration={"Status": "Enabled"})
    for number in HIDDEN:
        first = s3.put_object(Bucket="versioned", Key=f"hidden{number}", Body=b"1")["VersionId"]
        s3.put_object(Bucket="versioned", Key=f"hidden{number}", Body=b"2")
        s3.delete_object(Bucket="versioned", Key=f"hidden{number}")
        s3.delete_object(Bucket="versioned", Key=f"hidden{number}", VersionId=first)
    for number in BUCKETS:
        s3.create_bucket(Bucket=f"tagged{number}")
        for generation in "123":
            s3.put_bucket_tagging(
                Bucket=f"tagged{number}",
                Tagging={"TagSet": [{"Key": "generation", "Value": generation}]},
            )
    for number in POLICIES:
        for generation in "123":
            file = server.directory / "policy.json"
            file.write_text(
                json.dumps(
                    {
                        "Version": "2012-10-17",
                        "Statement": [
                            {
                                "Effect": "Allow",
                                "Action": ["s3:GetObject"],
                                "Resource": [f"arn:aws:s3:::generation{generation}/*"],
                            }
                        ],
                    }
                )
            )
            server.mc("admin", "policy", "create", "s3", f"policy{number}", str(file))
    return s3


def content(s3, bucket, key):
    try:
        return s3.get_object(Bucket=bucket, Key=key)["Body"].read()
    except s3.exceptions.NoSuchKey:
        return None


def tagged(s3, number):
    """Return the value of a bucket's tag, or None if the bucket has lost its tags."""
    try:
        return s3.get_bucket_tagging(Bucket=f"tagged{number}")["TagSet"][0]["Value"]
    except ClientError as error:
        assert error.response["Error"]["Code"] == "NoSuchTagSet"
        return None


def damage(server, s3):
    """Restart MinIO, so that it reloads its settings from the drives. Return which kinds of objects or settings are now lost or outdated."""
    server.restart()
    # Read each key directly: listings omit objects nested under another object's name.
    keys = KEYS + [f"nested{number}{below}" for number in NESTED for below in ("", "/below/it")]
    held = {key: content(s3, "plain", key) for key in keys}
    lost = [key for key in keys if held[key] is None]
    old = [key for key in KEYS if held[key] not in (None, b"", b"3")]
    back = [
        item["Key"]
        for page in s3.get_paginator("list_objects_v2").paginate(Bucket="versioned")
        for item in page.get("Contents", [])
    ]
    settings = [number for number in BUCKETS if tagged(s3, number) != "3"]
    settings += [
        number
        for number in POLICIES
        if "generation3" not in server.text("admin", "policy", "info", "s3", f"policy{number}")
    ]
    return {
        name
        for name, found in {"old": old, "lost": lost, "back": back, "settings": settings}.items()
        if found
    }


@pytest.fixture
def server(tmp_path):
    with running(
        tmp_path / "pools",
        MINIO_SITE_REGION="eu-central-1",
        pools=("d", "e"),
        executable=unpatched(),
    ) as started:
        yield started


def test_pool_decommission_without_the_safety_checks_damages_objects_and_settings(server):
    """Control test: it shows that MinIO's own decommission really causes the damage that the collection's checks prevent."""
    s3 = written(server)
    decommission(server)
    assert damage(server, s3) == {"old", "lost", "back", "settings"}


def test_pool_decommission_with_the_safety_checks_damages_no_data(
    server,
):
    s3 = written(server)
    s3.create_multipart_upload(Bucket="plain", Key="an upload")
    before = moving(server)
    assert len(before["problems"]) == 4 and before["settings"] and before["due"]
    assert survey(server)["uploads"] + survey(server, "e")["uploads"] == 1
    # Check the test's setup: both pools ("d" and "e") must hold outdated copies of some overwritten
    # objects.
    kinds = {name: set(survey(server, name)["superseded"]["names"]) for name in "de"}
    assert kinds["d"] and kinds["e"] and not kinds["d"] & kinds["e"]

    for number in NESTED:
        s3.copy_object(
            Bucket="plain", Key=f"moved{number}", CopySource=f"plain/nested{number}/below/it"
        )
        s3.delete_object(Bucket="plain", Key=f"nested{number}/below/it")
    for number in HIDDEN:
        listed = s3.list_object_versions(Bucket="versioned", Prefix=f"hidden{number}")
        for item in listed["DeleteMarkers"] + listed["Versions"]:
            if item["Key"] == f"hidden{number}":
                s3.delete_object(Bucket="versioned", Key=item["Key"], VersionId=item["VersionId"])
    older = moving(server, aside=True)
    assert older["problems"] == [] and older["due"]
    looked = survey(server, wanted=older["settings"])
    assert survey(server, wanted=older["settings"], act=True)["due"] == looked["due"] > 0
    after = moving(server)
    assert (after["problems"], after["due"]) == ([], False)
    decommission(server)
    assert not pool_content.left({LEAVING: survey(server)}, [LEAVING])["left"]
    for number in NESTED:
        s3.copy_object(
            Bucket="plain", Key=f"nested{number}/below/it", CopySource=f"plain/moved{number}"
        )
    assert damage(server, s3) == set()


def test_upload_that_lands_in_a_decommissioned_pool_is_detected_and_moved_to_another_pool(server):
    s3 = server.boto3()
    s3.create_bucket(Bucket="plain")
    late = {}
    for number in range(12):
        address = urlsplit(
            s3.generate_presigned_url(
                "put_object", Params={"Bucket": "plain", "Key": f"late{number}"}
            )
        )
        late[f"late{number}"] = connection = http.client.HTTPConnection(
            address.hostname, address.port, timeout=30
        )
        connection.putrequest("PUT", f"{address.path}?{address.query}")
        connection.putheader("Content-Length", str(2**20))
        connection.endheaders(b"x" * 2**19)
    # Wait until each upload has a temporary file in one of the pools, which shows that MinIO has chosen its pool.
    begun = [server.directory / f"{name}1" / ".minio.sys/tmp" for name in "de"]
    assert eventually(
        lambda: sum(len(list(folder.rglob("part.1"))) for folder in begun) == len(late)
    )
    decommission(server)
    assert not pool_content.left({LEAVING: survey(server)}, [LEAVING])["left"]
    for connection in late.values():
        connection.send(b"x" * 2**19)
        assert connection.getresponse().status == 200
    there = pool_content.left({LEAVING: survey(server)}, [LEAVING])
    assert there["left"] and "plain/late" in there["text"], (
        "no upload went to the decommissioned pool (by chance in 1 of 4,096 runs)"
    )

    # Restart MinIO before the second decommission. Otherwise, on this single-node test server, the two pools disagree on whether
    # MinIO's system directories exist.
    server.restart()
    decommission(server, again=True)
    assert not pool_content.left({LEAVING: survey(server)}, [LEAVING])["left"]
    assert all(s3.head_object(Bucket="plain", Key=key) for key in late)
