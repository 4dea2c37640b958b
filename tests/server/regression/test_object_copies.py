# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A copy has the bytes and the checksum of its source, also if it is onto its own key."""

from __future__ import annotations

import contextlib
import json
import os
import shutil
from collections.abc import Iterator
from itertools import product
from typing import Any

import pytest

from tests.server.regression.test_s3_uploads import crc32
from tests.server.regression.ways import REPLICA, customer_key
from tests.support.integrity import fixed_by
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.s3 import VERSIONING, Response, Texts, must

pytestmark = pytest.mark.nightly
SETTINGS = {
    "MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}=",
    "MINIO_COMPRESSION_ENABLE": "on",
    "MINIO_COMPRESSION_ALLOW_ENCRYPTION": "on",
    "MINIO_COMPRESSION_EXTENSIONS": ".none",
    "MINIO_COMPRESSION_MIME_TYPES": "text/plain",
}
ONE: dict[str, Any] = {"count": 1, "standalone": ["drive"], "environment": SETTINGS}
OLD_KEY, NEW_KEY = customer_key(b"a" * 32), customer_key(b"b" * 32)
SOURCE_KEY = {name.replace("x-amz-", "x-amz-copy-source-"): v for name, v in OLD_KEY.items()}
TEXT, BINARY = {"content-type": "text/plain"}, {"content-type": "application/x-data"}
REPLACE = {"x-amz-metadata-directive": "REPLACE"}
BODY = b"a line of text\n" * 1000


@contextlib.contextmanager
def with_tls(nodes: Nodes) -> Iterator[Nodes]:
    """SSE-C needs TLS."""
    certs = self_signed(nodes.directory / "certs")
    with Nodes(nodes.directory / "tls", executable=nodes.executable, certs=certs, **ONE) as server:
        yield server


def store(nodes: Nodes, key: str, body: bytes, headers: Texts, in_parts: bool = False) -> None:
    """Store an object with a checksum, so that a copy need not read it."""
    checksum = {"x-amz-checksum-crc32": crc32(body)}
    if not in_parts:
        must(nodes.request(1, "PUT", key, None, {**headers, **checksum}, body))
        return
    kind = {"x-amz-checksum-algorithm": "CRC32", "x-amz-checksum-type": "FULL_OBJECT"}
    begun = must(nodes.request(1, "POST", key, {"uploads": ""}, {**headers, **kind}))
    query = {"uploadId": begun.one("UploadId")}
    secret = {name: value for name, value in headers.items() if name in OLD_KEY}
    part = must(nodes.request(1, "PUT", key, query | {"partNumber": "1"}, secret | checksum, body))
    listed = (
        f"<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>{part.etag}</ETag>"
        f"<ChecksumCRC32>{crc32(body)}</ChecksumCRC32></Part></CompleteMultipartUpload>"
    )
    must(nodes.request(1, "POST", key, query, secret, listed.encode()))


def copy(nodes: Nodes, key: str, headers: Texts, source: str = "") -> Response:
    return nodes.request(1, "PUT", key, None, {"x-amz-copy-source": source or key, **headers})


@fixed_by("copy-owns-its-data", **ONE)
def test_copy_onto_its_key_is_readable_in_each_state_of_versioning(nodes: Nodes) -> None:
    histories = ("", "Enabled"), ("Enabled", ""), ("Enabled", "Suspended"), ("", "")
    contents = (b"", TEXT, False), (BODY, TEXT, False), (BODY, BINARY, False), (BODY, TEXT, True)
    ciphers = ({}, {}, {}), (OLD_KEY, SOURCE_KEY | NEW_KEY, NEW_KEY)
    changes = {}, REPLACE | TEXT, REPLACE | BINARY
    wrong = []
    with with_tls(nodes) as server:
        for before, after in histories:
            bucket = server.bucket(versioned=bool(before))
            cases = list(enumerate(product(contents, ciphers, changes, (False, True))))
            for number, ((body, kind, in_parts), (old, _, _), _, _) in cases:
                store(server, f"{bucket}/{number}", body, kind | old, in_parts)
            if after:
                must(server.set(1, bucket, "versioning", VERSIONING % after.encode()))
            for number, ((body, _, _), (old, rotation, new), change, named) in cases:
                key = f"{bucket}/{number}"
                version = must(server.request(1, "HEAD", key, None, old)).version or "null"
                source = f"{key}?versionId={version}" if named else key
                copied = copy(server, key, rotation | change, source)
                # A copy that changes nothing is illegal.
                if copied.status != (200 if rotation or change or named else 400):
                    wrong.append((before, after, number, copied))
                if server.request(1, "GET", key, None, new).body != body:
                    wrong.append((before, after, number, "the copy"))
                kept = server.request(1, "GET", key, {"versionId": version}, old)
                if (before or after) and kept.body != body:
                    wrong.append((before, after, number, "the source"))
    assert not wrong


@fixed_by("copy-owns-its-data", fails_on="2.0.0", **ONE)
def test_copy_never_takes_ciphertext_for_the_content(nodes: Nodes) -> None:
    """The header of replication makes the server read an SSE-C object without decrypting it."""
    wrong = []
    with with_tls(nodes) as server:
        bucket = server.bucket()
        asked = {}, SOURCE_KEY, SOURCE_KEY | NEW_KEY
        for number, (body, in_parts, keys) in enumerate(product((b"", BODY), (False, True), asked)):
            store(server, key := f"{bucket}/{number}", body, OLD_KEY | BINARY, in_parts)
            copied = copy(server, key, REPLICA | REPLACE | keys)
            kept = server.request(1, "GET", key, None, OLD_KEY)
            if (copied.status, kept.status, kept.body) != (400, 200, body):
                wrong.append((number, copied, kept))
    assert not wrong


@fixed_by("computed-checksums", fails_on="2.0.0", **ONE)
def test_response_to_a_copy_has_the_requested_checksum(nodes: Nodes) -> None:
    wrong = []
    with with_tls(nodes) as server:
        bucket = server.bucket()
        ciphers = ({}, REPLACE, {}), (OLD_KEY, SOURCE_KEY | NEW_KEY, NEW_KEY)
        for (old, change, new), target in product(ciphers, ("source", "other")):
            must(server.request(1, "PUT", f"{bucket}/source", None, old, BODY))
            asked = change | {"x-amz-checksum-algorithm": "CRC32"}
            copied = must(copy(server, f"{bucket}/{target}", asked, f"{bucket}/source"))
            mode = new | {"x-amz-checksum-mode": "ENABLED"}
            stored = must(server.request(1, "GET", f"{bucket}/{target}", None, mode))
            told = [each.headers.get("x-amz-checksum-crc32") for each in (copied, stored)]
            if {*told, copied.one("ChecksumCRC32")} != {crc32(BODY)}:
                wrong.append((bool(old), target, told, copied.body))
    assert not wrong


@fixed_by("copy-owns-its-data", fails_on="2.0.0", **ONE)
def test_compressed_copy_has_an_index_for_ranges(nodes: Nodes) -> None:
    bucket, body = nodes.bucket(), os.urandom(50).hex().encode() * 100_000
    must(nodes.put(1, f"{bucket}/source", body))
    for name, cipher in {"plain": {}, "sealed": {"x-amz-server-side-encryption": "AES256"}}.items():
        must(copy(nodes, key := f"{bucket}/{name}", REPLACE | TEXT | cipher, f"{bucket}/source"))
        assert b"PartIdx" in (nodes.file(1, key) / "xl.meta").read_bytes()
        end = nodes.request(1, "GET", key, None, {"range": "bytes=9000001-"})
        assert end.body == body[9000001:]


@fixed_by("silent-drive-no-guess", passes_unpatched=True, drives=4, **ONE)
def test_copy_onto_its_key_does_not_renew_what_half_of_the_drives_have_replaced(
    nodes: Nodes,
) -> None:
    bucket = nodes.bucket()
    for stale in ((1, 2), (3, 4)):
        store(nodes, key := f"{bucket}/{stale[0]}", b"old", {})
        folders = [nodes.drive(1, drive) / key[1:] for drive in stale]
        for folder in folders:
            shutil.copytree(folder, f"{folder}-saved")
        store(nodes, key, b"new", {})
        for folder in folders:
            shutil.rmtree(folder)
            os.rename(f"{folder}-saved", folder)
        copied = copy(nodes, key, REPLACE)
        assert copied.status == 503 or nodes.get(1, key).body == b"new"


def make_legacy(nodes: Nodes, key: str) -> None:
    """Describe an SSE-C object of one part in JSON, as releases before 2020 did."""
    folder = nodes.file(1, key)
    (part,) = folder.glob("*/part.1")
    part.parent.rename(folder / "legacy")
    stored, meta = (folder / "xl.meta").read_bytes(), {}
    prefix = "X-Minio-Internal-Server-Side-Encryption-"
    for name in (f"{prefix}Iv", f"{prefix}Seal-Algorithm", f"{prefix}Sealed-Key", "etag"):
        value = stored.partition(name.encode())[2]  # A type, a length and the text.
        meta[name] = value[2 : 2 + value[1]].decode()
    size = (folder / "legacy/part.1").stat().st_size - 32  # Less the hash of its one block.
    checksum = [{"name": "part.1", "algorithm": "highwayhash256S"}]
    erasure = {"data": 1, "parity": 0, "blockSize": 2**20, "index": 1, "distribution": [1]}
    described = {
        "version": "1.0.1",
        "format": "xl",
        "stat": {"size": size, "modTime": "2019-01-01T00:00:00Z"},
        "erasure": erasure
        | {"algorithm": "klauspost/reedsolomon/vandermonde", "checksum": checksum},
        "meta": meta,
        "parts": [{"number": 1, "size": size}],
        "dataDir": "legacy",
    }
    (folder / "xl.meta").write_text(json.dumps(described))


@fixed_by("copy-owns-its-data", fails_on="2.0.0", **ONE)
def test_legacy_object_is_readable_after_a_copy_onto_its_version_changes_its_key(
    nodes: Nodes,
) -> None:
    body = os.urandom(300_000)
    with with_tls(nodes) as server:
        must(server.request(1, "PUT", key := f"{server.bucket()}/key", None, OLD_KEY, body))
        make_legacy(server, key)
        must(server.request(1, "GET", key, None, OLD_KEY))
        rotation = {"x-amz-copy-source": f"{key}?versionId=null", **SOURCE_KEY, **NEW_KEY}
        must(server.request(1, "PUT", key, {"versionId": "null"}, rotation))
        assert server.request(1, "GET", key, None, NEW_KEY).body == body
