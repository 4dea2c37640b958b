# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A signature is verified for the host, the account and the whole body that the handler uses."""

from __future__ import annotations

import socket
import ssl
import struct
from dataclasses import replace

import pytest
from botocore import auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from tests.server.regression.signed_requests import ROOT, SIGNERS, UPLOAD_SIGNERS, Request
from tests.server.regression.test_write_policies import account, statement
from tests.support.integrity import fixed_by
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.s3 import Response, Texts, must

pytestmark = pytest.mark.nightly
DOMAIN = "s3.example"
ONE = {
    "count": 1,
    "standalone": ["drive"],
    "environment": {"MINIO_DOMAIN": DOMAIN},
    "fails_on": "2.0.0",
}
UNSIGNED_CHUNKS = "STREAMING-UNSIGNED-PAYLOAD-TRAILER"


def send_as(nodes: Nodes, host: str, request: Request) -> Response:
    """Send a link to the node, with another Host header."""
    query = dict(request.query)
    return nodes.request(1, request.method, request.path, query, {"Host": host}, keys=None)


@fixed_by("signed-requests", **ONE)
def test_link_opens_only_its_bucket_under_any_host(nodes: Nodes) -> None:
    shared, private = nodes.bucket(), nodes.bucket()
    must(nodes.put(1, f"{shared}{private}/key", b"shared"))
    must(nodes.put(1, f"{private}/key", b"private"))
    link = SIGNERS["v2 link"](Request("GET", f"{shared}{private}/key"), nodes.address(1))
    host, below = f"{shared[1:]}.{DOMAIN}", replace(link, path=f"{private}/key")
    for spelling in (f"[{host}]:80", f"[{host}]", f"{host}.", host.upper()):
        assert send_as(nodes, spelling, below).body != b"private", spelling
    for spelling, request in ((host, below), (f"{host}:80", below), (f"minio.{DOMAIN}", link)):
        assert send_as(nodes, spelling, request).body == b"shared", spelling


@fixed_by("signed-requests", **ONE)
def test_parameter_does_not_stand_for_the_signed_host(nodes: Nodes) -> None:
    shared, private = nodes.bucket(), nodes.bucket()
    for bucket in (shared, private):
        must(nodes.put(1, f"{bucket}/key", bucket.encode()))
    host = f"{shared[1:]}.{DOMAIN}"
    link = SIGNERS["v4 link"](Request("GET", "/key", (("host", host),)), host)
    assert send_as(nodes, f"{private[1:]}.{DOMAIN}", link).status == 403
    assert send_as(nodes, host, link).body == shared.encode()


def put_by_http2(nodes: Nodes, target: str, headers: Texts, body: bytes) -> None:
    """Send an upload and wait for its response. Unlike HTTP/1.1, this keeps white space before a value."""

    def frame(kind: int, flags: int, stream: int, payload: bytes) -> bytes:
        return len(payload).to_bytes(3) + struct.pack("!BBI", kind, flags, stream) + payload

    def literal(text: str) -> bytes:
        high, low = divmod(len(text) - 127, 128)
        size = [len(text)] if high < 0 else [127, low | 128, high]
        return bytes(size) + text.encode()

    first = {":method": "PUT", ":scheme": "https", ":authority": nodes.address(1), ":path": target}
    fields = (first | dict(headers)).items()
    block = b"".join(b"\0" + literal(name.lower()) + literal(value) for name, value in fields)
    context = ssl._create_unverified_context()
    context.set_alpn_protocols(["h2"])
    host, port = nodes.address(1).split(":")
    with context.wrap_socket(socket.create_connection((host, int(port)), 30)) as link:
        link.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(4, 0, 0, b""))
        link.sendall(frame(1, 4, 1, block) + frame(0, 1, 1, body))
        with link.makefile("rb") as answer:
            while (head := answer.read(9))[3] != 1:
                answer.read(int.from_bytes(head[:3]))


@fixed_by("SN-2026-011", **ONE)
def test_signer_cannot_name_another_account_in_the_query(nodes: Nodes) -> None:
    folder = nodes.directory / "tls"
    options = {"certs": self_signed(folder / "certs"), "standalone": ["drive"]}
    with Nodes(folder, 1, executable=nodes.executable, **options) as server:
        bucket = server.bucket()
        keys = account(server, bucket, [statement("Allow", "s3:*", f"{bucket}/own")])
        link = SIGNERS["v4 link"](Request("PUT", bucket), server.address(1))
        of_root = (("X-Amz-Credential", dict(link.query)["X-Amz-Credential"]),)
        chunks = {"X-Amz-Content-SHA256": UNSIGNED_CHUNKS, "X-Amz-Decoded-Content-Length": "1"}
        # The verification ignores a space, by which the header looks like none of version 4.
        for key, query, space in (("own", (), ""), ("other", of_root, ""), ("other", of_root, " ")):
            target = Request("PUT", f"{bucket}/{key}", query).target
            sent = AWSRequest("PUT", f"{server.url(1)}{target}", chunks)
            auth.SigV4Auth(Credentials(*keys), "s3", "us-east-1").add_auth(sent)
            headers = dict(sent.headers) | {"Authorization": space + sent.headers["Authorization"]}
            put_by_http2(server, target, headers, b"1\r\na\r\n0\r\n\r\n\r\n")
        assert server.list(1, bucket).all("Key") == ["own"]


@fixed_by("incomplete-bodies", **ONE)
def test_upload_whose_trailer_ends_early_stores_nothing(nodes: Nodes) -> None:
    bucket, address = nodes.bucket(), nodes.address(1)
    for way in ("signed chunks and trailer", "unsigned chunks and trailer"):
        whole = UPLOAD_SIGNERS[way](Request("PUT", f"{bucket}/key", body=b"content"), address)
        start = whole.body.index(b"x-amz-checksum")
        cuts = [whole.body[:end] for end in range(start, len(whole.body))]
        for body in (*cuts, whole.body[:start] + b"\r\n\r\n"):
            assert replace(whole, body=body).send(address).status == 400, body[start:]
        assert nodes.list(1, bucket).all("Key") == []
        assert whole.send(address).status == 200
        must(nodes.delete(1, f"{bucket}/key"))


@fixed_by("conditions-see-used-values", **ONE)
def test_conditions_know_the_signature_of_each_upload(nodes: Nodes) -> None:
    bucket, address = nodes.bucket(), nodes.address(1)
    objects = f"{bucket}/*"
    signature = {"s3:signatureversion": "AWS4-HMAC-SHA256", "s3:authType": "REST-HEADER"}
    denials = [
        statement("Deny", "s3:PutObject", objects, StringEquals=signature),
        statement("Deny", "s3:PutObject", objects, NumericGreaterThanEquals={"s3:signatureAge": 0}),
    ]
    keys = account(nodes, bucket, [statement("Allow", "s3:*", "/*"), *denials])
    upload = Request("PUT", f"{bucket}/key", body=b"content")
    for way, sign in (UPLOAD_SIGNERS | SIGNERS).items():
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(ROOT, "access_key", keys[0])
            patch.setattr(ROOT, "secret_key", keys[1])
            signed = sign(upload, address)
        assert signed.send(address).status == (200 if "v2" in way else 403), way
