# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a drive does with the files of a version: shards of different writes, keys among them, and replaced metadata."""

from __future__ import annotations

import base64
import hashlib
import json
import os
import shutil
import uuid
from pathlib import Path

import pytest

from tests.support.drives import data_directories, differing, missed
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, PROBE, Nodes
from tests.support.s3 import must
from tests.support.waiting import SetupError

pytestmark = pytest.mark.nightly


@fixed_by("shards-of-one-write", fails_on="2.0.0")
def test_shards_of_two_writes_with_one_time_are_not_combined(nodes: Nodes) -> None:
    """Replication states the time of a version, also when it sends that version again."""
    bucket, held = nodes.bucket(), {}
    stated = {"x_minio_source_mtime": "2026-01-01T00:00:00Z"}
    for size in (1000, 300_000):
        for outdated in nodes.all:
            key = f"{bucket}/{size}-{outdated}"
            must(nodes.put(1, key, os.urandom(size), **stated))
            with missed(nodes, key, outdated):
                held[key] = os.urandom(size)
                must(nodes.put(1, key, held[key], **stated))

    def wrong() -> list[str]:
        return [key for key, body in held.items() if nodes.get(2, key).body != body]

    assert wrong() == []
    nodes.heal(bucket)
    assert differing(nodes, bucket) == [] and wrong() == []


@fixed_by("shards-of-one-write", fails_on="2.0.0")
def test_heal_unites_three_writes_of_the_same_content(nodes: Nodes) -> None:
    bucket, body = nodes.bucket(), os.urandom(300_000)
    key = f"{bucket}/key"
    must(nodes.put(1, key, body))
    for absent in ((1,), (1, 2)):
        with missed(nodes, key, *absent):
            must(nodes.put(1, key, body))
    nodes.heal(bucket)
    assert differing(nodes, bucket) == []
    assert nodes.get(2, key).body == body


@fixed_by("objects-below-objects", fails_on="2.0.0")
def test_key_inside_a_data_directory_outlives_that_data(nodes: Nodes) -> None:
    bucket, lost = nodes.bucket(), []

    def heal(key: str) -> None:
        for part in nodes.file(3, key).glob("*/part.1"):
            part.unlink()
        nodes.heal(key)
        if not list(nodes.file(3, key).glob("*/part.1")):
            lost.append(key)

    for name, change in {
        "overwrite": lambda key: must(nodes.put(1, key, b"next")),
        "delete": lambda key: must(nodes.delete(1, key)),
        "bulk": lambda _key: must(nodes.delete_all(1, bucket, [("bulk", "")])),
        "heal": heal,
    }.items():
        key = f"{bucket}/{name}"
        must(nodes.put(1, key, PROBE))
        data = data_directories(nodes.file(1, key))[0].name
        inner = [f"{key}/{data}", f"{key}/{data}/below"]
        for path in inner:
            must(nodes.put(1, path, b"inner"))
        change(key)
        lost += [p for p in inner if not nodes.file(3, f"{p}/xl.meta").exists()]
        assert name == "heal" or not nodes.file(3, f"{key}/{data}/part.1").exists()
    assert lost == []


def write_as_in_2020(nodes: Nodes, key: str) -> None:
    """Store PROBE with an xl.json, and with its part beside that."""
    etag = must(nodes.put(1, key, PROBE)).headers["etag"].strip('"')
    folder = nodes.directory / "drive1" / key.lstrip("/")
    (data,) = data_directories(folder)
    (data / "part.1").rename(folder / "part.1")
    data.rmdir()
    (folder / "xl.meta").unlink()
    erasure = {"algorithm": "klauspost/reedsolomon/vandermonde", "data": 1, "parity": 0}
    erasure |= {"blockSize": 1 << 20, "index": 1, "distribution": [1]}
    erasure["checksum"] = [{"name": "part.1", "algorithm": "highwayhash256S"}]
    meta = {"version": "1.0.1", "format": "xl", "erasure": erasure, "meta": {"etag": etag}}
    meta["stat"] = {"size": len(PROBE), "modTime": "2020-01-01T00:00:00Z"}
    meta["parts"] = [{"number": 1, "size": len(PROBE), "actualSize": len(PROBE)}]
    (folder / "xl.json").write_text(json.dumps(meta))


@fixed_by("objects-below-objects", fails_on="2.0.0", count=1, standalone=["drive"], own=True)
def test_delete_of_an_object_of_2020_removes_nothing_else(nodes: Nodes) -> None:
    drive = nodes.directory / "drive1"
    nodes.stop(1)
    layout = drive / ".minio.sys/format.json"
    layout.write_text(layout.read_text().replace("SIPMOD+PARITY", "CRCMOD"))
    nodes.start(1)
    plain, versioned, below = nodes.bucket(), nodes.bucket(), ["bulk/below", "single/below"]
    for bucket in (plain, versioned):
        for name in ("alone", "bulk", "single"):
            write_as_in_2020(nodes, f"{bucket}/{name}")
    for name in below:
        must(nodes.put(1, f"{plain}/{name}", b"x"))
    listed = nodes.list(1, plain).all("Key")
    enabled = b"<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"
    must(nodes.set(1, versioned, "versioning", enabled))
    for bucket in (plain, versioned):
        must(nodes.delete(1, f"{bucket}/alone"))
        must(nodes.delete(1, f"{bucket}/single"))
        must(nodes.delete_all(1, bucket, [("bulk", "")]))

    top = drive / plain.strip("/")
    left = {str(path.relative_to(top)) for path in top.glob("*/*")}
    assert left == set(below) and not (top / "alone").exists()
    assert listed == sorted(["alone", "bulk", "single", *below])
    for name in ("bulk", "single"):
        assert nodes.get(1, f"{versioned}/{name}").status == 404
        assert nodes.get(1, f"{versioned}/{name}", versionId="null").body == PROBE
        must(nodes.delete(1, f"{versioned}/{name}", versionId="null"))
        assert nodes.get(1, f"{versioned}/{name}", versionId="null").status == 404


@fixed_by("commit-survives-disconnect", passes_unpatched=True)
def test_upload_that_holds_its_lock_replaces_an_object_with_a_later_time(nodes: Nodes) -> None:
    """The drives refuse such a commit at first, since it may come from a paused node."""
    bucket = nodes.bucket()
    for size in (0, 1000, 20_000, 300_000):
        key, body = f"{bucket}/{size}", os.urandom(size)
        must(nodes.put(1, key, b"newer", x_minio_source_mtime="2026-02-01T00:00:00Z"))
        must(nodes.put(2, key, body, x_minio_source_mtime="2026-01-01T00:00:00Z"))
        assert differing(nodes, bucket) == [] and nodes.get(3, key).body == body


@fixed_by("sync-before-answer")
def test_copy_onto_its_key_does_not_write_metadata_in_place(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    # Without a checksum, the copy would write the data again.
    checksum = base64.b64encode(hashlib.sha256(PROBE).digest()).decode()
    must(nodes.put(1, key, PROBE, x_amz_checksum_sha256=checksum))
    with nodes.file(1, f"{key}/xl.meta").open("rb", buffering=0) as file:
        before = file.read()
        must(nodes.put(1, key, b"", x_amz_copy_source=key, x_amz_metadata_directive="REPLACE"))
        file.seek(0)
        assert file.read() == before


@fixed_by("s3-details")
def test_name_that_no_drive_can_store_is_no_server_error(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/folder/key", b"x"))
    for name in ("漢" * 86, f"folder/{'漢' * 86}/key", f"absent/{'漢' * 86}"):
        for method in ("PUT", "GET", "HEAD", "DELETE"):
            assert 200 < nodes.request(1, method, f"{bucket}/{name}").status < 500, (method, name)


@fixed_by("one-pool-per-object", fails_on="2.0.0", count=1, drives=3, standalone=["one", "two"])
def test_no_older_null_version_is_served_while_the_newer_has_no_quorum(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"

    def folders(pool: int) -> list[Path]:
        return [nodes.drive(1, drive, pool) / key[1:] for drive in (1, 2, 3)]

    must(nodes.put(1, key, b"old"))
    pool = 1 if folders(1)[0].exists() else 2
    for drive, folder in enumerate(folders(pool)):
        shutil.copytree(folder, nodes.directory / f"saved{drive}")
    must(nodes.put(1, key, b"new"))
    # An overwrite that goes to another pool leaves the old copy.
    for drive, folder in enumerate(folders(3 - pool)):
        (nodes.directory / f"saved{drive}").rename(folder)
    for folder in folders(pool)[1:]:
        (folder / "xl.meta").write_bytes(b"XL2 \x01\x00\x03\x00 damaged")
    assert [nodes.get(1, key).status, nodes.get(1, key, versionId="null").status] == [503, 503]


@fixed_by("canonical-names", fails_on="2.0.0")
def test_upload_cannot_state_a_version_in_another_spelling(nodes: Nodes) -> None:
    """Inline data was stored under that spelling, and looked up under the usual one."""
    bucket, version = nodes.bucket(versioned=True), uuid.uuid4()
    for number, name in enumerate((str(version).upper(), version.hex, str(uuid.UUID(int=0)))):
        key = f"{bucket}/{number}"
        stored = nodes.request(1, "PUT", key, {"versionId": name}, body=b"inline")
        assert stored.status == 400 or nodes.get(2, key).body == b"inline", name


@fixed_by("silent-drive-no-guess", fails_on="2.0.0")
def test_deleting_a_marker_adds_it_to_no_drive_that_missed_it(nodes: Nodes) -> None:
    source = {"x-minio-source-replication-request": "true", "x-amz-replication-status": "REPLICA"}
    for headers in (None, source):
        key = f"{nodes.bucket(versioned=True)}/key"
        must(nodes.put(1, key, b"content"))
        with missed(nodes, key, 3):
            marker = must(nodes.delete(1, key)).version
        deleted = must(nodes.request(1, "DELETE", key, {"versionId": marker}, headers))
        assert deleted.headers["x-amz-delete-marker"] == "true"
        assert differing(nodes, key) == []


class TwoSets(Nodes):
    """Each half of the nodes has one erasure set."""

    def reaches_all(self, node: int) -> bool:
        return all(self.put(node, f"/probe/{n}", PROBE).status == 200 for n in range(12))


@fixed_by("one-pool-per-object", count=1, standalone=["drive"])
def test_delete_waits_for_a_writer_in_a_set_on_other_hosts(nodes: Nodes) -> None:
    settings = {"MINIO_ERASURE_SET_DRIVE_COUNT": "2", **NO_SCANNER}
    folder = nodes.directory / "sets"
    with TwoSets(folder, 4, executable=nodes.executable, environment=settings) as sets:
        for number in range(40):
            must(sets.put(1, key := f"/probe/key{number}", b"x"))
            if sets.file(4, key).exists():
                break
        else:
            raise SetupError("the second set gets no key")
        with sets.hold_lock(key):
            assert sets.request(2, "DELETE", key, timeout=2).status == 0
    shutil.rmtree(folder)
