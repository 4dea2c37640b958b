# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of an upload: which are listed, which end up in the object, and what they cost."""

from __future__ import annotations

import os
import select
import socket

import pytest

from tests.server.regression.test_integrity_uploads import begin, upload_file, uploads_of
from tests.server.regression.test_quotas import limit
from tests.server.regression.test_s3_uploads import complete, crc32, part
from tests.support.drives import missed
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import must, receive
from tests.support.waiting import SetupError

pytestmark = pytest.mark.nightly


@fixed_by("multipart-parts-by-majority", fails_on="2.0.0")
def test_parts_that_a_completion_omits_leave_the_drives(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    upload = nodes.begin_upload(1, key)
    sent = {n: must(nodes.upload_part(1, key, upload, n, b"part %d" % n)) for n in (1, 2, 10, 20)}
    must(complete(nodes, key, upload, part(sent[2], 2)))
    for node in nodes.all:
        assert [file.name for file in nodes.file(node, key).glob("*/*")] == ["part.2"]
    assert nodes.get(2, key).body == b"part 2"


@fixed_by("multipart-parts-by-majority", fails_on="2.0.0")
def test_part_without_a_quorum_is_not_listed_as_empty(nodes: Nodes) -> None:
    key, upload, _etag = begin(nodes)
    with missed(nodes, uploads_of(key), 1):
        must(nodes.upload_part(1, key, upload, 1, b"replaced"))
    upload_file(nodes, 2, key, "part.1.meta").unlink()
    must(nodes.upload_part(1, key, upload, 2, b"whole"))
    page = must(nodes.get(2, key, uploadId=upload, **{"max-parts": "1"}))
    assert (page.all("PartNumber"), page.one("IsTruncated")) == (["2"], "false")


@fixed_by(
    "multipart-parts-by-majority",
    fails_on="2.0.0",
    count=1,
    drives=4,
    standalone=["drive"],
    environment=NO_SCANNER,
)
def test_part_on_half_of_the_drives_is_listed_every_time(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    upload = nodes.begin_upload(1, key)
    must(nodes.upload_part(1, key, upload, 1, b"whole"))
    for drive in (1, 2):
        next(nodes.drive(1, drive).glob(".minio.sys/multipart/*/*/*/part.1.meta")).unlink()
    assert {nodes.get(1, key, uploadId=upload).one("Size") for _round in range(60)} == {"5"}


@fixed_by("one-pool-per-object", count=1, drives=2, standalone=["a", "b"])
def test_part_that_is_sent_again_waits_for_the_completion_in_any_pool(nodes: Nodes) -> None:
    bucket, first, second = nodes.bucket(), os.urandom(1000), os.urandom(1000)
    for number in range(60):
        must(nodes.put(1, key := f"{bucket}/{number}", b"x"))
        if (nodes.drive(1, pool=2) / key[1:]).exists():
            break
    else:
        raise SetupError("no object in the second pool")
    upload = nodes.begin_upload(1, key)
    parts = part(nodes.upload_part(1, key, upload, 1, first))
    body = f"<CompleteMultipartUpload>{parts}</CompleteMultipartUpload>"
    query = {"uploadId": upload}
    again = nodes.send(1, "PUT", key, query | {"partNumber": "1"}, body=second, only=1)
    # The completion waits for the key with its parts checked.
    with nodes.hold_lock(key):
        assert not answers(again, 1)
        completion = nodes.send(1, "POST", key, query, body=body.encode())
        assert not answers(completion, 2)
        again.sendall(second[1:])
        answers(again, 2)
    must(receive(completion))
    assert nodes.get(1, key).body == first
    assert receive(again).status == 404


def answers(connection: socket.socket, seconds: float) -> bool:
    return bool(select.select([connection], [], [], seconds)[0])


@fixed_by("computed-checksums", fails_on="2.0.0")
def test_empty_upload_has_the_checksum_of_no_bytes(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    kind = {"x-amz-checksum-algorithm": "CRC32", "x-amz-checksum-type": "FULL_OBJECT"}
    upload = must(nodes.request(1, "POST", key, {"uploads": ""}, kind)).one("UploadId")
    parts = part(must(nodes.upload_part(1, key, upload, 1, b"")))
    assert complete(nodes, key, upload, parts, x_amz_checksum_crc32=crc32(b"")).status == 200
    stored = nodes.request(2, "HEAD", key, None, {"x-amz-checksum-mode": "ENABLED"})
    assert stored.headers.get("x-amz-checksum-crc32") == crc32(b"")


@fixed_by("s3-details", fails_on="2.0.0")
def test_list_of_parts_names_the_storage_class(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    for name in ("STANDARD", "REDUCED_REDUNDANCY", "STANDARD_IA"):
        begun = must(nodes.request(1, "POST", key, {"uploads": ""}, {"x-amz-storage-class": name}))
        assert nodes.get(2, key, uploadId=begun.one("UploadId")).one("StorageClass") == name


@fixed_by("exact-quotas")
def test_copied_range_needs_room_only_for_itself(nodes: Nodes) -> None:
    source, key = f"{nodes.bucket()}/source", f"{limit(nodes, nodes.bucket(), 1000)}/key"
    must(nodes.put(1, source, bytes(5000)))
    query = {"uploadId": nodes.begin_upload(1, key), "partNumber": "1"}
    for last, status in ((1999, 400), (499, 200)):
        headers = {"x-amz-copy-source": source, "x-amz-copy-source-range": f"bytes=0-{last}"}
        assert nodes.request(1, "PUT", key, query, headers).status == status
