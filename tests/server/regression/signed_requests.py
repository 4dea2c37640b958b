# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Raw requests in each way to sign, and every change of one of their elements."""

from __future__ import annotations

import base64
import hashlib
import socket
import zlib
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import partial
from urllib.parse import quote, unquote, urlsplit

import botocore.session
from botocore import auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from tests.support.endpoint import ROOT_USER
from tests.support.s3 import Response, receive

Pairs = tuple[tuple[str, str], ...]
ROOT = Credentials(*ROOT_USER)
CHUNKS = "STREAMING-AWS4-HMAC-SHA256-PAYLOAD"
BOUNDARY = "boundary-of-the-form"
# Valid values for the elements that have no list of values in the model of S3, and MinIO's own elements.
VALUES = {
    "x-amz-copy-source": "/signed/source",
    "x-amz-meta-added": "added",
    "x-amz-meta-snowball-auto-extract": "true",
    "x-amz-meta-minio-snowball-prefix": "elsewhere",
    "x-amz-server-side-encryption": "AES256",
    "x-amz-server-side-encryption-aws-kms-key-id": "minio",
    "x-amz-storage-class": "REDUCED_REDUNDANCY",
    "x-amz-tagging": "added=1",
    "x-amz-metadata-directive": "REPLACE",
    "x-amz-tagging-directive": "REPLACE",
    "x-minio-force-delete": "true",
    "x-minio-meta-added": "added",
    "x-minio-source-etag": "0" * 32,
    "x-minio-source-mtime": "2020-01-01T00:00:00Z",
}
OWN_PARAMETERS = ("events", "lambdaArn", "metadata", "replication-check", "replication-metrics")


@dataclass(frozen=True)
class Request:
    """A request as it is sent. The query is not yet encoded. With `fields`, the body is the file of a form."""

    method: str
    path: str
    query: Pairs = ()
    headers: Pairs = ()
    body: bytes = b""
    fields: Pairs = ()

    @property
    def target(self) -> str:
        pairs = (
            quote(name, safe="") + (f"={quote(value, safe='')}" if value else "")
            for name, value in self.query
        )
        return f"{self.path}?{'&'.join(pairs)}".removesuffix("?")

    def send(self, address: str) -> Response:
        headers, body = [("Host", address), *self.headers], self.body
        if self.fields:
            start = f"--{BOUNDARY}\r\nContent-Disposition: form-data; name="
            text = "".join(f'{start}"{name}"\r\n\r\n{value}\r\n' for name, value in self.fields)
            body = f'{text}{start}"file"; filename="f"\r\n\r\n'.encode() + body
            body += f"\r\n--{BOUNDARY}--\r\n".encode()
            headers.append(("Content-Type", f"multipart/form-data; boundary={BOUNDARY}"))
        lines = [f"{self.method} {self.target} HTTP/1.1", f"Content-Length: {len(body)}"]
        lines += [f"{name}: {value}" for name, value in headers]
        host, port = address.split(":")
        connection = socket.create_connection((host, int(port)), 30)
        connection.sendall("\r\n".join([*lines, "", ""]).encode() + body)
        return receive(connection, self.method)


def from_url(method: str, url: str, headers: Pairs = (), body: bytes = b"") -> Request:
    parts = urlsplit(url)
    pairs = (pair.partition("=") for pair in parts.query.split("&") if pair)
    query = tuple((unquote(name), unquote(value)) for name, _sign, value in pairs)
    return Request(method, parts.path, query, headers, body)


def md5(body: bytes) -> tuple[str, str]:
    return "Content-MD5", base64.b64encode(hashlib.md5(body).digest()).decode()


def _signed(signer: auth.BaseSigner, request: Request, address: str) -> Request:
    is_link = isinstance(signer, auth.SigV4QueryAuth | auth.HmacV1QueryAuth)
    url, body = f"http://{address}{request.target}", b"" if is_link else request.body
    sent = AWSRequest(request.method, url, dict(request.headers), body)
    signer.add_auth(sent)
    # A link has its expiry in the query, and its holder sends no date.
    headers = tuple(pair for pair in sent.headers.items() if not (is_link and pair[0] == "Date"))
    return from_url(request.method, sent.url, headers, request.body)


def _with_md5(signer: auth.BaseSigner) -> Callable[[Request, str], Request]:
    def sign(request: Request, address: str) -> Request:
        digest = (md5(request.body),) if request.body else ()
        return _signed(signer, replace(request, headers=request.headers + digest), address)

    return sign


def _chunked(kind: str) -> Callable[[Request, str], Request]:
    def sign(request: Request, address: str) -> Request:
        crc = base64.b64encode(zlib.crc32(request.body).to_bytes(4)).decode()
        trailer = f"x-amz-checksum-crc32:{crc}" if kind.endswith("TRAILER") else ""
        headers = {
            **dict(request.headers),
            "X-Amz-Content-SHA256": kind,
            "X-Amz-Decoded-Content-Length": str(len(request.body)),
            **({"X-Amz-Trailer": "x-amz-checksum-crc32"} if trailer else {}),
        }
        sent = AWSRequest(request.method, f"http://{address}{request.target}", headers)
        signer = auth.SigV4Auth(ROOT, "s3", "us-east-1")
        signer.add_auth(sent)
        last = sent.headers["Authorization"][-64:]

        def link(algorithm: str, *parts: bytes) -> str:
            nonlocal last
            lines = [algorithm, sent.context["timestamp"], signer.credential_scope(sent), last]
            lines += [hashlib.sha256(part).hexdigest() for part in parts]
            last = signer.signature("\n".join(lines), sent)
            return last

        body, is_signed = b"", kind.startswith(CHUNKS)
        for chunk in (request.body, b""):
            extension = f";chunk-signature={link(CHUNKS[10:], b'', chunk)}" * is_signed
            body += f"{len(chunk):x}{extension}\r\n".encode() + chunk + b"\r\n" * bool(chunk)
        if trailer and is_signed:
            signature = link("AWS4-HMAC-SHA256-TRAILER", f"{trailer}\n".encode())
            trailer += f"\r\nx-amz-trailer-signature:{signature}"
        body += f"{trailer}\r\n".encode() * bool(trailer) + b"\r\n"
        return replace(request, headers=tuple(sent.headers.items()), body=body)

    return sign


def _link_with_hash(request: Request, address: str) -> Request:
    digest = hashlib.sha256(request.body).hexdigest()
    signer = auth.S3SigV4QueryAuth(ROOT, "s3", "us-east-1")
    signer.payload = lambda _request: digest
    query = (*request.query, ("X-Amz-Content-Sha256", digest))
    return _signed(signer, replace(request, query=query), address)


SIGNERS = {
    "v4 header": partial(_signed, auth.S3SigV4Auth(ROOT, "s3", "us-east-1")),
    "v4 link": _with_md5(auth.S3SigV4QueryAuth(ROOT, "s3", "us-east-1")),
    "v2 header": _with_md5(auth.HmacV1Auth(ROOT)),
    "v2 link": _with_md5(auth.HmacV1QueryAuth(ROOT)),
}
# Only for uploads.
UPLOAD_SIGNERS = {
    "v4 link with a hash": _link_with_hash,
    "signed chunks": _chunked(CHUNKS),
    "signed chunks and trailer": _chunked(f"{CHUNKS}-TRAILER"),
    "unsigned chunks and trailer": _chunked("STREAMING-UNSIGNED-PAYLOAD-TRAILER"),
}


def _elements() -> tuple[dict[str, str], dict[str, str]]:
    """Return the headers and the parameters that the model of S3 or MinIO know, each with a value."""
    model = botocore.session.get_session().get_service_model("s3")
    found: dict[str, dict[str, str]] = {"header": {}, "querystring": {}}
    for operation in map(model.operation_model, model.operation_names):
        for name, value in from_url("", operation.http["requestUri"]).query:
            found["querystring"][name] = value
        for member in operation.input_shape.members.values() if operation.input_shape else ():
            if (place := member.serialization.get("location")) in found:
                values = getattr(member, "enum", None) or ["1"]
                found[place][member.serialization["name"]] = values[0]
    headers = {name.lower(): value for name, value in found["header"].items()} | VALUES
    return headers, found["querystring"] | dict.fromkeys(OWN_PARAMETERS, "true")


HEADERS, PARAMETERS = _elements()
# The holder of a link may add the headers of HTTP itself, and ask for checksums.
INSTRUCTIONS = {
    name: value
    for name, value in HEADERS.items()
    if name.startswith(("x-amz-", "x-minio-")) and "checksum" not in name
}


def _changed_pairs(pairs: Pairs, additions: dict[str, str]) -> Iterator[tuple[str, Pairs]]:
    present = {name.lower() for name, _value in pairs}
    for name, value in additions.items():
        if name.lower() not in present:
            yield f"add {name}", ((name, value), *pairs)
    for at, (name, value) in enumerate(pairs):
        other = VALUES.get(name.lower(), "text/html")
        first, comma, rest = value.partition(",")
        variants = {
            "drop": (),
            "alter": ((name, other),),
            "re-case": ((name.swapcase(), value),),
            "repeat before": ((name, other), (name, value)),
            "repeat after": ((name, value), (name, other)),
            "repeat in another case": ((name, value), (name.swapcase(), other)),
            "hide": (("x", f"&{name}={value}"),),
            **({"split": ((name, first), (name, rest))} if comma else {}),
        }
        # Stored values may end with any character, and the signature ignores white space there.
        if name.lower() in ("x-amz-copy-source", "x-amz-meta-minio-snowball-prefix"):
            variants["pad"] = ((name, f"{value}\N{NO-BREAK SPACE}"),)
        for change, new in variants.items():
            yield f"{change} {name}", pairs[:at] + new + pairs[at + 1 :]


# Anybody can add these as headers. Version 2 cannot sign them in the query either, where SDKs put them.
OPEN_IN_V2 = ("cache-control", "content-disposition", "content-encoding", "content-language")


def changes(request: Request) -> Iterator[tuple[str, Request]]:
    """Yield each change of one element of a signed request, with its description."""
    for change, headers in _changed_pairs(request.headers, INSTRUCTIONS):
        yield f"header: {change}", replace(request, headers=headers)
    stored = {name: "1" for name in HEADERS if not name.startswith("x-")} | VALUES
    other_case = {name.title(): "text/html" for name in PARAMETERS if name.startswith("response-")}
    in_query = {name: text for name, text in stored.items() if name not in OPEN_IN_V2}
    is_v2 = "AWSAccessKeyId" in dict(request.query) or any(
        text.startswith("AWS ") for _name, text in request.headers
    )
    for additions in (PARAMETERS | (in_query if is_v2 else stored), other_case):
        for change, query in _changed_pairs(request.query, additions):
            if additions is not other_case or change.startswith("add"):
                yield f"query: {change}", replace(request, query=query)
    for at, (name, value) in enumerate(request.headers):
        headers = request.headers[:at] + request.headers[at + 1 :]
        query = tuple(pair for pair in request.query if pair[0] != name.lower())
        moved = replace(request, headers=headers, query=(*query, (name.lower(), value)))
        yield f"header: move {name} to the query", moved
    if request.fields:
        for change, fields in _changed_pairs(request.fields, INSTRUCTIONS | stored):
            yield f"field: {change}", replace(request, fields=fields)
        yield (
            "field: list a second type",
            replace(request, fields=tuple(_second_type(*pair) for pair in request.fields)),
        )
    elif request.body:
        announced = (
            ("X-Amz-Content-Sha256", "STREAMING-UNSIGNED-PAYLOAD-TRAILER"),
            ("X-Amz-Decoded-Content-Length", "5"),
        )
        chunks = b"5\r\nother\r\n0\r\n\r\n\r\n"
        yield (
            "body: replace by unsigned chunks",
            replace(request, headers=announced + request.headers, body=chunks),
        )
        for change, body in _changed_bodies(request.body):
            if body != request.body:
                yield f"body: {change}", replace(request, body=body)


def _second_type(name: str, value: str) -> tuple[str, str]:
    return name, f"{value},text/html" if name == "Content-Type" else value


def _changed_bodies(body: bytes) -> Iterator[tuple[str, bytes]]:
    yield "alter", body.replace(b"first", b"other")
    yield "drop", b""
    yield "cut", body[: len(body) // 2]
    start, name, rest = body.partition(b"x-amz-checksum-crc32:")
    if name:
        line, _end, after = rest.partition(b"\r\n")
        yield "drop the trailer", start + b"\r\n"
        yield "alter the trailer", start + name + b"AAAAAA==\r\n" + after
        yield "re-case the trailer", start + name.upper() + rest
        yield "repeat the trailer", start + name + line + b"\n" + name + b"AAAAAA==\r\n" + after
        yield "add a trailer", start + b"x-amz-tagging:added=1\n" + name + rest
