# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A signed request with one changed element gets an error, or has the effect that the signer asked for."""

from __future__ import annotations

import base64
import io
import re
import tarfile
from dataclasses import replace
from functools import cached_property

import pytest
import urllib3

from tests.server.regression.signed_requests import (
    SIGNERS,
    UPLOAD_SIGNERS,
    Request,
    changes,
    from_url,
    md5,
)
from tests.support.integrity import fixed_by
from tests.support.ldap import certificates
from tests.support.nodes import Nodes
from tests.support.s3 import TAGS, Response, must

pytestmark = pytest.mark.nightly

SERVER = {
    "count": 1,
    "standalone": ("drive",),
    "environment": {"MINIO_KMS_SECRET_KEY": f"minio:{'A' * 43}="},
}
BUCKET, KEY = "/signed", "/signed/key"
OBJECTS = ("key", "first", "other", "folder/below", "source", "source,1", "source,1\xa0")
# Parsers stop at the end of the document, before this.
PADDING = b" " * 70_000
LIST = b"<Delete><Object><Key>first</Key></Object></Delete>" + PADDING
VOLATILE = re.compile(r"<(LastModified|Internal|UploadId|ETag)>.*?</\1>")
ANSWERED = ("content-", "cache-", "expires", "x-amz-meta-", "x-amz-server-", "x-amz-storage-")


def archive() -> bytes:
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as tar:
        member = tarfile.TarInfo("member")
        member.size = 5
        tar.addfile(member, io.BytesIO(b"first"))
    return packed.getvalue() + PADDING


DESCRIBED = (("Content-Type", "image/png"), ("x-amz-meta-list", "a,b"))
EXTRACTED = (
    ("x-amz-meta-snowball-auto-extract", "true"),
    ("x-amz-meta-minio-snowball-prefix", "a,b"),
)
UPLOADS = {
    "upload": Request("PUT", KEY, (), DESCRIBED, b"first upload"),
    "archive": Request("PUT", f"{BUCKET}/archive", (), EXTRACTED, archive()),
}
OPERATIONS = {
    **UPLOADS,
    "download": Request("GET", KEY, (("response-content-type", "image/png"),)),
    "copy": Request("PUT", KEY, (), (("x-amz-copy-source", f"{BUCKET}/source,1"),)),
    "delete": Request("DELETE", f"{BUCKET}/folder"),
    "delete tags": Request("DELETE", KEY, (("tagging", ""),)),
    "set tags": Request("PUT", KEY, (("tagging", ""),), (), TAGS % b"first" + PADDING),
    "read the versioning": Request("GET", BUCKET, (("versioning", ""),)),
    "delete a list": Request(
        "POST",
        BUCKET,
        (("delete", ""),),
        (md5(LIST),),
        LIST,
    ),
}


class Bucket:
    """A bucket that returns to its first state after each request."""

    def __init__(self, nodes: Nodes) -> None:
        self.nodes, self.address = nodes, nodes.address(1)
        must(nodes.put(1, BUCKET, b""))
        for key in OBJECTS:
            self.fill(key)
        self.first = self.state()

    def fill(self, key: str) -> None:
        body = key.encode() * (OBJECTS.index(key) + 1)
        must(self.nodes.put(1, f"{BUCKET}/{key}", body, x_amz_tagging="kept=1"))

    @cached_property
    def listing(self) -> Request:
        query = (("list-type", "2"), ("metadata", "true"))
        return SIGNERS["v4 link"](Request("GET", BUCKET, query), self.address)

    def state(self) -> dict[str, list[str]]:
        """Return the size, metadata and tags of each object, and the ETag unless the object is encrypted."""
        found = {}
        for entry in must(self.listing.send(self.address)).all("Contents"):
            kept = entry if "ncryption" in entry else entry.replace("ETag>", "Hash>")
            parts = re.findall(r"<([^>/]+)>([^<]+)", VOLATILE.sub("", kept))
            found[dict(parts)["Key"]] = sorted(f"{name.lower()}={text}" for name, text in parts)
        return found

    def effect(self, request: Request) -> tuple[Response, dict[str, list[str] | None]]:
        """Return the response, and the objects that the request has changed."""
        response = request.send(self.address)
        now = self.state()
        changed = {
            key: now.get(key) for key in {*now, *self.first} if now.get(key) != self.first.get(key)
        }
        for key in changed:
            if key in self.first:
                self.fill(key)
            else:
                must(self.nodes.delete(1, f"{BUCKET}/{key}"))
        return response, changed

    def faults(self, name: str, signed: Request) -> list[str]:
        """Return the changes of a request that have an effect of their own."""
        response, meant = self.effect(signed)
        if response.status not in (200, 204):
            return [f"{name}: the unchanged request gets {response}"]
        found = []
        for change, request in changes(signed):
            answer, changed = self.effect(request)
            refused = answer.status not in range(200, 400) or b"<Error>" in answer.body
            if changed if refused else (told(answer), changed) != (told(response), meant):
                found.append(f"{name}, {change}: {answer}, changes {sorted(changed)}")
        return found


def told(response: Response) -> tuple[object, ...]:
    headers = {name: text for name, text in response.headers.items() if name.startswith(ANSWERED)}
    headers.pop("content-length", None)
    return response.status, headers, VOLATILE.sub("", response.body.decode(errors="replace"))


def check(nodes: Nodes, signers: dict, operations: dict[str, Request]) -> None:
    bucket = Bucket(nodes)
    faults = [
        fault
        for way, sign in signers.items()
        for name, request in operations.items()
        for fault in bucket.faults(f"{way}, {name}", sign(request, bucket.address))
    ]
    assert not faults, "\n".join(faults)


@fixed_by("signed-requests", fails_on="2.0.0", gate=True, **SERVER)
def test_changed_v2_link_has_no_other_effect(nodes: Nodes) -> None:
    check(nodes, {"v2 link": SIGNERS["v2 link"]}, OPERATIONS)


@pytest.mark.parametrize("way", [way for way in SIGNERS if way != "v2 link"])
@fixed_by("signed-requests", fails_on="2.0.0", **SERVER)
def test_changed_request_has_no_other_effect(nodes: Nodes, way: str) -> None:
    check(nodes, {way: SIGNERS[way]}, OPERATIONS)


@fixed_by("signed-requests", fails_on="2.0.0", **SERVER)
def test_changed_upload_has_no_other_effect(nodes: Nodes) -> None:
    check(nodes, UPLOAD_SIGNERS, {"upload": UPLOADS["upload"]})


@fixed_by("signed-requests", fails_on="2.0.0", **SERVER)
def test_changed_form_has_no_other_effect(nodes: Nodes) -> None:
    def form(version: str) -> Request:
        fields = {"Content-Type": "image/png", "x-amz-meta-list": "a,b"}
        conditions = [["starts-with", "$Content-Type", "image/"], {"x-amz-meta-list": "a,b"}]
        client = nodes.s3(signature_version=version)
        signed = client.generate_presigned_post(BUCKET[1:], "key", fields, conditions)
        return Request("POST", BUCKET, body=b"form", fields=tuple(signed["fields"].items()))

    bucket = Bucket(nodes)
    faults = [
        fault for version in ("s3", "s3v4") for fault in bucket.faults(version, form(version))
    ]
    assert not faults, "\n".join(faults)


@fixed_by("signed-requests", fails_on="2.0.0", gate=True, **SERVER)
def test_default_links_of_boto3_work_as_they_are(nodes: Nodes) -> None:
    """boto3 signs headers and writes them into the link, also the token of temporary credentials."""
    must(nodes.put(1, BUCKET, b""))
    session = nodes.s3(service="sts").assume_role(
        RoleArn="arn:x:x:x:x:role/any", RoleSessionName="aa"
    )
    keys = session["Credentials"]
    client = nodes.endpoint().boto3(keys["AccessKeyId"], keys["SecretAccessKey"])
    client._request_signer._credentials.token = keys["SessionToken"]

    def follow(method: str, operation: str, body: bytes = b"", **options: object) -> Response:
        url = client.generate_presigned_url(operation, {"Bucket": BUCKET[1:], **options})
        assert "AWSAccessKeyId=" in url
        response = from_url(method, url, (), body).send(nodes.address(1))
        assert response.status in (200, 204), f"{operation}: {response}"
        return response

    stored = {"ContentType": "image/png", "Metadata": {"a": "b c"}, "Tagging": "tag=1"}
    follow("PUT", "put_object", b"content", Key="a b", ServerSideEncryption="AES256", **stored)
    read = follow("GET", "get_object", Key="a b", ResponseContentDisposition='inline; name="a b"')
    names = ("content-type", "x-amz-meta-a", "x-amz-tagging-count", "x-amz-server-side-encryption")
    assert [read.headers.get(name) for name in names] == ["image/png", "b c", "1", "AES256"]
    upload = {"Key": "parts", "UploadId": nodes.begin_upload(1, f"{BUCKET}/parts")}
    follow("PUT", "upload_part", b"part", PartNumber=1, **upload)
    follow("DELETE", "abort_multipart_upload", **upload)
    follow("POST", "create_multipart_upload", Key="parts")
    follow("DELETE", "delete_object", Key="a b")


@fixed_by("signed-requests", passes_unpatched=True, **SERVER)
def test_v2_link_takes_http_headers_in_its_query(nodes: Nodes) -> None:
    """AWS's SDK for JavaScript, in version 2, writes them there and does not sign them."""
    must(nodes.put(1, BUCKET, b""))
    url = nodes.s3().generate_presigned_url("put_object", {"Bucket": BUCKET[1:], "Key": "key"})
    for name in ("Cache-Control", "Content-Disposition", "Content-Encoding", "Content-Language"):
        assert from_url("PUT", f"{url}&{name}=a", (), b"x").send(nodes.address(1)).status == 200
        assert nodes.request(1, "HEAD", KEY).headers[name.lower()] == "a"


@fixed_by("signed-requests", passes_unpatched=True, gate=True, **SERVER)
def test_headers_of_browsers_and_proxies_need_no_signature(nodes: Nodes) -> None:
    must(nodes.put(1, BUCKET, b""))
    proxied = (
        ("X-Forwarded-For", "192.0.2.1"),
        ("X-Forwarded-For", "192.0.2.2"),
        ("X-Amzn-Trace-Id", "Root=1"),
        ("X-Oracle1-Administration", "1"),
        ("Origin", "https://example.com"),
    )
    # Version 2 has always signed these.
    only_v4 = (("X-Amz-Cf-Id", "a"), ("X-Amz-User-Agent", "a"), ("X-Amz-Acl", "public-read"))
    for way, sign in SIGNERS.items():
        added = proxied + only_v4 * way.startswith("v4")
        for request, own, status in (
            (Request("PUT", KEY, body=b"content"), (("Cache-Control", "no-cache"),), 200),
            (Request("GET", KEY), (("Range", "bytes=1-2"), ("If-None-Match", '"other"')), 206),
        ):
            signed = sign(request, nodes.address(1))
            sent = replace(signed, headers=signed.headers + added + own)
            assert sent.send(nodes.address(1)).status == status, way


@fixed_by("signed-requests", fails_on="2.0.0", **SERVER)
def test_unsigned_customer_key_opens_an_object_but_encrypts_none(nodes: Nodes) -> None:
    certs = nodes.directory / "certs"
    (certs / "CAs").mkdir(parents=True)
    certificates(certs)
    for made, name in (
        ("ca.crt", "CAs/ca.crt"),
        ("server.crt", "public.crt"),
        ("server.key", "private.key"),
    ):
        (certs / made).rename(certs / name)
    prefix, key = "x-amz-server-side-encryption-customer-", bytes(32)
    headers = {
        f"{prefix}algorithm": "AES256",
        f"{prefix}key": base64.b64encode(key).decode(),
        f"{prefix}key-md5": md5(key)[1],
    }
    layout = {"executable": nodes.executable, "certs": certs, "standalone": ("drive",)}
    with (
        Nodes(nodes.directory / "tls", 1, **layout) as server,
        urllib3.PoolManager(
            cert_reqs="CERT_REQUIRED",
            ca_certs=str(certs / "CAs/ca.crt"),
            ssl_context=urllib3.util.create_urllib3_context(verify_flags=0),
        ) as web,
    ):
        must(server.put(1, BUCKET, b""))
        client = server.s3(signature_version="s3v4")

        def follow(method: str, operation: str, **options: object) -> int:
            names = {"Bucket": BUCKET[1:], "Key": "key", **options}
            url = client.generate_presigned_url(operation, names)
            return web.request(method, url, b"content" * (method == "PUT"), headers=headers).status

        assert follow("PUT", "put_object") == 400
        assert follow("PUT", "put_object", SSECustomerAlgorithm="AES256") == 200
        assert follow("GET", "get_object") == 200
        upload = must(server.request(1, "POST", KEY, {"uploads": ""}, headers)).one("UploadId")
        assert follow("PUT", "upload_part", UploadId=upload, PartNumber=1) == 200
