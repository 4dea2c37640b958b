# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""AWS Signature Version 4 for requests whose body is known in advance.

Standard library only, because it also runs on nodes. A signing library would take longer to import
than the rest of a module run.

Source: "Create a signed AWS API request" in the AWS IAM user guide.
"""

from __future__ import annotations

import hashlib
import hmac
import re
import time
from collections.abc import Mapping
from typing import Any
from urllib.parse import quote

NOTHING = hashlib.sha256(b"").hexdigest()
# Lets an administrator manage a bucket's settings despite a Deny in its policy. It is not signed,
# because the load balancer removes it for clients outside minio_admin_networks.
ADMINISTRATION = {"x-oracle1-administration": "true"}
# Matches the error that AWS, or MinIO with MINIO_SITE_REGION, returns when a request is signed for
# the wrong region. The quotes may be XML-escaped.
ELSEWHERE = re.compile(
    rb"AuthorizationHeaderMalformed.*?expecting (?:'|&#39;|&apos;)([^'&]+)", re.DOTALL
)


def target(path: str, query: Mapping[str, str] | None = None) -> str:
    """Return the path and sorted query string, URL-encoded as Signature Version 4 requires."""
    pairs = sorted(
        (quote(name, safe="-_.~"), quote(value, safe="-_.~"))
        for name, value in (query or {}).items()
    )
    return quote(path, safe="/-_.~") + (
        "?" + "&".join(f"{name}={value}" for name, value in pairs) if pairs else ""
    )


def expected_region(status: int, headers: Any, body: bytes) -> str:
    """Return the server's region from a wrong-region error, or "" for any other response.

    If the response has no body, the region is only in the x-amz-bucket-region header.
    """
    if status != 400:
        return ""
    found = ELSEWHERE.search(body)
    return found[1].decode() if found else headers.get("x-amz-bucket-region") or ""


def sign(
    method: str,
    host: str,
    sent: str,
    access_key: str,
    secret_key: str,
    now: time.struct_time,
    body: bytes = b"",
    headers: Mapping[str, str] | None = None,
    region: str = "us-east-1",
    token: str | None = None,
) -> dict[str, str]:
    """Return all request headers, including the Authorization header.

    sent: the result of target().
    now: the current time in UTC.
    token: the session token of temporary credentials.
    """
    digest = hashlib.sha256(body).hexdigest() if body else NOTHING
    stamp = time.strftime("%Y%m%dT%H%M%SZ", now)
    scope = f"{stamp[:8]}/{region}/s3/aws4_request"
    signed = {name.lower(): value for name, value in (headers or {}).items()}
    signed.update({"host": host, "x-amz-content-sha256": digest, "x-amz-date": stamp})
    if token:
        signed["x-amz-security-token"] = token
    names = ";".join(sorted(signed))
    path, _mark, query = sent.partition("?")
    canonical = "\n".join(
        [
            method,
            path,
            query,
            *(f"{name}:{' '.join(signed[name].split())}" for name in sorted(signed)),
            "",
            names,
            digest,
        ]
    )
    key = f"AWS4{secret_key}".encode()
    for part in scope.split("/"):
        key = hmac.new(key, part.encode(), hashlib.sha256).digest()
    string = "\n".join(
        ["AWS4-HMAC-SHA256", stamp, scope, hashlib.sha256(canonical.encode()).hexdigest()]
    )
    signature = hmac.new(key, string.encode(), hashlib.sha256).hexdigest()
    credential = (
        f"AWS4-HMAC-SHA256 Credential={access_key}/{scope}, SignedHeaders={names}, "
        f"Signature={signature}"
    )
    signed["authorization"] = credential
    # Pass UTF-8 bytes through Python's Latin-1 header encoding unchanged, so that MinIO can read
    # an access key or metadata with non-ASCII characters.
    return {name: value.encode().decode("latin-1") for name, value in signed.items()}
