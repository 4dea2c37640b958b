# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a request expands to or claims has a limit, and the largest legitimate requests fit."""

from __future__ import annotations

import contextlib
import functools
import hmac
import http.server
import io
import json
import re
import socket
import struct
import tarfile
import threading
import time
import zipfile
from collections.abc import Callable, Iterator
from typing import Any
from urllib.parse import urlencode

import pytest
import requests
from cryptography.hazmat.primitives.asymmetric import padding
from cryptography.hazmat.primitives.hashes import SHA256

from ansible_collections.oracle1.minio.plugins.module_utils._api.crypto import encrypt
from tests.server.regression.exploits.logins import PROVIDERS_KEY, Provider, log_in
from tests.server.regression.exploits.site import token
from tests.server.regression.floods import MIB, Body, Meter, signed
from tests.server.regression.test_bounds_routes import ALL_APIS, FIELD, FORM, LARGE_BODIES
from tests.server.regression.test_console_api import Console
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must, receive

pytestmark = pytest.mark.nightly

ADMIN = "/minio/admin/v3"
ONE_NODE: dict[str, Any] = {"count": 1, "drives": 4, "environment": ALL_APIS}
TRAILER = "STREAMING-UNSIGNED-PAYLOAD-TRAILER"
CHUNKED = {
    "Content-Encoding": "aws-chunked",
    "X-Amz-Decoded-Content-Length": "1",
    "X-Amz-Trailer": "x-amz-checksum-crc32",
}
# Go collects garbage often, and logs each time how many MB remain.
LOGGED_HEAP = {"GOGC": "20", "GODEBUG": "gctrace=1"}
TEXT = "a" * 100_000


def long_query(count: int) -> dict[str, str]:
    """The server takes 32 KiB for each value."""
    return {f"x-amz-meta-{number}": "a" * 30_000 for number in range(count)}


def zipped(files: dict[str, bytes], repeats: int = 1) -> bytes:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for name, content in files.items():
            with archive.open(name, "w") as file:
                for _repeat in range(repeats):
                    file.write(content)
    return packed.getvalue()


def post_form(nodes: Nodes, bucket: str, fields: dict[str, str], file: bytes = b"1") -> int:
    conditions = [["starts-with", f"${name}", ""] for name in fields if "fanout" not in name]
    client = nodes.s3(signature_version="s3v4")
    form = client.generate_presigned_post(bucket[1:], "${filename}", fields, conditions)
    with requests.Session() as session:
        session.trust_env = False
        return session.post(form["url"], form["fields"], files={"file": file}).status_code


def endless_trailer(meter: Meter, bucket: str) -> int:
    headers = signed("PUT", f"{meter.nodes.url(1)}{bucket}/key", CHUNKED, ROOT_USER, TRAILER)
    body = Body("trailer", 256 * MIB, b"1\r\na\r\n0\r\n", b"a")
    return meter.send(meter.nodes.address(1), "PUT", f"{bucket}/key", headers, body).status


def trailer_with_broken_framing(meter: Meter, bucket: str) -> int:
    """Every further read of such a body fails, but not with the end of the file."""
    address = meter.nodes.address(1)
    headers = signed("PUT", f"http://{address}{bucket}/key", CHUNKED, ROOT_USER, TRAILER)
    lines = [f"PUT {bucket}/key HTTP/1.1", f"Host: {address}", "Transfer-Encoding: chunked"]
    lines += [f"{name}: {value}" for name, value in headers.items()]
    link = socket.create_connection(("127.0.0.1", int(address.partition(":")[2])), 10)
    link.sendall("\r\n".join([*lines, "", "9", "1\r\na\r\n0\r\n", "no size", ""]).encode())
    return receive(link).status


def archive_with_large_metadata(meter: Meter, bucket: str) -> int:
    packed, member = io.BytesIO(), tarfile.TarInfo("member")
    member.pax_headers = {"minio.metadata.X-Amz-Meta-A": TEXT}
    with tarfile.open(fileobj=packed, mode="w") as archive:
        archive.addfile(member)
    extract = {"X-Amz-Meta-Snowball-Auto-Extract": "true"}
    return meter.nodes.request(1, "PUT", f"{bucket}/a.tar", None, extract, packed.getvalue()).status


def zip_that_claims_many_files(meter: Meter, bucket: str) -> int:
    size, files = 64 * MIB, 2_000_000
    record = struct.pack("<4sQHHIIQQQQ", b"PK\6\6", 44, 45, 45, 0, 0, files, files, 0, size)
    locator = struct.pack("<4sIQI", b"PK\6\7", 0, size, 1)
    end = struct.pack("<4sHHHHIIH", b"PK\5\6", 0, 0, 0xFFFF, 0xFFFF, 0, 0xFFFFFFFF, 0)
    must(meter.nodes.put(1, f"{bucket}/a.zip", bytes(size) + record + locator + end))
    browse = {"x-minio-extract": "true"}
    return meter.nodes.request(1, "GET", f"{bucket}/a.zip/file", None, browse).status


def job_with_aliases(bucket: str) -> bytes:
    """3,000 rules that each have the same 3,000 tags."""
    tags = ",".join(["{key: a, value: b}"] + ["*t"] * 3000).replace("{", "&t {", 1)
    rules = ",".join([f"&r {{type: object, tags: [{tags}]}}"] + ["*r"] * 3000)
    return f"expire: {{apiVersion: v1, bucket: {bucket[1:]}, rules: [{rules}]}}".encode()


def padded_policy(size: int) -> str:
    statement = {"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::*"}
    return "{" + " " * size + json.dumps({"Version": "2012-10-17", "Statement": [statement]})[1:]


def assume_role(nodes: Nodes, policy: str) -> int:
    try:
        nodes.s3(service="sts", parameter_validation=False).assume_role(Policy=policy)
    except nodes.s3().exceptions.ClientError as error:
        return int(error.response["ResponseMetadata"]["HTTPStatusCode"])
    return 200


def admin(nodes: Nodes, method: str, path: str, body: bytes = b"", **query: str) -> Response:
    return nodes.request(1, method, f"{ADMIN}/{path}", query, body=body)


# Each case returns the status of its response.
EXCESSES: dict[str, Callable[[Meter, str], int]] = {
    "endless trailer": endless_trailer,
    "trailer with broken framing": trailer_with_broken_framing,
    "metadata in an archive": archive_with_large_metadata,
    "metadata in a form": lambda m, b: post_form(m.nodes, b, {"x-amz-meta-a": TEXT}),
    "metadata in a query": lambda m, b: m.nodes.request(1, "PUT", f"{b}/key", long_query(3)).status,
    "repeated header": lambda m, b: (
        m.nodes.request(1, "GET", b, None, {"A": "a\r\nA: " + TEXT}, keys=None).status
    ),
    "long fan-out list": lambda m, b: (
        m.nodes.request(
            1,
            "POST",
            b,
            None,
            {"Content-Type": FORM},
            FIELD % b"x-minio-fanout-list" + b"{}" * 2_000_000,
            keys=None,
        ).status
    ),
    "ZIP that claims many files": zip_that_claims_many_files,
    "session policy": lambda m, _b: assume_role(m.nodes, padded_policy(500_000)),
    "new access key": lambda m, _b: (
        admin(
            m.nodes, "PUT", "add-service-account", encrypt(b" " * 2 * MIB + b"{}", ROOT_USER[1])
        ).status
    ),
    "packed accounts": lambda m, _b: (
        admin(
            m.nodes, "PUT", "import-iam", zipped({"iam-assets/users.json": b" " * MIB}, 513)
        ).status
    ),
    "packed bucket settings": lambda m, b: (
        admin(
            m.nodes,
            "PUT",
            "import-bucket-metadata",
            zipped({f"{b[1:]}/quota.json": b" " * MIB}, 17),
        ).status
    ),
    "aliases in a batch job": lambda m, b: (
        admin(m.nodes, "POST", "start-job", job_with_aliases(b)).status
    ),
    "block of a speed test": lambda m, _b: (
        admin(m.nodes, "POST", "speedtest/drive", blocksize=str(1 << 46), filesize="1").status
    ),
    "threads of a speed test": lambda m, _b: (
        admin(m.nodes, "POST", "speedtest", concurrent="-1", size="0", duration="1s").status
    ),
}


@fixed_by("bounded-requests", fails_on="2.0.0", gate=True, **ONE_NODE)
def test_anonymous_login_form_is_not_held_in_memory(nodes: Nodes) -> None:
    meter = Meter(nodes)
    for body in LARGE_BODIES:
        headers = {"Content-Type": body.content_type}
        meter.holds(
            body.name, functools.partial(meter.send, nodes.address(1), "POST", "/", headers, body)
        )
    assert not meter.faults


@fixed_by("bounded-requests", fails_on="2.0.0", gate=True, **ONE_NODE)
def test_input_that_expands_or_claims_too_much_is_rejected(nodes: Nodes) -> None:
    meter, bucket = Meter(nodes), nodes.bucket()
    statuses: dict[str, int] = {}

    def run(name: str) -> None:
        statuses[name] = EXCESSES[name](meter, bucket)

    for name in EXCESSES:
        if meter.holds(name, functools.partial(run, name)) and statuses[name] != 400:
            meter.faults.append(f"{name}: status {statuses[name]}")
    assert not meter.faults, "\n".join(meter.faults)


@fixed_by("bounded-requests", fails_on="2.0.0", count=1, drives=4, environment=LOGGED_HEAP)
def test_requests_for_absent_buckets_do_not_stay_in_memory(nodes: Nodes) -> None:
    def heap_after(numbers: range) -> int:
        for number in numbers:
            must(nodes.get(1, f"/absent-{number}/key", **long_query(30)), 404)
        return int(re.findall(r"->(\d+) MB", nodes.log(1))[-1])

    before = heap_after(range(10))
    assert heap_after(range(10, 60)) - before < 25


@fixed_by("bounded-requests", fails_on="2.0.0")
def test_size_that_a_node_states_reserves_no_memory(nodes: Nodes) -> None:
    meter, secret = Meter(nodes), ROOT_USER[1].encode()
    bearer = token(
        "HS512", lambda text: hmac.digest(secret, text, "sha512"), accessKey=ROOT_USER[0]
    )
    file = {"vol": "probe", "fp": "absent"}
    for method, call, query in (
        ("GET", "rfile", {**file, "offset": "0", "length": str(1 << 36)}),
        ("POST", "dvers", {**file, "tvers": str(1 << 30)}),
    ):
        headers = {"Authorization": f"Bearer {bearer}", "X-Minio-Time": str(time.time_ns())}
        path = f"/minio/storage{nodes.drive(1)}/v63/{call}"
        meter.holds(
            call, functools.partial(nodes.request, 1, method, path, query, headers, keys=None)
        )
    assert not meter.faults


@fixed_by("bounded-requests", passes_unpatched=True, gate=True, consoles=True, **ONE_NODE)
def test_largest_legitimate_requests_fit(nodes: Nodes) -> None:
    bucket, large = nodes.bucket(), bytes(20 * MIB)
    assert nodes.put(1, f"{bucket}/large", large).status == 200
    assert post_form(nodes, bucket, {"x-amz-meta-a": "a" * 8000}, large) == 204
    assert assume_role(nodes, padded_policy(20_000)) == 200
    # Without TLS, mc sends the checksum in a signed trailer.
    (nodes.directory / "file").write_bytes(large)
    nodes.mc(1, "cp", "--checksum", "crc32c", str(nodes.directory / "file"), f"s3{bucket}/trailer")

    keys = [(f"{number:03}" + ("&quot;" * 250 + "/") * 4 + "a", "null") for number in range(1000)]
    assert len(nodes.delete_all(1, bucket, keys).all("Deleted")) == 1000

    # The response names a part that was never uploaded, so the whole list has been parsed.
    upload = nodes.begin_upload(1, f"{bucket}/parts")
    assert nodes.upload_part(1, f"{bucket}/parts", upload, 1, large).status == 200
    sums = "".join(
        f"\n    <Checksum{name}>{'A' * 43}=</Checksum{name}>"
        for name in ("CRC32", "CRC32C", "CRC64NVME", "SHA1", "SHA256")
    )
    parts = "".join(
        f"<Part><PartNumber>{number}</PartNumber><ETag>&quot;{'0' * 32}&quot;</ETag>{sums}</Part>"
        for number in range(1, 10_001)
    )
    body = f"<CompleteMultipartUpload>{parts}</CompleteMultipartUpload>".encode()
    completed = nodes.request(1, "POST", f"{bucket}/parts", {"uploadId": upload}, body=body)
    assert completed.one("Code") == "InvalidPart"

    tags = [{"Key": f"{number}" * 128, "Value": "v" * 256} for number in range(10)]
    rule = {"Status": "Enabled", "Expiration": {"Days": 9}}
    rules = [
        {**rule, "Filter": {"And": {"Prefix": f"{n:01000}", "Tags": tags}}} for n in range(1000)
    ]
    nodes.s3().put_bucket_lifecycle_configuration(
        Bucket=bucket[1:], LifecycleConfiguration={"Rules": rules}
    )
    exported = must(admin(nodes, "GET", "export-bucket-metadata", bucket=bucket[1:])).body
    imported = admin(nodes, "PUT", "import-bucket-metadata", exported)
    assert imported.status == 200
    assert b'"error"' not in imported.body

    # As large as the accounts of a backup with 60,000 objects.
    accounts = io.BytesIO()
    with zipfile.ZipFile(accounts, "w") as archive:
        archive.writestr("iam-assets/policies.json", b"{" + b" " * 60_000 * 1000 + b"}")
    assert admin(nodes, "PUT", "import-iam-v2", accounts.getvalue()).status == 200

    must(nodes.put(1, f"{bucket}/a.zip", zipped({f"{n}": b"file" for n in range(70_000)})))
    browse = {"x-minio-extract": "true"}
    assert nodes.request(1, "GET", f"{bucket}/a.zip/69999", None, browse).body == b"file"

    console, files = Console(nodes), {str(len(large)): ("name", large)}
    path = f"buckets{bucket}/objects/upload?{urlencode({'prefix': 'from-console'})}"
    assert console.call("POST", path, files=files).ok
    assert nodes.get(1, f"{bucket}/from-console").body == large


class ProviderWithOtherKeys(Provider):
    keys = [
        {"kty": "AKP", "alg": "ML-DSA-65", "kid": "post-quantum", "pub": "AAAA"},
        {"kty": "EC", "crv": "secp256k1", "kid": "other-curve", "x": "AAAA", "y": "AAAA"},
        {"kty": "OKP", "crv": "X25519", "use": "enc", "kid": "for-encryption", "x": "AAAA"},
        *Provider.keys,
    ]


@contextlib.contextmanager
def restarted_with(nodes: Nodes, provider: type[Provider]) -> Iterator[Callable[..., str]]:
    """Restart the nodes with an OIDC provider. Yield a function that logs in with further claims."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), provider) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}"
        nodes.environment["MINIO_IDENTITY_OPENID_CLIENT_ID"] = "app"
        nodes.environment["MINIO_IDENTITY_OPENID_CONFIG_URL"] = (
            f"{url}/.well-known/openid-configuration"
        )
        nodes.restart()

        def attempt(**claims: Any) -> str:
            claims |= {"iss": url, "aud": "app", "sub": "somebody", "policy": "readonly"}
            proof = token(
                "RS256",
                lambda text: PROVIDERS_KEY.sign(text, padding.PKCS1v15(), SHA256()),
                "its-own",
                **claims,
            )
            return log_in(nodes.url(1), "Web", WebIdentityToken=proof)

        try:
            yield attempt
        finally:
            server.shutdown()


@fixed_by("unknown-oidc-keys", fails_on="2.0.0", gate=True, **ONE_NODE)
def test_node_serves_users_although_the_provider_has_keys_of_unknown_types(nodes: Nodes) -> None:
    user = ("alice", "a-secret-of-hers")
    nodes.mc(1, "admin", "user", "add", "s3", *user)
    nodes.mc(1, "admin", "policy", "attach", "s3", "readwrite", "--user", user[0])
    with restarted_with(nodes, ProviderWithOtherKeys) as attempt:
        statuses = (nodes.request(1, "GET", "/probe", keys=user).status for _try in range(4))
        assert 200 in statuses
        assert attempt() == "AccessKeyId"


@fixed_by("bounded-requests", fails_on="2.0.0", **ONE_NODE)
def test_token_of_the_provider_has_a_limit_above_a_thousand_groups(nodes: Nodes) -> None:
    with restarted_with(nodes, Provider) as attempt:
        assert attempt(groups=[f"group-{number:030}" for number in range(1000)]) == "AccessKeyId"
        assert "larger than" in attempt(text=TEXT * 5)
