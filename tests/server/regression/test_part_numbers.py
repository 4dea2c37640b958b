# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An upload can skip part numbers. Each read by number, marker or range still gives the bytes and checksums that it names."""

from __future__ import annotations

import base64
import random
import zlib
from collections.abc import Iterator
from itertools import product
from pathlib import Path
from typing import Any

import pytest
from botocore.exceptions import BotoCoreError, ClientError

from tests.server.regression.test_integrity_backups import pull
from tests.server.regression.ways import customer_key
from tests.support.integrity import fixed_by
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.replicas import replicate
from tests.support.s3 import must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
ENVIRONMENT = {
    "MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}=",
    "MINIO_COMPRESSION_ENABLE": "on",
    "MINIO_COMPRESSION_ALLOW_ENCRYPTION": "on",
    "MINIO_COMPRESSION_EXTENSIONS": ".log",
}
ONE = {"count": 1, "standalone": ["drive"], "fails_on": "2.0.0", "environment": ENVIRONMENT}
NUMBERINGS = ((1, 2), (1, 3, 5), (2, 3, 10000), (7,))
# With its digest, because boto3 does not add that to GetObjectAttributes.
CUSTOMER = dict(
    zip(
        ("SSECustomerAlgorithm", "SSECustomerKey", "SSECustomerKeyMD5"),
        customer_key(b"k" * 32).values(),
        strict=True,
    )
)
# The key's extension, and the options of the upload.
FORMS = {
    "plain": (".bin", {}),
    "compressed": (".log", {}),
    "encrypted": (".bin", {"ServerSideEncryption": "AES256"}),
    "both": (".log", {"ServerSideEncryption": "aws:kms"}),
    "customer": (".bin", CUSTOMER),
}
Parts = dict[int, bytes]


def crc32(body: bytes) -> str:
    return base64.b64encode(zlib.crc32(body).to_bytes(4)).decode()


def contents(numbers: tuple[int, ...]) -> Parts:
    """Return parts that differ in bytes and in size. The last is small."""
    sizes = {number: (5 << 20) + number for number in numbers} | {numbers[-1]: 1000}
    return {n: (random.Random(n).randbytes(997) * 5400)[:size] for n, size in sizes.items()}


def upload(s3: Any, where: dict[str, Any], parts: Parts, **options: str) -> None:
    begun = s3.create_multipart_upload(**where | options, ChecksumAlgorithm="CRC32")
    where, done = where | {"UploadId": begun["UploadId"]}, []
    for number, body in parts.items():
        part = {"PartNumber": number, "ChecksumCRC32": crc32(body)}
        done.append(part | {"ETag": s3.upload_part(**where, **part, Body=body)["ETag"]})
    s3.complete_multipart_upload(**where, MultipartUpload={"Parts": done})


def read(s3: Any, **arguments: Any) -> tuple[bytes, str] | str:
    """Return the bytes and their checksum, or the name of the error."""
    try:
        answer = s3.get_object(**arguments)
        return answer["Body"].read(), answer.get("ChecksumCRC32", "")
    except ClientError as error:
        return error.response["Error"]["Code"]
    except BotoCoreError as error:
        return type(error).__name__


def misreads(s3: Any, where: dict[str, Any], parts: Parts, checksums: bool = True) -> Iterator[str]:
    """Yield each read of the object that gives something else than was uploaded."""
    whole = b"".join(parts.values())
    readable = parts if len(parts) > 1 else parts | {1: whole}
    for number in sorted({1, 2, 3, 4, *parts}):
        got, body = (
            read(s3, **where, PartNumber=number, ChecksumMode="ENABLED"),
            readable.get(number),
        )
        if got not in (
            [(body, crc32(body)), (body, crc32(body) * checksums)]
            if body
            else ["InvalidPartNumber"]
        ):
            yield f"part {number}"
        elif body and s3.head_object(**where, PartNumber=number)["ContentLength"] != len(body):
            yield f"size of part {number}"
    edge = 0
    for body in parts.values():
        edge += len(body)
        if read(s3, **where, Range=f"bytes={edge - 3}-{edge + 2}") != (
            whole[edge - 3 : edge + 3],
            "",
        ):
            yield f"range at {edge}"
    for marker in range(7):
        page = s3.get_object_attributes(
            **where, ObjectAttributes=["ObjectParts"], PartNumberMarker=marker, MaxParts=1
        )["ObjectParts"]
        rest = [(number, len(body)) for number, body in parts.items() if number > marker]
        listed = [(part["PartNumber"], part["Size"]) for part in page.get("Parts", ())]
        if (listed, page["IsTruncated"]) != (rest[:1], len(rest) > 1):
            yield f"attributes after {marker}"


@fixed_by("parts-by-number", gate=True, **ONE)
def test_read_by_part_number_gives_that_part(nodes: Nodes) -> None:
    where, wrong = {"Bucket": nodes.bucket()[1:], "Key": "key"}, {}
    for numbers in NUMBERINGS:
        upload(nodes.s3(), where, parts := contents(numbers))
        wrong[numbers] = list(misreads(nodes.s3(), where, parts))
    assert not any(wrong.values()), wrong


@fixed_by("parts-by-number", **ONE)
def test_compressed_encrypted_and_replicated_objects_keep_their_parts(
    nodes: Nodes, tmp_path: Path
) -> None:
    layout = {"certs": self_signed(tmp_path / "certs"), "standalone": ["drive"]}
    sites = {
        name: Nodes(tmp_path / name, 1, 1, 1, nodes.executable, ENVIRONMENT, **layout)
        for name in ("source", "replica")
    }
    with sites["source"] as source, sites["replica"] as replica:
        bucket, wrong = replicate(source, replica, options=["--insecure"]), {}
        clients = {name: site.s3() for name, site in sites.items()}
        for (form, (extension, options)), numbers in product(FORMS.items(), NUMBERINGS[1:]):
            where = {"Bucket": bucket[1:], "Key": f"{form}{numbers[0]}{extension}"}
            where |= CUSTOMER if form == "customer" else {}
            upload(clients["source"], where, parts := contents(numbers), **options)
            until("the replica", lambda key=where["Key"]: key in replica.list(1, bucket).all("Key"))
            for name, s3 in clients.items():
                wrong[form, numbers, name] = list(misreads(s3, where, parts, name == "source"))
    assert not {cell: reads for cell, reads in wrong.items() if reads}


@fixed_by("parts-by-number", passes_unpatched=True, **ONE)
def test_batch_job_pulls_an_object_with_any_part_numbers(nodes: Nodes) -> None:
    source, target = nodes.bucket(), nodes.bucket()
    objects = {str(numbers[-1]): contents(numbers) for numbers in (*NUMBERINGS, (2, 3))}
    objects["empty"] = {7: b""}
    for key, parts in objects.items():
        upload(nodes.s3(), {"Bucket": source[1:], "Key": key}, parts)
    assert pull(nodes, source, target)
    for key, parts in objects.items():
        assert crc32(nodes.get(1, f"{target}/{key}").body) == crc32(b"".join(parts.values())), key


@fixed_by("parts-by-number", gate=True, **ONE)
def test_markers_ranges_and_part_lists_name_numbers(nodes: Nodes) -> None:
    bucket, wrong = nodes.bucket(), []
    key, numbers = f"{bucket}/key", (2, 3, 7, 10000)
    query = {"uploadId": nodes.begin_upload(1, key)}
    etags = {n: must(nodes.upload_part(1, key, query["uploadId"], n, b"x")).etag for n in numbers}
    for marker, most in product((*range(9), 9999, 10000, 2**31, 2**63 - 1), (1, 2, 2**63 - 1)):
        page = nodes.get(
            1, key, **query, **{"part-number-marker": str(marker), "max-parts": str(most)}
        )
        rest = [str(number) for number in numbers if number > marker]
        if (page.all("PartNumber"), page.one("IsTruncated") == "true") != (
            rest[:most],
            len(rest) > most,
        ):
            wrong.append(("ListParts", marker, most))
    for listed in ((1,), (2, 2), (3, 2), (0,), (-1,), (10001,), (2**32 + 2,), (2**64 + 2,)):
        parts = "".join(
            f"<Part><PartNumber>{n}</PartNumber><ETag>{etags[2]}</ETag></Part>" for n in listed
        )
        body = f"<CompleteMultipartUpload>{parts}</CompleteMultipartUpload>".encode()
        if nodes.request(1, "POST", key, query, body=body).status != 400:
            wrong.append(("CompleteMultipartUpload", listed))
    for name in ("x-amz-max-parts", "x-amz-part-number-marker"):
        must(nodes.put(1, f"{bucket}/source", b""))
        asked = {"x-amz-object-attributes": "ObjectParts", name: "-1"}
        if nodes.request(1, "GET", f"{bucket}/source", {"attributes": ""}, asked).status != 400:
            wrong.append(name)
    ends = ("", 0, 1, 9, 10, 2**32, 2**63 - 1)
    for body in (b"", b"0123456789"):
        must(nodes.put(1, source := f"{bucket}/source", body))
        for first, last in list(product(ends, ends))[1:]:
            span = f"bytes={first}-{last}"
            meant = (
                body[-last:] * bool(last)
                if first == ""
                else body[first : None if last == "" else last + 1]
            )
            got = nodes.request(1, "GET", source, None, {"range": span})
            if (
                (got.status, got.body) != (206, meant)
                if meant
                else got.status not in (200, 416) or got.status == 200 and body
            ):
                wrong.append(("GET", len(body), span, got))
            headers = {"x-amz-copy-source": source, "x-amz-copy-source-range": span}
            copied = nodes.request(1, "PUT", key, query | {"partNumber": "1"}, headers)
            is_valid = "" not in (first, last) and first <= last < len(body)
            if copied.status not in ((200,) if is_valid else (400, 416)):
                wrong.append(("UploadPartCopy", len(body), span, copied))
    assert not wrong
