# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the security patches in patches/current.

Each exploit must fail on the patched server and succeed on the upstream server. Legitimate requests must still
work on the patched server.
"""

from __future__ import annotations

import base64
import contextlib
import datetime
import hashlib
import hmac
import http.server
import io
import itertools
import json
import os
import re
import subprocess
import tarfile
import tempfile
import threading
import time
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Callable
from urllib.parse import quote, urlencode

import boto3
import pytest
import requests
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.client import Config
from botocore.credentials import Credentials
from botocore.exceptions import ClientError
from conftest import (
    ACCESS_KEY,
    KMS_KEY,
    ROOT,
    SECRET_KEY,
    Directory,
    Server,
    binary,
    cluster,
    eventually,
    free_port,
    running,
    start,
)
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.hashes import SHA256
from minio import MinioAdmin
from minio.credentials import StaticProvider
from minio.error import MinioAdminException
from test_identity import Discovery

Who = tuple[str, str]
ROOT_USER: Who = (ACCESS_KEY, SECRET_KEY)
UNSIGNED = "STREAMING-UNSIGNED-PAYLOAD-TRAILER"
KEY, WRONG = ({"SSECustomerAlgorithm": "AES256", "SSECustomerKey": letter * 32} for letter in "kw")
BYPASS = {"X-Amz-Bypass-Governance-Retention": "true"}
CHOSEN = "00000000-0000-0000-0000-000000000001"
# Replication headers with which an ordinary client can make an object unreadable on unpatched
# MinIO.
SEALED = {
    f"X-Minio-Replication-Server-Side-Encryption-{name}": value
    for name, value in {
        "Sealed-Key": "eA==",
        "Seal-Algorithm": "DAREv2-HMAC-SHA256",
        "Iv": "eA==",
    }.items()
}


def may(
    *actions: str, on: tuple[str, ...] = (), effect: str = "Allow", **condition: dict[str, str]
) -> dict[str, Any]:
    statement: dict[str, Any] = {
        "Effect": effect,
        "Action": [action if ":" in action else f"s3:{action}" for action in actions],
    }
    return {
        **statement,
        **({"Resource": [f"arn:aws:s3:::{name}" for name in on]} if on else {}),
        **({"Condition": condition} if condition else {}),
    }


def later(seconds: float = 0) -> datetime.datetime:
    return datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds)


def chunked(body: bytes) -> bytes:
    return b"%x\r\n" % len(body) + body + b"\r\n0\r\n\r\n\r\n"


def archive(name: str, body: bytes, **headers: str) -> bytes:
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w", format=tarfile.PAX_FORMAT) as tar:
        member = tarfile.TarInfo(name)
        member.size, member.mtime, member.pax_headers = len(body), int(time.time()), headers
        tar.addfile(member, io.BytesIO(body))
    return packed.getvalue()


UNPACK = {"X-Amz-Meta-Snowball-Auto-Extract": "true"}


class Site:
    """A running server with TLS, a KMS and a console, and helpers to send requests to it."""

    def __init__(self, folder: Path, corrections: list[str], directory: Directory) -> None:
        self.folder, self.directory = folder, directory
        self.executable = binary("", "minio", corrections)
        certs = folder / "certs"
        certs.mkdir(parents=True)
        subprocess.run(
            [
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-days",
                "2",
                "-subj",
                "/CN=localhost",
                "-addext",
                "subjectAltName=DNS:localhost,IP:127.0.0.1",
                "-keyout",
                str(certs / "private.key"),
                "-out",
                str(certs / "public.crt"),
            ],
            check=True,
            capture_output=True,
        )
        console = free_port()
        self.process, port = start(
            folder,
            4,
            certs=certs,
            executable=self.executable,
            MINIO_BROWSER="on",
            MINIO_CONSOLE_ADDRESS=f"127.0.0.1:{console}",
            MINIO_KMS_SECRET_KEY=f"{KMS_KEY}:{base64.b64encode(bytes(range(32))).decode()}",
        )
        self.url, self.console, self.host = (
            f"https://localhost:{port}",
            f"https://localhost:{console}",
            f"localhost:{port}",
        )
        # The URL at which MinIO's web console reaches the S3 API.
        self.inside = f"https://127.0.0.1:{port}"
        self.ca, self.numbers = str(certs / "public.crt"), itertools.count(1)
        self.root = self.s3()

    def s3(self, who: Who = ROOT_USER, url: str = "") -> Any:
        return boto3.client(
            "s3",
            endpoint_url=url or self.url,
            aws_access_key_id=who[0],
            aws_secret_access_key=who[1],
            region_name="us-east-1",
            verify=self.ca,
            config=Config(
                signature_version="s3v4",
                s3={"addressing_style": "path"},
                retries={"max_attempts": 1},
            ),
        )

    def admin(self, who: Who = ROOT_USER) -> MinioAdmin:
        import urllib3

        return MinioAdmin(
            endpoint=self.host,
            credentials=StaticProvider(*who),
            http_client=urllib3.PoolManager(ca_certs=self.ca),
        )

    def bucket(self, **options: Any) -> str:
        name = f"bucket-{next(self.numbers)}"
        self.root.create_bucket(Bucket=name, **options)
        return name

    def user(self, *statements: dict[str, Any]) -> Who:
        name = f"user-{next(self.numbers)}"
        admin = self.admin()
        admin.user_add(name, f"{name}-secret")
        with tempfile.NamedTemporaryFile("w", suffix=".json") as policy:
            json.dump({"Version": "2012-10-17", "Statement": statements}, policy)
            policy.flush()
            admin.policy_add(f"policy-{name}", policy.name)
        admin.policy_set(f"policy-{name}", user=name)
        return name, f"{name}-secret"

    def owner(self, bucket: str, *more: dict[str, Any]) -> Who:
        """Create a user with all permissions on one bucket except s3:ReplicateObject."""
        return self.user(
            may("*", on=(bucket, f"{bucket}/*")),
            may("ReplicateObject", on=(f"{bucket}/*",), effect="Deny"),
            *more,
        )

    def signed(
        self,
        method: str,
        path: str,
        who: Who = ROOT_USER,
        headers: dict[str, str] | None = None,
        body: bytes = b"",
        unsigned: dict[str, str] | None = None,
    ) -> requests.Response:
        """Send a signed request. The headers in `unsigned` are added after signing."""
        asked = AWSRequest(
            method,
            self.url + path,
            data=body,
            headers={"X-Amz-Content-Sha256": hashlib.sha256(body).hexdigest(), **(headers or {})},
        )
        SigV4Auth(Credentials(*who), "s3", "us-east-1").add_auth(asked)
        return self.plain(method, path, {**dict(asked.headers), **(unsigned or {})}, body)

    def plain(
        self, method: str, path: str, headers: dict[str, str] | None = None, body: bytes = b""
    ) -> requests.Response:
        url = path if path.startswith("https") else self.url + path
        return requests.request(
            method, url, headers=headers or {}, data=body, verify=self.ca, timeout=60
        )

    def scope(self) -> str:
        """Return the X-Amz-Credential value of the root user. An attacker can know it, because any presigned URL reveals it."""
        return f"{ACCESS_KEY}/{later():%Y%m%d}/us-east-1/s3/aws4_request"

    def read(self, bucket: str, key: str, who: Who = ROOT_USER, **more: Any) -> bytes | None:
        try:
            return self.s3(who).get_object(Bucket=bucket, Key=key, **more)["Body"].read()
        except (
            Exception
        ):  # A damaged object can break the connection, which raises many kinds of errors.
            return None

    def locked(self, bucket: str, key: str, mode: str = "GOVERNANCE") -> str:
        return self.root.put_object(
            Bucket=bucket,
            Key=key,
            Body=b"locked",
            ObjectLockMode=mode,
            ObjectLockRetainUntilDate=later(90),
        ).get("VersionId", "")

    def another(self) -> Path:
        folder = self.folder / f"another-{next(self.numbers)}"
        folder.mkdir()
        return folder

    def key_of(self, who: Who, **options: Any) -> Who:
        """Create a service account and return its credentials."""
        made = json.loads(self.admin(who).add_service_account(**options))["credentials"]
        return made["accessKey"], made["secretKey"]


@pytest.fixture(scope="module")
def corrected(tmp_path_factory: pytest.TempPathFactory, directory: Directory) -> Iterator[Site]:
    site = Site(tmp_path_factory.mktemp("corrected"), ["all"], directory)
    yield site
    site.process.kill()


@pytest.fixture(scope="module")
def upstream(tmp_path_factory: pytest.TempPathFactory, directory: Directory) -> Iterator[Site]:
    site = Site(tmp_path_factory.mktemp("upstream"), [], directory)
    yield site
    site.process.kill()


# The exploits by name. Each function returns whether its attack succeeded.
EXPLOITS: dict[str, Callable[[Site], bool]] = {}
LEGITIMATE: dict[str, Callable[[Site], None]] = {}


def exploit(name: str) -> Callable[[Callable[[Site], bool]], None]:
    return lambda function: EXPLOITS.__setitem__(name, function)


def legitimate(name: str) -> Callable[[Callable[[Site], None]], None]:
    return lambda function: LEGITIMATE.__setitem__(name, function)


# -- signatures -----------------------------------------------------------------------------------


@exploit("CVE-2026-41145 an upload with a credential in its URL and no signature is accepted")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.plain(
        "PUT",
        f"/{bucket}/key?X-Amz-Credential={quote(site.scope(), safe='')}",
        {
            "X-Amz-Content-Sha256": UNSIGNED,
            "X-Amz-Decoded-Content-Length": "8",
            "X-Amz-Date": f"{later():%Y%m%dT%H%M%SZ}",
        },
        chunked(b"harmless"),
    )
    return site.read(bucket, "key") is not None


@legitimate("CVE-2026-41145 signed and anonymous uploads with a trailing checksum")
def _(site: Site) -> None:
    bucket = site.bucket()
    site.root.put_object(Bucket=bucket, Key="signed", Body=b"1", ChecksumAlgorithm="CRC32")
    everybody = {
        "Version": "2012-10-17",
        "Statement": [{**may("PutObject", on=(f"{bucket}/*",)), "Principal": "*"}],
    }
    site.root.put_bucket_policy(Bucket=bucket, Policy=json.dumps(everybody))
    site.plain(
        "PUT",
        f"/{bucket}/anonymous",
        {"X-Amz-Content-Sha256": UNSIGNED, "X-Amz-Decoded-Content-Length": "2"},
        chunked(b"22"),
    ).raise_for_status()
    assert [site.read(bucket, key) for key in ("signed", "anonymous")] == [b"1", b"22"]


@exploit("CVE-2026-40344 a Snowball archive with a wrong signature is extracted")
def _(site: Site) -> bool:
    bucket, body = site.bucket(), archive("member", b"harmless")
    site.plain(
        "PUT",
        f"/{bucket}/x.tar",
        {
            **UNPACK,
            "X-Amz-Content-Sha256": UNSIGNED,
            "X-Amz-Decoded-Content-Length": str(len(body)),
            "X-Amz-Date": f"{later():%Y%m%dT%H%M%SZ}",
            "Authorization": f"AWS4-HMAC-SHA256 Credential={site.scope()}, SignedHeaders=host, Signature=00",
        },
        body,
    )
    return site.read(bucket, "member") is not None


@legitimate("CVE-2026-40344 a correctly signed Snowball archive")
def _(site: Site) -> None:
    bucket = site.bucket()
    site.signed(
        "PUT", f"/{bucket}/x.tar", headers=UNPACK, body=archive("member", b"1")
    ).raise_for_status()
    assert site.read(bucket, "member") == b"1"


def signature(day: str, text: str) -> str:
    key = b"AWS4" + SECRET_KEY.encode()
    for part in (day, "us-east-1", "s3", "aws4_request"):
        key = hmac.new(key, part.encode(), hashlib.sha256).digest()
    return hmac.new(key, text.encode(), hashlib.sha256).hexdigest()


@exploit("SN-2026-023 an upload's signed headers are accepted a day later")
def _(site: Site) -> bool:
    bucket, date = site.bucket(), f"{later(-86400):%Y%m%dT%H%M%SZ}"
    headers = {
        "host": site.host,
        "x-amz-content-sha256": UNSIGNED,
        "x-amz-date": date,
        "x-amz-decoded-content-length": "8",
    }
    names, scope = ";".join(headers), f"{date[:8]}/us-east-1/s3/aws4_request"
    asked = "\n".join(
        [
            "PUT",
            f"/{bucket}/key",
            "",
            *(f"{name}:{value}" for name, value in headers.items()),
            "",
            names,
            UNSIGNED,
        ]
    )
    signed = signature(
        date[:8],
        "\n".join(["AWS4-HMAC-SHA256", date, scope, hashlib.sha256(asked.encode()).hexdigest()]),
    )
    site.plain(
        "PUT",
        f"/{bucket}/key",
        {
            **headers,
            "Authorization": f"AWS4-HMAC-SHA256 Credential={ACCESS_KEY}/{scope}, SignedHeaders={names}, Signature={signed}",
        },
        chunked(b"harmless"),
    )
    return site.read(bucket, "key") is not None


def delete_by_url(
    site: Site, bucket: str, hashed: str, sent: str, space: bytes = b""
) -> requests.Response:
    """Presign a bulk delete of the object `hashed`, then send it with a body that deletes the object `sent` instead."""
    bodies = [
        space + f"<Delete><Object><Key>{key}</Key></Object></Delete>".encode()
        for key in (hashed, sent)
    ]
    date, digest = f"{later():%Y%m%dT%H%M%SZ}", hashlib.sha256(bodies[0]).hexdigest()
    scope, names = f"{date[:8]}/us-east-1/s3/aws4_request", "host;x-amz-content-sha256"
    query = "&".join(
        f"{quote(name, safe='')}={quote(value, safe='')}"
        for name, value in sorted(
            {
                "X-Amz-Algorithm": "AWS4-HMAC-SHA256",
                "X-Amz-Credential": f"{ACCESS_KEY}/{scope}",
                "X-Amz-Date": date,
                "X-Amz-Expires": "60",
                "X-Amz-SignedHeaders": names,
                "delete": "",
            }.items()
        )
    )
    asked = "\n".join(
        [
            "POST",
            f"/{bucket}",
            query,
            f"host:{site.host}",
            f"x-amz-content-sha256:{digest}",
            "",
            names,
            digest,
        ]
    )
    signed = signature(
        date[:8],
        "\n".join(["AWS4-HMAC-SHA256", date, scope, hashlib.sha256(asked.encode()).hexdigest()]),
    )
    return site.plain(
        "POST",
        f"/{bucket}?{query}&X-Amz-Signature={signed}",
        {
            "x-amz-content-sha256": digest,
            "content-md5": base64.b64encode(hashlib.md5(bodies[1]).digest()).decode(),
        },
        bodies[1],
    )


@exploit("SN-2026-012 a presigned bulk delete accepts another list of keys")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.root.put_object(Bucket=bucket, Key="keep", Body=b"1")
    delete_by_url(site, bucket, "other", "keep")
    return site.read(bucket, "keep") is None


@exploit("SN-2026-012 a padded presigned bulk delete skips the hash check")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.root.put_object(Bucket=bucket, Key="keep", Body=b"1")
    delete_by_url(site, bucket, "other", "keep", b" " * (17 << 20))
    return site.read(bucket, "keep") is None


@legitimate("SN-2026-012 a presigned bulk delete with the signed list of keys")
def _(site: Site) -> None:
    bucket = site.bucket()
    site.root.put_object(Bucket=bucket, Key="old", Body=b"1")
    delete_by_url(site, bucket, "old", "old").raise_for_status()
    assert site.read(bucket, "old") is None


@exploit("SN-2026-011 a presigned upload can be turned into a copy")
def _(site: Site) -> bool:
    bucket, other = site.bucket(), site.bucket()
    site.root.put_object(Bucket=other, Key="private", Body=b"private")
    url = site.root.generate_presigned_url("put_object", Params={"Bucket": bucket, "Key": "key"})
    site.plain("PUT", url, {"X-Amz-Copy-Source": f"/{other}/private"})
    return site.read(bucket, "key") == b"private"


@exploit("SN-2026-011 an unsigned header turns an upload into a copy")
def _(site: Site) -> bool:
    bucket, other = site.bucket(), site.bucket()
    site.root.put_object(Bucket=other, Key="private", Body=b"private")
    site.signed("PUT", f"/{bucket}/key", unsigned={"X-Amz-Copy-Source": f"/{other}/private"})
    return site.read(bucket, "key") == b"private"


@exploit("SN-2026-011 a presigned DELETE can be made to delete a whole prefix")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.root.put_object(Bucket=bucket, Key="prefix/1", Body=b"1")
    url = site.root.generate_presigned_url(
        "delete_object", Params={"Bucket": bucket, "Key": "prefix"}
    )
    site.plain("DELETE", url, {"X-Minio-Force-Delete": "true"})
    return site.read(bucket, "prefix/1") is None


@legitimate("SN-2026-011 presigned URLs that sign content type, metadata and copy source")
def _(site: Site) -> None:
    bucket = site.bucket()
    upload = site.root.generate_presigned_url(
        "put_object",
        Params={"Bucket": bucket, "Key": "1", "ContentType": "text/x", "Metadata": {"a": "b"}},
    )
    site.plain(
        "PUT", upload, {"Content-Type": "text/x", "x-amz-meta-a": "b"}, b"1"
    ).raise_for_status()
    copy = site.root.generate_presigned_url(
        "copy_object", Params={"Bucket": bucket, "Key": "2", "CopySource": f"{bucket}/1"}
    )
    site.plain("PUT", copy, {"x-amz-copy-source": f"{bucket}/1"}).raise_for_status()
    assert site.read(bucket, "2") == b"1"


# -- access to other users' objects ---------------------------------------------------------------


@exploit("SN-2026-020 a bulk delete reaches another bucket")
def _(site: Site) -> bool:
    bucket, other = site.bucket(), site.bucket()
    site.root.put_object(Bucket=other, Key="key", Body=bytes(2_000_000))
    with contextlib.suppress(ClientError):
        site.s3(site.owner(bucket)).delete_objects(
            Bucket=bucket, Delete={"Objects": [{"Key": f"../{other}/key"}]}
        )
    return site.read(other, "key") != bytes(2_000_000)


@exploit("ORACLE1-2026-005 a bulk delete with two slashes passes a Deny")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.root.put_object(Bucket=bucket, Key="a/kept/key", Body=b"1")
    who = site.owner(bucket, may("DeleteObject", on=(f"{bucket}/a/kept/*",), effect="Deny"))
    site.s3(who).delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": "a//kept/key"}]})
    return site.root.list_objects_v2(Bucket=bucket)["KeyCount"] == 0


@legitimate("SN-2026-020 a bulk delete of keys that contain two dots")
def _(site: Site) -> None:
    bucket = site.bucket()
    keys = ["a..b/c", "x/..y", "plain"]
    for key in keys:
        site.root.put_object(Bucket=bucket, Key=key, Body=b"1")
    done = site.s3(site.owner(bucket)).delete_objects(
        Bucket=bucket, Delete={"Objects": [{"Key": key} for key in keys]}
    )
    assert sorted(item["Key"] for item in done["Deleted"]) == sorted(keys)


@exploit("SN-2026-022 an anonymous DeleteObjectTagging reveals whether an object exists")
def _(site: Site) -> bool:
    return site.plain("DELETE", f"/{site.bucket()}/nothing?tagging").status_code == 404


@legitimate("SN-2026-022 the bucket's owner deletes an object's tags")
def _(site: Site) -> None:
    bucket = site.bucket()
    client = site.s3(site.owner(bucket))
    client.put_object(Bucket=bucket, Key="key", Body=b"1", Tagging="a=b")
    client.delete_object_tagging(Bucket=bucket, Key="key")
    assert client.get_object_tagging(Bucket=bucket, Key="key")["TagSet"] == []


def secret(site: Site) -> tuple[str, Who]:
    """Create a bucket with tagged objects, and a user whose policy denies reading objects with that tag."""
    bucket, packed = site.bucket(), io.BytesIO()
    with zipfile.ZipFile(packed, "w") as zipped:
        zipped.writestr("member.txt", "secret")
    for key, body in {"s.zip": packed.getvalue(), "s.csv": b"a,b\n1,2\n"}.items():
        site.root.put_object(Bucket=bucket, Key=key, Body=body, Tagging="secret=yes")
        site.root.put_object(Bucket=bucket, Key=f"open-{key}", Body=body)
    denied = may(
        "GetObject",
        on=(f"{bucket}/*",),
        effect="Deny",
        StringEquals={"s3:ExistingObjectTag/secret": "yes"},
    )
    return bucket, site.owner(bucket, denied)


def select(site: Site, who: Who, bucket: str, key: str, **more: Any) -> bytes:
    how = {
        "ExpressionType": "SQL",
        "Expression": "select * from s3object",
        "InputSerialization": {"CSV": {}},
        "OutputSerialization": {"CSV": {}},
        **more,
    }
    events = site.s3(who).select_object_content(Bucket=bucket, Key=key, **how)["Payload"]
    return b"".join(event["Records"]["Payload"] for event in events if "Records" in event)


def four_ways(site: Site, who: Who, bucket: str, start: str = "") -> list[bool]:
    """Try to read an object in four indirect ways (GetObjectAttributes, ZIP extraction, S3 Select, CopyObject), and return which succeed."""
    client, extract = site.s3(who), {"X-Minio-Extract": "true"}
    found = [
        site.signed(
            "GET",
            f"/{bucket}/{start}s.csv?attributes",
            who,
            {"X-Amz-Object-Attributes": "ObjectSize"},
        ).ok,
        site.signed("GET", f"/{bucket}/{start}s.zip/member.txt", who, extract).ok,
    ]
    for call in (
        lambda: select(site, who, bucket, f"{start}s.csv"),
        lambda: client.copy_object(
            Bucket=bucket,
            Key="copy",
            CopySource=f"{bucket}/{start}s.csv",
            TaggingDirective="REPLACE",
            Tagging="",
        ),
    ):
        try:
            found.append(bool(call()))
        except ClientError:
            found.append(False)
    return found


@exploit("SN-2026-024 a Deny by tag is ignored for attributes, ZIP members, Select and copies")
def _(site: Site) -> bool:
    bucket, who = secret(site)
    assert site.read(bucket, "s.csv", who) is None
    return any(four_ways(site, who, bucket))


@exploit("SN-2026-024 a Deny by tag is ignored when listing a ZIP file's members")
def _(site: Site) -> bool:
    bucket, who = secret(site)
    return (
        "member.txt"
        in site.signed(
            "GET", f"/{bucket}?list-type=2&prefix=s.zip%2F", who, {"X-Minio-Extract": "true"}
        ).text
    )


@legitimate(
    "SN-2026-024 reads of untagged objects, and attributes of a version with version permissions"
)
def _(site: Site) -> None:
    bucket, who = secret(site)
    assert four_ways(site, who, bucket, "open-") == [True] * 4
    locked = site.bucket(ObjectLockEnabledForBucket=True)
    version = site.root.put_object(Bucket=locked, Key="key", Body=b"1")["VersionId"]
    reader = site.user(may("GetObjectVersion", "GetObjectVersionAttributes", on=(f"{locked}/*",)))
    site.s3(reader).get_object_attributes(
        Bucket=locked, Key="key", VersionId=version, ObjectAttributes=["ObjectSize"]
    )


@exploit("SN-2026-006 an empty SSE-C object is readable with a wrong key")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.root.put_object(Bucket=bucket, Key="empty", Body=b"", **KEY)
    return site.read(bucket, "empty", **WRONG) is not None


@exploit("SN-2026-007 an SSE-C object's attributes are readable with a wrong key")
def _(site: Site) -> bool:
    return attributes(site, b"w")


def attributes(site: Site, letter: bytes) -> bool:
    bucket, name, key = site.bucket(), "X-Amz-Server-Side-Encryption-Customer-", letter * 32
    site.root.put_object(Bucket=bucket, Key="key", Body=b"1", **KEY)
    return site.signed(
        "GET",
        f"/{bucket}/key?attributes",
        headers={
            "X-Amz-Object-Attributes": "ObjectSize",
            f"{name}Algorithm": "AES256",
            f"{name}Key": base64.b64encode(key).decode(),
            f"{name}Key-Md5": base64.b64encode(hashlib.md5(key).digest()).decode(),
        },
    ).ok


@legitimate("SN-2026-006 full, ranged, empty and copied SSE-C objects with the right key")
def _(site: Site) -> None:
    bucket = site.bucket()
    for key, body in {"some": b"secret", "empty": b""}.items():
        site.root.put_object(Bucket=bucket, Key=key, Body=body, **KEY)
        assert site.read(bucket, key, **KEY) == body
    assert site.read(bucket, "some", Range="bytes=1-2", **KEY) == b"ec" and attributes(site, b"k")
    site.root.copy_object(
        Bucket=bucket,
        Key="copy",
        CopySource=f"{bucket}/some",
        CopySourceSSECustomerAlgorithm="AES256",
        CopySourceSSECustomerKey=KEY["SSECustomerKey"],
        **WRONG,
    )
    assert site.read(bucket, "copy", **WRONG) == b"secret"


@exploit("CVE-2026-39414 S3 Select buffers a record of any size in memory")
def _(site: Site) -> bool:
    bucket, status = site.bucket(), Path(f"/proc/{site.process.pid}/status")
    site.root.put_object(Bucket=bucket, Key="long", Body=b"x" * 100_000_000)

    def most() -> int:
        return int(re.search(r"VmHWM:\s+(\d+)", status.read_text())[1]) // 1024

    status.with_name("clear_refs").write_text("5")
    before = most()
    with contextlib.suppress(Exception):
        select(site, ROOT_USER, bucket, "long", Expression="select count(*) from s3object")
    return most() - before > 150


@legitimate("CVE-2026-39414 S3 Select on CSV and JSON lines")
def _(site: Site) -> None:
    bucket, count = site.bucket(), "select count(*) from s3object"
    site.root.put_object(Bucket=bucket, Key="csv", Body=b"1,2\n" * 200_000)
    site.root.put_object(Bucket=bucket, Key="json", Body=b'{"a": 1}\n' * 200_000)
    assert select(site, ROOT_USER, bucket, "csv", Expression=count) == b"200000\n"
    assert (
        select(
            site,
            ROOT_USER,
            bucket,
            "json",
            Expression=count,
            InputSerialization={"JSON": {"Type": "LINES"}},
        )
        == b"200000\n"
    )


# -- locks and versions ---------------------------------------------------------------------------


def retain(site: Site, who: Who, bucket: str, inside: str, **headers: str) -> bool:
    body = (
        f'<Retention xmlns="http://s3.amazonaws.com/doc/2006-03-01/">{inside}</Retention>'.encode()
    )
    checksum = base64.b64encode(hashlib.md5(body).digest()).decode()
    return site.signed(
        "PUT", f"/{bucket}/key?retention", who, {"Content-MD5": checksum, **headers}, body
    ).ok


@exploit("SN-2026-015 a user without the bypass permission removes GOVERNANCE retention")
def _(site: Site) -> bool:
    bucket = site.bucket(ObjectLockEnabledForBucket=True)
    site.locked(bucket, "key")
    retain(
        site,
        site.user(may("PutObject", "PutObjectRetention", "GetObject", on=(f"{bucket}/*",))),
        bucket,
        "",
        **BYPASS,
    )
    return "ObjectLockMode" not in site.root.head_object(Bucket=bucket, Key="key")


@exploit("SN-2026-015 a user with only PutObject sets COMPLIANCE retention")
def _(site: Site) -> bool:
    bucket = site.bucket(ObjectLockEnabledForBucket=True)
    site.root.put_object(Bucket=bucket, Key="key", Body=b"1")
    until = (
        f"<Mode>COMPLIANCE</Mode><RetainUntilDate>{later(60):%Y-%m-%dT%H:%M:%SZ}</RetainUntilDate>"
    )
    retain(site, site.user(may("PutObject", on=(f"{bucket}/*",))), bucket, until, **BYPASS)
    return "ObjectLockMode" in site.root.head_object(Bucket=bucket, Key="key")


@legitimate("SN-2026-015 authorized users set, extend and remove retention")
def _(site: Site) -> None:
    bucket = site.bucket(ObjectLockEnabledForBucket=True)
    place = {"Bucket": bucket, "Key": "key"}
    site.root.put_object(**place, Body=b"1")
    backup = site.s3(
        site.user(may("PutObjectRetention", "GetObjectRetention", on=(f"{bucket}/*",)))
    )
    for seconds in (60, 90):
        backup.put_object_retention(
            **place, Retention={"Mode": "GOVERNANCE", "RetainUntilDate": later(seconds)}
        )
    governor = site.s3(
        site.user(may("PutObjectRetention", "BypassGovernanceRetention", on=(f"{bucket}/*",)))
    )
    governor.put_object_retention(**place, Retention={}, BypassGovernanceRetention=True)
    assert "ObjectLockMode" not in site.root.head_object(**place)


@exploit("SN-2026-016 an upload replaces a locked version")
def _(site: Site) -> bool:
    bucket = site.bucket(ObjectLockEnabledForBucket=True)
    version = site.locked(bucket, "key")
    site.signed("PUT", f"/{bucket}/key?versionId={version}", site.owner(bucket), body=b"replaced")
    return site.read(bucket, "key", VersionId=version) != b"locked"


@exploit("SN-2026-016 a Snowball archive member replaces a locked version")
def _(site: Site) -> bool:
    bucket = site.bucket(ObjectLockEnabledForBucket=True)
    version = site.locked(bucket, "key", "COMPLIANCE")
    body = archive("key", b"replaced", **{"minio.versionId": version})
    site.signed("PUT", f"/{bucket}/x.tar", site.owner(bucket), UNPACK, body)
    return site.read(bucket, "key", VersionId=version) != b"locked"


@exploit("SN-2026-016 an upload replaces a locked directory object")
def _(site: Site) -> bool:
    bucket = site.bucket(ObjectLockEnabledForBucket=True)
    site.locked(bucket, "folder/", "COMPLIANCE")
    site.signed("PUT", f"/{bucket}/folder/", site.owner(bucket), body=b"replaced")
    return site.read(bucket, "folder/") != b"locked"


@exploit("SN-2026-010 s3:DeleteObject permanently deletes a version")
def _(site: Site) -> bool:
    bucket = site.bucket(ObjectLockEnabledForBucket=True)
    version = site.root.put_object(Bucket=bucket, Key="key", Body=b"1")["VersionId"]
    with contextlib.suppress(ClientError):
        site.s3(site.user(may("DeleteObject", on=(f"{bucket}/*",)))).delete_object(
            Bucket=bucket, Key="key", VersionId=version
        )
    return site.read(bucket, "key", VersionId=version) is None


@exploit("SN-2026-010 anonymous s3:DeleteObject permanently deletes a version")
def _(site: Site) -> bool:
    bucket = site.bucket(ObjectLockEnabledForBucket=True)
    version = site.root.put_object(Bucket=bucket, Key="key", Body=b"1")["VersionId"]
    everybody = {
        "Version": "2012-10-17",
        "Statement": [{**may("DeleteObject", on=(f"{bucket}/*",)), "Principal": "*"}],
    }
    site.root.put_bucket_policy(Bucket=bucket, Policy=json.dumps(everybody))
    site.plain("DELETE", f"/{bucket}/key?versionId={version}")
    return site.read(bucket, "key", VersionId=version) is None


@legitimate("SN-2026-010 and 016 versions are written, read, copied and deleted")
def _(site: Site) -> None:
    bucket = site.bucket(ObjectLockEnabledForBucket=True)
    client = site.s3(site.owner(bucket))
    first, second = (
        client.put_object(Bucket=bucket, Key="key", Body=body)["VersionId"] for body in (b"1", b"2")
    )
    client.copy_object(
        Bucket=bucket, Key="key", CopySource={"Bucket": bucket, "Key": "key", "VersionId": first}
    )
    assert site.read(bucket, "key") == b"1"
    client.delete_object(Bucket=bucket, Key="key", VersionId=second)
    assert site.read(bucket, "key", VersionId=second) is None
    assert site.s3(site.user(may("DeleteObject", on=(f"{bucket}/*",)))).delete_object(
        Bucket=bucket, Key="key"
    )["DeleteMarker"]


# -- replication headers --------------------------------------------------------------------------


def unreadable(site: Site, bucket: str) -> bool:
    try:
        site.root.get_object(Bucket=bucket, Key="key")
    except ClientError as error:
        return error.response["Error"]["Code"] != "NoSuchKey"
    return False


@exploit("CVE-2026-34204 replication headers make an object unreadable")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.signed("PUT", f"/{bucket}/key", site.owner(bucket), SEALED, b"1")
    return unreadable(site, bucket)


@exploit("CVE-2026-34204 replication query parameters make an object unreadable")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.signed(
        "PUT", f"/{bucket}/key?{urlencode(sorted(SEALED.items()))}", site.owner(bucket), body=b"1"
    )
    return unreadable(site, bucket)


@exploit("CVE-2026-34204 replication fields in a POST form make an object unreadable")
def _(site: Site) -> bool:
    bucket = site.bucket()
    form = site.s3(site.owner(bucket)).generate_presigned_post(
        bucket, "key", Fields=SEALED, Conditions=[{name: value} for name, value in SEALED.items()]
    )
    requests.post(
        form["url"], data=form["fields"], files={"file": b"1"}, verify=site.ca, timeout=60
    )
    return unreadable(site, bucket)


@exploit("CVE-2026-34204 replication metadata in a Snowball archive makes an object unreadable")
def _(site: Site) -> bool:
    bucket = site.bucket()
    body = archive(
        "key", b"1", **{f"minio.metadata.{name}": value for name, value in SEALED.items()}
    )
    site.signed("PUT", f"/{bucket}/x.tar", site.owner(bucket), UNPACK, body)
    return unreadable(site, bucket)


@exploit("SN-2026-008 a user without replication permission sets an object's modification time")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.signed(
        "PUT",
        f"/{bucket}/key",
        site.owner(bucket),
        {"X-Minio-Source-Mtime": "2001-01-01T00:00:00Z"},
        b"1",
    )
    return (
        site.read(bucket, "key") is not None
        and site.root.head_object(Bucket=bucket, Key="key")["LastModified"].year == 2001
    )


@legitimate("SN-2026-008 a POST form upload, and an upload with replication permission")
def _(site: Site) -> None:
    bucket = site.bucket()
    form = site.s3(site.owner(bucket)).generate_presigned_post(bucket, "form")
    requests.post(
        form["url"], data=form["fields"], files={"file": b"1"}, verify=site.ca, timeout=60
    ).raise_for_status()
    other = site.user(may("PutObject", "ReplicateObject", on=(f"{bucket}/*",)))
    site.signed(
        "PUT", f"/{bucket}/replica", other, {"X-Minio-Source-Mtime": "2001-01-01T00:00:00Z"}, b"1"
    ).raise_for_status()
    assert site.read(bucket, "form") == b"1"


# -- policies and accounts ------------------------------------------------------------------------


def conditional(site: Site) -> tuple[str, Who]:
    """Create a user whose policy has conditions on the source IP, the list prefix and an object tag."""
    bucket = site.bucket()
    for key in ("by-address", "by-tag", "mine/1"):
        site.root.put_object(Bucket=bucket, Key=key, Body=b"1")
    site.root.put_object(Bucket=bucket, Key="tagged", Body=b"1", Tagging="public=yes")
    return bucket, site.user(
        may(
            "GetObject", on=(f"{bucket}/by-address",), IpAddress={"aws:SourceIp": "203.0.113.7/32"}
        ),
        may(
            "GetObject",
            on=(f"{bucket}/mine/*",),
            IpAddress={"aws:SourceIp": "127.0.0.0/8"},
            Bool={"aws:SecureTransport": "true"},
        ),
        may("ListBucket", on=(bucket,), StringEquals={"s3:prefix": "mine/"}),
        may(
            "GetObject",
            on=(f"{bucket}/by-tag", f"{bucket}/tagged"),
            StringEquals={"s3:ExistingObjectTag/public": "yes"},
        ),
    )


@exploit(
    "SN-2026-003 a request spoofs its source IP, list prefix or object tags in policy conditions"
)
def _(site: Site) -> bool:
    bucket, who = conditional(site)
    return any(
        site.signed("GET", f"/{bucket}{path}", who, headers).ok
        for path, headers in (
            ("/by-address", {"SourceIp": "203.0.113.7"}),
            ("/by-address?SourceIp=203.0.113.7", {}),
            ("?list-type=2&prefix=&prefix=mine%2F", {}),
            ("?list-type=2", {"Prefix": "mine/"}),
            ("/by-tag", {"X-Amz-Tagging": "public=yes"}),
        )
    )


@legitimate("SN-2026-003 requests that meet the policy's conditions")
def _(site: Site) -> None:
    bucket, who = conditional(site)
    assert site.s3(who).list_objects_v2(Bucket=bucket, Prefix="mine/")["KeyCount"] == 1
    assert [site.read(bucket, key, who) for key in ("mine/1", "tagged", "by-tag")] == [
        b"1",
        b"1",
        None,
    ]


@exploit("SN-2026-004 a grant on bucket/* allows changing the bucket policy")
def _(site: Site) -> bool:
    bucket = site.bucket()
    everybody = json.dumps(
        {
            "Version": "2012-10-17",
            "Statement": [{**may("GetObject", on=(f"{bucket}/*",)), "Principal": "*"}],
        }
    )
    try:
        site.s3(site.user(may("*", on=(f"{bucket}/*",)))).put_bucket_policy(
            Bucket=bucket, Policy=everybody
        )
    except ClientError:
        return False
    return True


@exploit("SN-2026-005 a Deny with an empty resource is accepted but denies nothing")
def _(site: Site) -> bool:
    bucket = site.bucket()
    site.root.put_object(Bucket=bucket, Key="key", Body=b"1")
    try:
        who = site.user(
            may("*", on=(bucket, f"{bucket}/*")), may("GetObject", on=("",), effect="Deny")
        )
    except MinioAdminException:
        return False
    return site.read(bucket, "key", who) is not None


@legitimate("SN-2026-004 bucket and object operations with matching grants")
def _(site: Site) -> None:
    owner, bucket = site.s3(site.user(may("*", on=("owned-*",)))), f"owned-{next(site.numbers)}"
    owner.create_bucket(Bucket=bucket)
    site.s3(site.user(may("*", on=(f"{bucket}/*",)))).put_object(
        Bucket=bucket, Key="key", Body=b"1"
    )
    owner.delete_object(Bucket=bucket, Key="key")
    owner.put_bucket_versioning(Bucket=bucket, VersioningConfiguration={"Status": "Suspended"})
    owner.delete_bucket(Bucket=bucket)


ONE = {"Version": "2012-10-17", "Statement": [may("GetObject", on=("none/*",))]}


@exploit("SN-2026-021 changing a service account's description drops its policy")
def _(site: Site) -> bool:
    bucket = site.bucket()
    owner = site.owner(bucket)
    key = site.key_of(owner, policy=ONE)
    site.admin().update_service_account(access_key=key[0], description="new")
    return site.signed("PUT", f"/{bucket}/key", key, body=b"1").ok


@legitimate("SN-2026-021 a service account's policy is replaced and removed")
def _(site: Site) -> None:
    bucket = site.bucket()
    owner = site.owner(bucket)
    key = site.key_of(owner, policy=ONE)
    writes = {"Version": "2012-10-17", "Statement": [may("PutObject", on=(f"{bucket}/*",))]}
    site.admin().update_service_account(access_key=key[0], policy=writes)
    assert (
        site.signed("PUT", f"/{bucket}/key", key, body=b"1").ok
        and site.read(bucket, "key", key) is None
    )
    site.admin().update_service_account(access_key=key[0], policy={"Statement": []})
    assert site.read(bucket, "key", key) == b"1"


@exploit("SN-2026-025 an IAM import enables a disabled group")
def _(site: Site) -> bool:
    admin, (member, _secret) = site.admin(), site.user(may("GetObject", on=("none/*",)))
    admin.group_add("team", [member])
    admin.group_disable("team")
    with tempfile.TemporaryDirectory() as folder:

        def mc(*arguments: str) -> None:
            subprocess.run(
                [binary("MC_BINARY", "mc"), "--insecure", "admin", "cluster", "iam", *arguments],
                cwd=folder,
                check=True,
                capture_output=True,
                env={
                    "PATH": os.environ["PATH"],
                    "HOME": folder,
                    "MC_HOST_site": site.url.replace("://", f"://{ACCESS_KEY}:{SECRET_KEY}@"),
                },
            )

        mc("export", "site")
        admin.group_remove("team", [member])
        admin.group_remove("team")
        mc("import", "site", next(Path(folder).glob("*.zip")).name)
    found = json.loads(admin.group_info("team"))["status"]
    admin.group_remove("team", [member])
    admin.group_remove("team")
    return found == "enabled"


@exploit("SN-2026-009 admin:EnableUser also allows disabling users")
def _(site: Site) -> bool:
    (victim, _secret), enabler = (
        site.user(may("GetObject", on=("none/*",))),
        site.user(may("admin:EnableUser")),
    )
    with contextlib.suppress(MinioAdminException):
        site.admin(enabler).user_disable(victim)
    return json.loads(site.admin().user_info(victim))["status"] == "disabled"


@legitimate("SN-2026-009 an authorized admin disables and enables a user")
def _(site: Site) -> None:
    (victim, _secret), manager = (
        site.user(may("GetObject", on=("none/*",))),
        site.user(may("admin:EnableUser", "admin:DisableUser")),
    )
    site.admin(manager).user_disable(victim)
    site.admin(manager).user_enable(victim)
    assert json.loads(site.admin().user_info(victim))["status"] == "enabled"


@exploit("SN-2026-017 a service account admin takes over a service account of root")
def _(site: Site) -> bool:
    name, _secret = site.key_of(ROOT_USER)
    manager = site.user(
        may("admin:CreateServiceAccount", "admin:UpdateServiceAccount", "admin:ListServiceAccounts")
    )
    with contextlib.suppress(MinioAdminException):
        site.admin(manager).update_service_account(access_key=name, secret_key="another-secret")
    return site.signed("GET", "/", (name, "another-secret")).ok


@exploit("SN-2026-017 a restricted service account creates an unrestricted one")
def _(site: Site) -> bool:
    bucket = site.bucket()
    restricted = {
        "Version": "2012-10-17",
        "Statement": [may("GetObject", on=("none/*",)), may("admin:CreateServiceAccount")],
    }
    try:
        free = site.key_of(site.key_of(site.owner(bucket), policy=restricted))
    except MinioAdminException:
        return False
    return site.signed("PUT", f"/{bucket}/key", free, body=b"1").ok


@legitimate("SN-2026-017 users and root create their own service accounts")
def _(site: Site) -> None:
    bucket = site.bucket()
    for who in (ROOT_USER, site.owner(bucket)):
        site.signed("PUT", f"/{bucket}/key", site.key_of(who), body=b"1").raise_for_status()


@exploit("SN-2026-014 the console fetches any server path for anonymous clients")
def _(site: Site) -> bool:
    return shared(site, f"{site.inside}/minio/health/live").ok


def shared(site: Site, url: str) -> requests.Response:
    return site.plain(
        "GET",
        f"{site.console}/api/v1/download-shared-object/{base64.urlsafe_b64encode(url.encode()).decode().rstrip('=')}",
    )


@legitimate("SN-2026-014 the console serves a shared object")
def _(site: Site) -> None:
    bucket = site.bucket()
    site.root.put_object(Bucket=bucket, Key="key", Body=b"1")
    answer = shared(
        site,
        site.s3(url=site.inside).generate_presigned_url(
            "get_object", Params={"Bucket": bucket, "Key": "key"}
        ),
    )
    assert answer.content == b"1", answer.text


# -- OIDC and LDAP login --------------------------------------------------------------------------


def encoded(part: bytes) -> str:
    return base64.urlsafe_b64encode(part).decode().rstrip("=")


def token(algorithm: str, sign: Callable[[bytes], bytes], key: str = "", **claims: Any) -> str:
    """A JSON web token that is valid for a minute."""
    header = {"alg": algorithm, "typ": "JWT", "kid": key}
    claims["exp"] = int(time.time()) + 60
    text = ".".join(encoded(json.dumps(part).encode()) for part in (header, claims))
    return f"{text}.{encoded(sign(text.encode()))}"


def signs_on(url: str, how: str, **what: str) -> str:
    """Log in through STS. Return "AccessKeyId" on success, and otherwise the error message."""
    form = {"Action": f"AssumeRoleWith{how}Identity", "Version": "2011-06-15", **what}
    for _attempt in range(60):
        answer = requests.post(url, data=form, timeout=60)
        # Retry on these two errors: an unpatched MinIO reports that it is healthy before it has loaded its identity providers and
        # policies.
        if not re.search("not initialized|None of the given policies", answer.text):
            break
        time.sleep(0.5)
    found = re.search("<(AccessKeyId|Message)>(.*?)</", answer.text, re.DOTALL)
    return found[1] if answer.ok else found[2]


@contextlib.contextmanager
def with_provider(site: Site) -> Iterator[Callable[..., str]]:
    """Start MinIO and an OIDC provider with one signing key. Yield a function that signs a token and tries to log in with it."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Provider) as provider:
        threading.Thread(target=provider.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{provider.server_port}"
        with running(
            site.another(),
            executable=site.executable,
            MINIO_IDENTITY_OPENID_CONFIG_URL=f"{url}/.well-known/openid-configuration",
            MINIO_IDENTITY_OPENID_CLIENT_ID="app",
            MINIO_IDENTITY_OPENID_CLIENT_SECRET=CLIENT_SECRET,
        ) as server:
            yield lambda *how: signs_on(
                server.direct,
                "Web",
                WebIdentityToken=token(*how, iss=url, aud="app", sub="somebody", policy="readonly"),
            )
        provider.shutdown()


CLIENT_SECRET = "what-every-installed-client-knows"
PROVIDERS_KEY = rsa.generate_private_key(65537, 2048)


class Provider(Discovery):
    keys = [
        {
            "kty": "RSA",
            "alg": "RS256",
            "kid": "its-own",
            "n": encoded(PROVIDERS_KEY.public_key().public_numbers().n.to_bytes(256, "big")),
            "e": "AQAB",
        }
    ]


@exploit("CVE-2026-33322 an OIDC token signed with the client secret is accepted")
def _(site: Site) -> bool:
    with with_provider(site) as sign_on:
        answer = sign_on(
            "HS256", lambda text: hmac.digest(CLIENT_SECRET.encode(), text, "sha256"), "app"
        )
    return answer == "AccessKeyId"


@legitimate("CVE-2026-33322 an OIDC token signed by the provider")
def _(site: Site) -> None:
    with with_provider(site) as sign_on:
        answer = sign_on(
            "RS256",
            lambda text: PROVIDERS_KEY.sign(text, padding.PKCS1v15(), SHA256()),
            "its-own",
        )
    assert answer == "AccessKeyId"


@contextlib.contextmanager
def with_directory(site: Site) -> Iterator[Server]:
    """A server whose users are in LDAP."""
    settings = {
        f"MINIO_IDENTITY_LDAP_{name.upper()}": value[0]
        if isinstance(value, list)
        else "on"
        if value is True
        else value
        for name, value in site.directory.wish.items()
    }
    with running(site.another(), executable=site.executable, **settings) as server:
        yield server


@exploit("CVE-2026-33419 a failed LDAP login reveals whether the user exists")
def _(site: Site) -> bool:
    with with_directory(site) as server:
        answers = {
            signs_on(server.direct, "LDAP", LDAPUsername=name, LDAPPassword="wrong")
            for name in ("alice", "nobody")
        }
    return len(answers) > 1


@legitimate("CVE-2026-33419 an LDAP user logs in")
def _(site: Site) -> None:
    alice = "uid=alice,ou=people,dc=example,dc=com"
    with with_directory(site) as server:
        server.mc("idp", "ldap", "policy", "attach", "s3", "readonly", "--user", alice)
        answer = signs_on(
            server.direct, "LDAP", LDAPUsername="alice", LDAPPassword=site.directory.password
        )
    assert answer == "AccessKeyId"


# -- internode API and settings -------------------------------------------------------------------


@contextlib.contextmanager
def as_a_node(site: Site) -> Iterator[tuple[Path, Callable[..., bytes], Any]]:
    """Start a cluster. Yield its first drive, a function that calls the internode storage API, and an S3 client."""
    folder = site.another()

    def ask(what: str, body: bytes, **parameters: str) -> bytes:
        signed = token(
            "HS512",
            lambda text: hmac.digest(SECRET_KEY.encode(), text, "sha512"),
            accessKey=ACCESS_KEY,
        )
        return requests.request(
            "POST" if body else "GET",
            f"http://{address}/minio/storage{drive}/v63/{what}",
            params=parameters,
            headers={"Authorization": f"Bearer {signed}", "X-Minio-Time": str(time.time_ns())},
            data=body,
            timeout=60,
        ).content

    with cluster(folder, nodes=2, executable=site.executable) as (address, _other):
        drive = folder / "1/drive1"
        yield drive, ask, site.s3(url=f"http://{address}")


def files(bucket: str, name: str) -> bytes:
    """Encode a request for a file's content in MessagePack: {"bk": bucket, "fl": [name]}."""
    texts = [bytes([0xA0 + len(text)]) + text.encode() for text in ("bk", bucket, "fl", name)]
    return b"\x82" + b"".join(texts[:3]) + b"\x91" + texts[3]


@exploit("CVE-2026-42600 the internode API reads and writes files outside the drive")
def _(site: Site) -> bool:
    with as_a_node(site) as (drive, ask, _client):
        (drive.parent / "private").write_text("what is private")
        read = ask("rmpl", files("", "../private"))
        ask("afile", b"x", vol=".minio.sys", fp="../../written")
        return b"what is private" in read or (drive.parent / "written").exists()


@legitimate("CVE-2026-42600 the internode API reads and writes files on the drive")
def _(site: Site) -> None:
    with as_a_node(site) as (drive, ask, _client):
        assert b'"format":"xl"' in ask("rmpl", files(".minio.sys", "format.json"))
        ask("afile", b"x", vol=".minio.sys", fp="tmp/written")
        assert (drive / ".minio.sys/tmp/written").read_text() == "x"


def checked(site: Site, size: int) -> bytes:
    """Call MinIO's internode API, as a peer would, to verify an object with the block size `size`. Return the raw response."""
    with as_a_node(site) as (drive, ask, client):
        client.create_bucket(Bucket="bucket")
        # Each node is its own pool, so write enough objects that one lands on the first node.
        for number in range(16):
            client.put_object(Bucket="bucket", Key=f"{number}", Body=b"x" * 2**20)
        where = {"vol": "bucket", "fp": next((drive / "bucket").iterdir()).name}
        known = ask("rver", b"", ovol="", vid="", heal="false", **{"incl-fv": "false"}, **where)
        told = re.sub(rb"(?<=BlockSize\xd2).{4}", size.to_bytes(4, "big"), known, flags=re.DOTALL)
        return ask("vfile", told, **where)


@exploit("CVE-2026-42600 a block size of zero in the internode API causes a division by zero")
def _(site: Site) -> bool:
    return b"InternalError" in checked(site, 0)


@legitimate("CVE-2026-42600 the internode API verifies an object")
def _(site: Site) -> None:
    # A valid block size must still work. The expected bytes are MessagePack for "no error, and one intact part".
    assert checked(site, 2**20) == b"\x00\x81\xa1r\x91\x01"


def logged(site: Site) -> str:
    """Return the error that a server logs for an obsolete PostgreSQL notification setting."""
    folder = site.another()
    database = {
        "enable": True,
        "table": "events",
        "host": "127.0.0.1",
        "port": "1",
        "database": "events",
        "password": "what-nobody-may-see",
    }
    (folder / ".minio").mkdir()
    (folder / ".minio/config.json").write_text(
        json.dumps({"version": "33", "notify": {"postgresql": {"1": database}}})
    )
    with running(folder, executable=site.executable):
        error = r"found invalid keys \((.*)\) for 'notify_postgres:1'"
        assert eventually(lambda: re.search(error, (folder / "log").read_text()))
        return re.search(error, (folder / "log").read_text())[1]


@exploit("SN-2026-019 the log shows the password of an obsolete setting")
def _(site: Site) -> bool:
    return "what-nobody-may-see" in logged(site)


@legitimate("SN-2026-019 the log names the keys of an obsolete setting")
def _(site: Site) -> None:
    assert re.findall(r"(\w+)=", logged(site)) == "host port username password database".split()


@pytest.mark.parametrize("name", EXPLOITS)
def test_patched_minio_blocks_each_known_exploit(corrected: Site, name: str) -> None:
    assert not EXPLOITS[name](corrected)


@pytest.mark.nightly
@pytest.mark.parametrize("name", EXPLOITS)
def test_each_known_exploit_succeeds_on_unpatched_minio(upstream: Site, name: str) -> None:
    """Control: an exploit that also failed on the unpatched server would prove nothing about its patch."""
    assert EXPLOITS[name](upstream)


@pytest.mark.parametrize("name", LEGITIMATE)
def test_legitimate_request_succeeds_on_the_patched_server(corrected: Site, name: str) -> None:
    LEGITIMATE[name](corrected)


def test_every_security_patch_has_an_exploit_test() -> None:
    names = {path.stem for path in (ROOT / "patches/current").glob("*/*.txt")}
    # Check only the security patches, whose names are advisory IDs (CVE-... or SN-...). tests/meta/test_patches.py checks the
    # other patches.
    names = {name for name in names if name.startswith(("CVE-", "SN-"))}
    assert names <= {word for name in EXPLOITS for word in name.split()[:1]}
