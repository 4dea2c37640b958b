# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Archives, ZIP files and fan-out uploads are verified to their end, and cost bounded memory."""

from __future__ import annotations

import base64
import bz2
import contextlib
import gzip
import hashlib
import io
import os
import tarfile
import time
import zipfile
import zlib
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from tests.server.regression import ways
from tests.server.regression.floods import MIB, Meter
from tests.server.regression.signed_requests import UPLOAD_SIGNERS, Request
from tests.server.regression.test_select import query
from tests.server.regression.test_write_policies import ONE, SERVER, account, statement
from tests.server.regression.ways import TAGGING, UNPACK, Write, packed
from tests.support.builds import released
from tests.support.integrity import fixed_by
from tests.support.nodes import OPTIONAL_APIS, Nodes
from tests.support.replicas import other_site, replicate
from tests.support.s3 import LEGAL_HOLD, must
from tests.support.waiting import SetupError, until

pytestmark = pytest.mark.nightly
EXTRACT = {"x-minio-extract": "true"}


def overwrite(nodes: Nodes, bucket: str) -> Write:
    must(nodes.put(1, f"{bucket}/key", b"old"))
    return Write(nodes, bucket, "key", b"new", nodes.bucket())


@fixed_by("signed-requests", **ONE)
def test_trailer_of_a_padded_archive_is_compared(nodes: Nodes) -> None:
    bucket, address = nodes.bucket(), nodes.address(1)
    archive = packed("key", b"first") + bytes(100_000)
    upload = Request("PUT", f"{bucket}/all.tar", (), tuple(UNPACK.items()), archive)
    signed = UPLOAD_SIGNERS["unsigned chunks and trailer"](upload, address)
    assert replace(signed, body=signed.body.replace(b"first", b"other")).send(address).status == 400
    assert signed.send(address).etag == f'"{hashlib.md5(archive).hexdigest()}"'


@fixed_by("bounded-requests", **ONE | {"environment": OPTIONAL_APIS | {"GOMAXPROCS": "32"}})
def test_bzip2_archive_costs_bounded_memory(nodes: Nodes) -> None:
    """A block of 40 bytes can have 40 MiB. The server skips a member of an unknown type."""
    bucket, meter, skipped = nodes.bucket(), Meter(nodes), tarfile.TarInfo("skipped")
    skipped.type, skipped.size = b"Z", 8 * 40 * MIB
    parts = skipped.tobuf(), bytes(40 * MIB), packed("key", b"member")
    start, block, end = map(bz2.compress, parts)
    archive = start + 8 * block + end
    meter.holds("bzip2", lambda: nodes.put(1, f"{bucket}/all.tar", archive, **UNPACK))
    must(nodes.put(1, f"{bucket}/all.csv", 8 * block))
    reads = "<CompressionType>BZIP2</CompressionType><CSV/>"
    meter.holds(
        "Select", lambda: query(nodes, f"{bucket}/all.csv", "select count(*) from s3object", reads)
    )
    assert (meter.faults, nodes.get(1, f"{bucket}/key").body) == ([], b"member")


@fixed_by("one-check-for-every-way", **ONE)
def test_member_with_invalid_tags_is_refused(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for tags in ("a=1&a=2", "a=%zz", "&".join(f"{number}=1" for number in range(11))):
        archive = packed("key", b"member", {TAGGING: tags})
        assert nodes.put(1, f"{bucket}/all.tar", archive, **UNPACK).status == 400, tags
    assert nodes.list(1, bucket).all("Key") == []


@fixed_by("one-check-for-every-way", **ONE)
def test_invalid_tags_of_an_earlier_build_stop_no_replication(nodes: Nodes) -> None:
    def settled() -> bool:
        found = nodes.request(1, "HEAD", f"{bucket}/key")
        return found.headers.get("x-amz-replication-status") != "PENDING"

    with other_site(nodes) as site:
        bucket, own = replicate(nodes, site, locked=True), nodes.executable
        nodes.restart(released("2.0.0"))
        archive = packed("key", b"member", {TAGGING: "a=1&a=2"})
        must(nodes.put(1, f"{bucket}/all.tar", archive, **UNPACK))
        until("the replica", settled)
        nodes.restart(own)
        nodes.set(1, f"{bucket}/key", "legal-hold", LEGAL_HOLD)
        with contextlib.suppress(SetupError):
            until("the hold", settled, 20)
        assert site.get(1, f"{bucket}/key", **{"legal-hold": ""}).one("Status") == "ON"


@fixed_by("one-check-for-every-way", passes_unpatched=True, **SERVER)
def test_concurrent_members_are_authorized_one_by_one(nodes: Nodes) -> None:
    bucket, names = nodes.bucket(), [f"{kind}/{n:03}" for n in range(100) for kind in ("a", "b")]
    denial = statement("Deny", "s3:PutObject", f"{bucket}/b/*")
    keys = account(nodes, bucket, [statement("Allow", "s3:*", "/*"), denial])
    with tarfile.open(fileobj=(archive := io.BytesIO()), mode="w") as tar:
        for name in names:
            tar.addfile(tarfile.TarInfo(name))
    headers = UNPACK | {"x-amz-meta-minio-snowball-ignore-errors": "true"}
    sent = nodes.request(1, "PUT", f"{bucket}/a.tar", None, headers, archive.getvalue(), keys=keys)
    assert (sent.status, nodes.list(1, bucket).all("Key")) == (403, names[::2])


@fixed_by("bounded-requests", **ONE)
def test_large_zip_index_stays_out_of_the_metadata(nodes: Nodes) -> None:
    names = [base64.b32encode(os.urandom(30_000)).decode() for _ in range(200)]
    with zipfile.ZipFile(buffer := io.BytesIO(), "w") as archive:
        for name in (*names, "member"):
            archive.writestr(name, "text")
    must(nodes.put(1, path := f"{nodes.bucket()}/a.zip", buffer.getvalue(), **EXTRACT))
    assert nodes.request(1, "GET", f"{path}/member", None, EXTRACT).body == b"text"
    assert (nodes.file(1, path) / "xl.meta").stat().st_size < MIB


@fixed_by("one-check-for-every-way", **ONE)
def test_failed_entry_of_a_fan_out_sends_no_event(nodes: Nodes) -> None:
    """Its event had no bucket, and so reached the listeners of all buckets."""
    watched, write = nodes.bucket(), overwrite(nodes, nodes.bucket())
    query = {"events": "s3:ObjectCreated:*", "ping": "1", "prefix": "", "suffix": ""}
    with nodes.send(1, "GET", watched, query, timeout=20) as stream:
        heard = stream.recv(65536)
        form = ways.signed_form(write, None, {})
        assert ways.send_form(write, form, {"key": "fine"}, {"key": "secret" * 50}) == 400
        must(nodes.put(1, f"{watched}/last", b"x"))
        while b'"last"' not in heard:
            heard += stream.recv(65536) or b'"last" is missing'
    assert nodes.list(1, write.bucket).all("Key") == ["fine", "key"]
    assert b"secret" not in heard and b"missing" not in heard


@fixed_by("one-check-for-every-way", **ONE)
def test_entry_of_a_fan_out_that_asks_for_retention_is_refused(nodes: Nodes) -> None:
    write = overwrite(nodes, nodes.bucket(locked=True))
    entry = {"key": "key", "retention": "COMPLIANCE", "retainUntil": "2090-01-01T00:00:00Z"}
    assert ways.send_form(write, ways.signed_form(write, None, {}), entry) == 501


@fixed_by("one-check-for-every-way", **ONE)
def test_gzip_archive_may_have_a_name_and_a_header_checksum(nodes: Nodes) -> None:
    """The fix is in the library pgzip."""
    bucket, plain = nodes.bucket(), gzip.compress(packed("key", b"member"))
    header = plain[:3] + b"\x0a" + plain[4:10] + b"all.tar\0"
    archive = header + zlib.crc32(header).to_bytes(4, "little")[:2] + plain[10:]
    assert nodes.put(1, f"{bucket}/all.tgz", archive, **UNPACK).status == 200
    assert nodes.get(1, f"{bucket}/key").body == b"member"


def zip_of(*names: str) -> bytes:
    with zipfile.ZipFile(buffer := io.BytesIO(), "w") as archive:
        for name in names:
            archive.writestr(name, "text")
    return buffer.getvalue()


def members(nodes: Nodes, bucket: str, key: str) -> list[str]:
    listing = nodes.request(1, "GET", bucket, {"list-type": "2", "prefix": f"{key}/"}, EXTRACT)
    return [name.removeprefix(f"{key}/") for name in listing.all("Key")]


@fixed_by("one-check-for-every-way", **ONE)
def test_index_of_an_encrypted_zip_file_is_encrypted(nodes: Nodes) -> None:
    bucket, archive = nodes.bucket(), zip_of("secret-name")
    for kind in ("AES256", "aws:kms"):
        for way in ("list", "put", "GET", "HEAD"):
            path = f"{bucket}/{(key := f'{kind[:3]}-{way}.zip')}"
            headers = {ways.ENCRYPTION: kind} | (EXTRACT if way == "put" else {})
            must(nodes.put(1, path, archive, **headers))
            if way.isupper():
                must(nodes.request(1, way, f"{path}/secret-name", None, EXTRACT))
            assert members(nodes, bucket, key) == ["secret-name"]
            stored = (nodes.file(1, path) / "xl.meta").read_bytes()
            assert b"zip-enc" in stored and b"secret-name" not in stored, key
            assert nodes.request(1, "GET", f"{path}/secret-name", None, EXTRACT).body == b"text"


@fixed_by("one-check-for-every-way", **ONE)
def test_zip_index_is_not_stored_on_a_newer_object(nodes: Nodes) -> None:
    """The index of many files takes long enough to build for an upload to overtake it."""
    bucket, old = nodes.bucket(), zip_of(*map(str, range(60_000)))
    with ThreadPoolExecutor(1) as thread:
        for delay in range(0, 100, 10):
            must(nodes.put(1, f"{bucket}/a.zip", old))
            listing = thread.submit(members, nodes, bucket, "a.zip")
            time.sleep(delay / 1000)
            must(nodes.put(1, f"{bucket}/a.zip", zip_of("new")))
            assert listing.result()
            assert members(nodes, bucket, "a.zip")[:2] == ["new"]


@fixed_by("one-check-for-every-way", **ONE | {"environment": {"MINIO_COMPRESSION_ENABLE": "on"}})
def test_compressed_member_gets_the_range_index_of_an_upload(nodes: Nodes) -> None:
    def index(key: str) -> bytes:
        stored = (nodes.file(1, f"{bucket}/{key}") / "xl.meta").read_bytes()
        rest = stored.split(b"PartIdx\x91\xc4")[1]  # MessagePack: one string, and its length.
        return rest[: 1 + rest[0]]

    bucket, body = nodes.bucket(), b"".join(b"%09d\n" % n for n in range(MIB))
    must(nodes.put(1, f"{bucket}/upload.txt", body))
    must(nodes.put(1, f"{bucket}/all.tar", packed("member.txt", body), **UNPACK))
    assert index("member.txt") == index("upload.txt")
    tail = nodes.request(1, "GET", f"{bucket}/member.txt", None, {"Range": "bytes=-25"})
    assert tail.body == body[-25:]


@fixed_by("bounded-requests", **ONE)
def test_fan_out_of_a_form_with_many_fields_is_limited(nodes: Nodes) -> None:
    """Each entry is checked with a copy of the form."""

    def send(fields: int, entries: int) -> int:
        form = ways.signed_form(write, None, {})
        form["fields"] |= {f"x-ignore-{number}": "" for number in range(fields)}
        return ways.send_form(write, form, *[{"key": "key"}] * entries)

    write = overwrite(nodes, nodes.bucket())
    assert (send(900, 600), send(900, 3)) == (400, 200)
