# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every way to read obeys every policy, with and without a version ID, and needs the client's key for SSE-C."""

from __future__ import annotations

import io
import itertools
import zipfile
from dataclasses import dataclass, field

import pytest

from tests.server.regression.test_write_policies import ONE, account, statement
from tests.server.regression.ways import TAGGING, copy_by_job, customer_key
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.replicas import other_site
from tests.support.s3 import VERSIONING, Texts, must

pytestmark = pytest.mark.nightly
EXTRACT = {"x-minio-extract": "true"}
SELECT = (
    b"<SelectObjectContentRequest><Expression>select * from s3object</Expression>"
    b"<ExpressionType>SQL</ExpressionType><InputSerialization><CSV/></InputSerialization>"
    b"<OutputSerialization><CSV/></OutputSerialization></SelectObjectContentRequest>"
)


def contents():
    with zipfile.ZipFile(buffer := io.BytesIO(), "w") as archive:
        archive.writestr("member", "text")
    return {"csv": b"a,b\n", "zip": buffer.getvalue()}


@dataclass
class Read:
    """A read of PATH.csv or PATH.zip. `versions` has the ID to name for each of them."""

    nodes: Nodes
    path: str
    # A bucket without restrictions, for copies.
    targets: str
    keys: tuple[str, str] | None = ROOT_USER
    versions: Texts = field(default_factory=dict)
    headers: Texts = field(default_factory=dict)

    def send(self, method, suffix, query=None, headers=None, body=b""):
        version = {"versionId": self.versions[suffix[:3]]} if self.versions else {}
        query, headers = version | (query or {}), self.headers | (headers or {})
        path = f"{self.path}.{suffix}"
        return self.nodes.request(1, method, path, query, headers, body, keys=self.keys).status

    def copy(self, query):
        version = f"?versionId={self.versions['csv']}" if self.versions else ""
        headers = {
            name.replace("x-amz-server", "x-amz-copy-source-server"): value
            for name, value in self.headers.items()
        }
        headers["x-amz-copy-source"] = f"{self.path}.csv{version}"
        target = f"{self.targets}/copy"
        return self.nodes.request(1, "PUT", target, query, headers, keys=self.keys).status


def zip_listing(read):
    _, bucket, key = read.path.split("/", 2)
    query = {"list-type": "2", "prefix": f"{key}.zip/"}
    headers = read.headers | EXTRACT
    return read.nodes.request(1, "GET", f"/{bucket}", query, headers, keys=read.keys).status


def pushing_job(read):
    _, bucket, key = read.path.split("/", 2)
    target = read.nodes.bucket(versioned=True)
    return copy_by_job(read.nodes, f"/{bucket}", target, key, "target", read.keys, read.headers)


WAYS = {
    "get": lambda read: read.send("GET", "csv"),
    "head": lambda read: read.send("HEAD", "csv"),
    "attributes": lambda read: read.send(
        "GET", "csv", {"attributes": ""}, {"x-amz-object-attributes": "ETag"}
    ),
    "copy": lambda read: read.copy({}),
    "part_copy": lambda read: read.copy(
        {"uploadId": read.nodes.begin_upload(1, f"{read.targets}/copy"), "partNumber": "1"}
    ),
    "select": lambda read: read.send(
        "POST", "csv", {"select": "", "select-type": "2"}, body=SELECT
    ),
    "zip_get": lambda read: read.send("GET", "zip/member", headers=EXTRACT),
    "zip_head": lambda read: read.send("HEAD", "zip/member", headers=EXTRACT),
    "zip_listing": zip_listing,
    "pushing_job": pushing_job,
}
# These cannot name a version.
CURRENT = {"zip_listing", "pushing_job"}
WITH_TAGS = {"copy", "part_copy", "select", "pushing_job"}
TAG = "s3:ExistingObjectTag/level"


def store(nodes, path, **headers):
    """Return the IDs of the two new versions."""
    return {
        kind: must(nodes.put(1, f"{path}.{kind}", body, **headers)).version
        for kind, body in contents().items()
    }


def policies(bucket, targets):
    """Return the user's statements and the bucket's, for each way to forbid `secret` and allow `public`."""
    reads, objects = "s3:GetObject*", f"{bucket}/*"
    others = [
        statement("Allow", "s3:*", f"{targets}/*"),
        statement("Allow", "s3:ListBucket", bucket),
    ]
    everything, found = statement("Allow", "s3:*", "/*"), {}
    for name, denial in {
        "prefix": statement("Deny", "s3:GetObject", f"{bucket}/secret*"),
        "tag": statement("Deny", "s3:GetObject", objects, StringEquals={TAG: "secret"}),
    }.items():
        found[f"bucket denies {name}"] = [everything], [denial]
        found[f"user denies {name}"] = [everything, denial], []
    for name, grant in {
        "prefix": statement("Allow", reads, f"{bucket}/public*"),
        "tag": statement("Allow", reads, objects, StringEquals={TAG: "public"}),
    }.items():
        found[f"user allows {name}"] = [*others, grant], []
        found[f"anonymous may read {name}"] = [], [others[1], grant]
    return found


@fixed_by("one-check-for-every-way", **ONE)
def test_no_way_reads_what_a_policy_forbids_and_each_reads_what_it_allows(nodes: Nodes) -> None:
    wrong, targets = [], nodes.bucket()
    anybody = statement("Allow", "s3:PutObject", f"{targets}/*") | {"Principal": "*"}
    account(nodes, targets, [], [anybody])
    for shape in policies("", ""):
        bucket, levels = nodes.bucket(versioned=True), ("secret", "public")
        named = {}
        for level, other in zip(levels, reversed(levels)):
            store(nodes, f"{bucket}/{level}", x_amz_tagging=f"level={level}")
            # The version that is read decides, not the current one.
            named[level] = store(nodes, f"{bucket}/{level}-old", x_amz_tagging=f"level={level}")
            store(nodes, f"{bucket}/{level}-old", x_amz_tagging=f"level={other}")
        keys = account(nodes, bucket, *policies(bucket, targets)[shape])
        keys = None if "anonymous" in shape else keys
        for way, level, by_id in itertools.product(WAYS, levels, (False, True)):
            # A job cannot know the tags of its objects at its start.
            is_limited = way == "pushing_job" and (not keys or level == "public" and "tag" in shape)
            if is_limited or by_id and way in CURRENT:
                continue
            read = Read(nodes, f"{bucket}/{level}{'-old' * by_id}", targets, keys)
            read.versions = named[level] if by_id else {}
            # The request's own tags say nothing about the object. A signed GET cannot have any.
            if level == "secret" and (not keys or way in WITH_TAGS):
                read.headers = {TAGGING: "level=public"}
            if (status := WAYS[way](read)) != (403 if level == "secret" else 200):
                wrong.append(f"{shape}: {way} of {level}{' by ID' * by_id} gets {status}")
    assert not wrong, "\n".join(wrong)


@fixed_by("one-check-for-every-way", **ONE)
def test_no_way_reads_without_the_customer_key(nodes: Nodes) -> None:
    """The objects are copies of plain ones, so the ZIP file had an index."""
    folder = nodes.directory / "tls"
    options = {"certs": self_signed(folder / "certs"), "standalone": ["drive"]}
    with Nodes(folder, 1, 1, 1, nodes.executable, nodes.environment, **options) as server:
        bucket, key = server.bucket(), customer_key(b"k" * 32)
        store(server, f"{bucket}/plain", **EXTRACT)
        for kind in contents():
            source = f"{bucket}/plain.{kind}"
            must(server.put(1, f"{bucket}/sealed.{kind}", b"", x_amz_copy_source=source, **key))
        stranger = account(server, bucket, [])

        def statuses(headers, keys=ROOT_USER):
            read = Read(server, f"{bucket}/sealed", bucket, keys, headers=headers)
            return {name: way(read) for name, way in WAYS.items() if name != "pushing_job"}

        for headers in ({}, customer_key(b"x" * 32)):
            assert [name for name, status in statuses(headers).items() if status < 400] == []
            # Nor does a stranger learn that the object exists.
            assert set(statuses(headers, stranger).values()) == {403}
        assert {got for name, got in statuses(key).items() if "zip" not in name} == {200}


@fixed_by("one-check-for-every-way", **ONE)
def test_tags_in_a_response_need_their_permission(nodes: Nodes) -> None:
    store(nodes, path := f"{(bucket := nodes.bucket())}/key", x_amz_tagging="level=secret")
    reader = account(nodes, bucket, [statement("Allow", "s3:GetObject", "/*")])
    actions = ["s3:GetObject", "s3:ReplicateObject"]
    replicator = account(nodes, nodes.bucket(), [statement("Allow", actions, "/*")])
    asks = {"x-amz-tagging-directive": "ACCESS"}
    compares = asks | {"x-minio-source-proxy-request": "false"}
    for method in ("GET", "HEAD"):
        found = [
            must(nodes.request(1, method, f"{path}.csv", None, headers, keys=keys)).headers.get(
                TAGGING
            )
            for keys, headers in ((reader, asks), (ROOT_USER, asks), (replicator, compares))
        ]
        assert found == [None, "level=secret", "level=secret"]


@fixed_by("one-check-for-every-way", **ONE)
def test_read_that_another_site_serves_obeys_the_tags(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = nodes.bucket(versioned=True)
        must(site.put(1, bucket, b""))
        must(site.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
        target = site.url(1).replace("://", "://{}:{}@".format(*ROOT_USER)) + bucket
        nodes.mc(1, "replicate", "add", f"s3{bucket}", f"--remote-bucket={target}")
        keys, found = account(nodes, bucket, *policies(bucket, bucket)["user denies tag"]), {}
        for level, way in itertools.product(("secret", "public"), ("get", "head")):
            store(site, f"{bucket}/{level}", x_amz_tagging=f"level={level}")
            found[level, way] = WAYS[way](Read(nodes, f"{bucket}/{level}", bucket, keys))
        assert found == {cell: 403 if "secret" in cell else 200 for cell in found}


@fixed_by("one-check-for-every-way", **ONE)
def test_listing_shows_the_metadata_of_readable_versions_only(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    for key, level in (("a", "secret"), ("a", "public"), ("b", "public"), ("b", "secret")):
        tags = f"level={level}"
        must(nodes.put(1, f"{bucket}/{key}", b"x", x_amz_tagging=tags, x_amz_meta_note=level))
    keys = account(nodes, bucket, *policies(bucket, bucket)["user denies tag"])
    shown = [
        nodes.request(1, "GET", bucket, {"metadata": "true", **kind}, keys=keys).all(
            "X-Amz-Meta-Note"
        )
        for kind in ({"list-type": "2"}, {"versions": ""})
    ]
    assert shown == [["public"], ["public", "public"]]
