# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`/a` is stored as `a`. No request for one of such keys destroys the object of another."""

from __future__ import annotations

import html
import itertools
import shutil

import pytest

from tests.server.regression.names import spellings
from tests.server.regression.ways import ALL_WAYS, JOB_FAILED, REPLICA, WAYS, Write, copy_by_job
from tests.support.builds import released, updates_from
from tests.support.integrity import fixed_by
from tests.support.nodes import OPTIONAL_APIS, Nodes
from tests.support.s3 import LEGAL_HOLD, TAGS, Response, must

# Replication and batch jobs take their keys from a listing, which has no leading slash.
CLIENTS = [name for name in WAYS if not name.startswith(("replication", "batch_job"))]
FORCE = {"x-minio-force-delete": "true"}
RETENTION = b"<Retention><Mode>GOVERNANCE</Mode><RetainUntilDate>2089-01-01T00:00:00Z</RetainUntilDate></Retention>"


class Slashed(Write):
    @property
    def source(self) -> str:
        return f"{self.sources}/source"


def written(nodes: Nodes, bucket: str, first: str, second: str, way: str) -> int:
    must(nodes.put(1, f"{bucket}/{first}", b"first"))
    return WAYS[way](Slashed(nodes, bucket, second, b"second", nodes.bucket()))


@pytest.mark.nightly
@fixed_by("slash-replaces-nothing", fails_on="1.5.0", pools=2)
def test_no_write_with_a_slash_replaces_the_key_without_it(nodes: Nodes) -> None:
    for bucket in (nodes.bucket(), nodes.bucket(versioned=True)):
        for way in CLIENTS:
            assert written(nodes, bucket, way, f"/{way}", way) == 400, way
            assert nodes.get(1, f"{bucket}/{way}").body == b"first"


@pytest.mark.nightly
@fixed_by("slash-replaces-nothing", fails_on="2.0.0", environment=OPTIONAL_APIS)
def test_no_write_without_a_slash_replaces_the_key_with_it(nodes: Nodes) -> None:
    for bucket in (nodes.bucket(), nodes.bucket(versioned=True)):
        for way in {*CLIENTS, "fan_out"} - {"copy_onto_itself"}:
            must(nodes.put(1, f"{bucket}//{way}", b"first"))
            assert ALL_WAYS[way](Slashed(nodes, bucket, way, b"second", nodes.bucket())) == 400, way
            assert nodes.get(1, f"{bucket}//{way}").body == b"first"


@pytest.mark.nightly
@fixed_by("slash-replaces-nothing", fails_on="2.0.0")
def test_each_write_notes_how_its_key_was_written(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for way in CLIENTS:
        for key, other in ((f"/{way}/1", f"{way}/1"), (f"{way}/2", f"/{way}/2")):
            must(nodes.request(1, "PUT", f"{bucket}/{key.lstrip('/')}", None, REPLICA, b"first"))
            for _ in range(2):
                assert WAYS[way](Slashed(nodes, bucket, key, b"second", nodes.bucket())) == 200, way
            # With the listed key, a copy onto itself leaves the object without a note.
            status = 200 if key == "copy_onto_itself/2" else 400
            assert nodes.put(1, f"{bucket}/{other}", b"third").status == status, key


@fixed_by("slash-replaces-nothing", fails_on="1.5.0")
def test_open_upload_with_a_slash_does_not_replace_a_later_object(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    upload = nodes.begin_upload(1, f"{bucket}//key")
    etag = must(nodes.upload_part(1, f"{bucket}//key", upload, 1, b"second")).etag
    must(nodes.put(1, f"{bucket}/key", b"first"))
    refusal = nodes.complete_upload(1, f"{bucket}/key", upload, etag)
    assert refusal.status == 400 and "remove the slash" in refusal.one("Message")
    assert nodes.get(1, f"{bucket}/key").body == b"first"


@fixed_by("slash-replaces-nothing", passes_unpatched=True)
def test_write_with_a_slash_replaces_a_replica_or_a_deleted_object(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    must(nodes.request(1, "PUT", f"{bucket}/replica", None, REPLICA, b"first"))
    must(nodes.put(1, f"{bucket}/deleted", b"first"))
    must(nodes.delete(1, f"{bucket}/deleted"))
    for key in ("replica", "deleted"):
        assert nodes.put(1, f"{bucket}//{key}", b"second").status == 200
        assert nodes.get(1, f"{bucket}/{key}").body == b"second"


@pytest.mark.nightly
@fixed_by("slash-replaces-nothing", fails_on="2.0.0", count=1, drives=2)
def test_similar_keys_are_separate_or_refused(nodes: Nodes) -> None:
    bucket, lost = nodes.bucket(), []
    endings = ("a/b", "a/b/", "a//b", "a/b//", "a/./b", "a/b__XLDIR__", "a\\b", "a/b\\")
    pairs = itertools.permutations([start + end for start in ("", "/", "//") for end in endings], 2)
    others = [pair for name in spellings("a/b") for pair in (("a/b", name), (name, "a/b"))]
    for number, pair in enumerate([*pairs, *others]):
        first, second = (key.replace("a", f"{number}a", 1) for key in pair)
        if nodes.put(1, f"{bucket}/{first}", b"first").status != 200:
            continue
        listed = second in nodes.list(1, bucket, prefix=f"{number}a").all("Key")
        nodes.put(1, f"{bucket}/{second}", b"second")
        if not listed:
            nodes.delete(1, f"{bucket}/{second}")
            nodes.delete_all(1, bucket, [(second, "")])
        if nodes.get(1, f"{bucket}/{first}").body != b"first":
            lost.append(pair)
    assert lost == []


def changes(nodes: Nodes, bucket: str, key: str, version: str) -> dict[str, Response]:
    """Change an object's metadata, and delete it in each way that object lock allows."""
    path = f"{bucket}/{key}"
    bypass = {"x-amz-bypass-governance-retention": "true"}
    return {
        "tags": nodes.set(1, path, "tagging", TAGS % b"new"),
        "no tags": nodes.delete(1, path, tagging=""),
        "hold": nodes.set(1, path, "legal-hold", LEGAL_HOLD.replace(b">ON<", b">OFF<")),
        "retention": nodes.set(1, path, "retention", RETENTION),
        "bulk": nodes.delete_all(1, bucket, [(key, "")]),
        "marker": nodes.delete(1, path),
        "version": nodes.request(1, "DELETE", path, {"versionId": version}, bypass),
        "bulk version": nodes.delete_all(1, bucket, [(key, version)]),
    }


@fixed_by("slash-replaces-nothing", fails_on="2.0.0")
def test_change_with_a_slash_spares_the_key_without_it(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    version = must(nodes.put(1, f"{bucket}/key", b"first", x_amz_tagging="tag=old")).version
    for name, response in changes(nodes, bucket, "/key", version).items():
        assert "remove the slash" in response.one("Message"), name
    assert nodes.get(1, f"{bucket}/key").body == b"first"
    assert nodes.get(1, f"{bucket}/key", tagging="").all("Value") == ["old"]
    must(nodes.put(1, f"{bucket}//own", b"first"))
    response = nodes.delete_all(1, bucket, [("/key", ""), ("/own", "")])
    assert response.all("Code") == ["InvalidArgument"]
    assert nodes.list(1, bucket).all("Key") == ["key"]


@fixed_by("slash-replaces-nothing", passes_unpatched=True)
def test_own_key_and_listed_key_change_an_object_with_a_slash(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    for key in ("/key", "key"):
        version = must(nodes.put(1, f"{bucket}//key", b"first")).version
        for name, response in changes(nodes, bucket, key, version).items():
            assert response.status < 300 and b"<Error>" not in response.body, name
        assert nodes.get(1, f"{bucket}//key", versionId=version).status == 404


@fixed_by("slash-replaces-nothing", fails_on="2.0.0")
def test_copy_onto_the_listed_key_keeps_the_note(nodes: Nodes) -> None:
    for bucket in (nodes.bucket(), nodes.bucket(versioned=True)):
        path = f"{bucket}/key"
        must(nodes.put(1, f"{bucket}//key", b"first"))
        copy = {"x_amz_copy_source": path, "x_amz_metadata_directive": "REPLACE"}
        assert nodes.put(1, path, b"", **copy).status == 200
        upload = nodes.begin_upload(1, path)
        query = {"uploadId": upload, "partNumber": "1"}
        part = must(nodes.request(1, "PUT", path, query, {"x-amz-copy-source": path}))
        assert nodes.complete_upload(1, path, upload, part.one("ETag")).status == 200
        # The delete that follows in a move from /key to key would remove the only copy.
        assert (
            nodes.put(1, path, b"", **copy | {"x_amz_copy_source": f"{bucket}//key"}).status == 400
        )
        assert nodes.put(1, f"{bucket}//key", b"second").status == 200


@fixed_by("slash-replaces-nothing", fails_on="2.0.0")
def test_move_between_two_keys_of_one_object_fails_at_its_copy(nodes: Nodes) -> None:
    keys, bucket = ("key", "/key", "//key"), nodes.bucket()
    # A replica has no note of its key.
    for stored, headers in (*((key, {}) for key in keys), ("key", REPLICA)):
        must(nodes.delete(1, f"{bucket}/key"))
        must(nodes.request(1, "PUT", f"{bucket}/{stored}", None, headers, b"first"))
        for source, target in itertools.permutations(keys, 2):
            path, copy = f"{bucket}/{target}", {"x-amz-copy-source": f"{bucket}/{source}"}
            replace = copy | {"x-amz-metadata-directive": "REPLACE"}
            assert "third key" in nodes.request(1, "PUT", path, None, replace).one("Message")
            if (begun := nodes.request(1, "POST", path, {"uploads": ""})).status == 200:
                part = {"uploadId": begun.one("UploadId"), "partNumber": "1"}
                assert nodes.request(1, "PUT", path, part, copy).status == 400
        own = {"x_amz_copy_source": f"{bucket}/{stored}", "x_amz_metadata_directive": "REPLACE"}
        assert nodes.put(1, f"{bucket}/{stored}", b"", **own).status == 200


@fixed_by("slash-replaces-nothing", fails_on="2.0.0")
def test_refusal_names_a_way_out(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}//key", b"first"))
    upload = nodes.begin_upload(1, f"{bucket}/key")
    etag = must(nodes.upload_part(1, f"{bucket}/key", upload, 1, b"second")).etag
    for refusal in (
        nodes.put(1, f"{bucket}/key", b"second"),
        nodes.complete_upload(1, f"{bucket}/key", upload, etag),
    ):
        assert 'use the key "/key", or first delete "key"' in html.unescape(refusal.one("Message"))
    must(nodes.delete(1, f"{bucket}/key"))
    assert nodes.complete_upload(1, f"{bucket}/key", upload, etag).status == 200


@fixed_by("slash-replaces-nothing", fails_on="2.0.0")
def test_forced_delete_spares_keys_that_it_does_not_name(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for key in ("both", "both/key", "plain/key", "/own/key", "/own//other", "folder/key"):
        must(nodes.put(1, f"{bucket}/{key}", b"first"))
    for key in (
        "both/",
        "both/xl.meta",
        "/both",
        "/plain",
        "/plain/",
        "/plain/key",
        "//own/",
        "//",
    ):
        assert nodes.request(1, "DELETE", f"{bucket}/{key}", None, FORCE).status == 400, key
    for key in ("/own/", "folder/"):
        assert nodes.request(1, "DELETE", f"{bucket}/{key}", None, FORCE).status == 204, key
    assert nodes.list(1, bucket).all("Key") == ["both", "both/key", "plain/key"]


@pytest.mark.nightly
@fixed_by("slash-replaces-nothing", fails_on="2.0.0")
def test_batch_job_does_not_replace_the_key_with_a_slash(nodes: Nodes) -> None:
    source, target = nodes.bucket(), nodes.bucket()
    must(nodes.put(1, f"{source}/key", b"second"))
    must(nodes.put(1, f"{target}//key", b"first"))
    for remote in ("source", "target"):
        assert copy_by_job(nodes, source, target, "key", remote) == JOB_FAILED, remote
        assert nodes.get(1, f"{target}//key").body == b"first"
    must(nodes.delete(1, f"{target}/key"))
    assert copy_by_job(nodes, source, target, "key", "source") == 200
    assert nodes.put(1, f"{target}//key", b"third").status == 200


@fixed_by("slash-replaces-nothing", fails_on="2.0.0")
def test_outdated_drive_follows_the_quorum(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for size in (5, 1 << 20):
        key, first, second = f"key{size}", b"1" * size, b"2" * size
        must(nodes.put(1, f"{bucket}//{key}", first))
        third, saved = nodes.file(3, f"{bucket}/{key}"), nodes.directory / key
        third.rename(saved)
        assert nodes.put(1, f"{bucket}/{key}", second).status == 400
        assert nodes.get(3, f"{bucket}//{key}").body == first
        nodes.await_repairs()

        must(nodes.delete(1, f"{bucket}/{key}"))
        shutil.copytree(saved, third)
        assert nodes.put(1, f"{bucket}/{key}", second).status == 200
        assert b"/" + key.encode() not in (third / "xl.meta").read_bytes()
        assert nodes.get(3, f"{bucket}/{key}").body == second


@updates_from("2.0.0")
@fixed_by("slash-replaces-nothing", fails_on="2.0.0", own=True)
def test_notes_hold_beside_a_node_of_2_0_0(nodes: Nodes) -> None:
    bucket, tested = nodes.bucket(), nodes.executable
    nodes.switch(released("2.0.0"), 2, 3)
    nodes.switch(tested, 1, 2)
    for node, key in ((1, "/new"), (3, "/old"), (3, "//older")):
        must(nodes.put(node, f"{bucket}/{key}", b"first"))
        assert nodes.put(2, f"{bucket}/{key.lstrip('/')}", b"second").status == 400
    nodes.stop(1)
    for key in ("/new", "/old", "//older"):
        assert nodes.get(2, f"{bucket}/{key}").body == b"first"
        assert [nodes.put(node, f"{bucket}/{key}", b"").status for node in (2, 3)] == [200, 200]
