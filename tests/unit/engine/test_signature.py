# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare our request signatures with botocore, and our body encryption with the minio library."""

from __future__ import annotations

import os
import sys
import time

import pytest
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from ansible_collections.oracle1.minio.plugins.module_utils._api import crypto as crypto_module
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._api.signature import sign, target

REQUESTS = [
    ("GET", "/minio/admin/v3/info", {}, b"", {}),
    ("GET", "/bucket", {"versioning": ""}, b"", {}),
    ("PUT", "/bucket", {"lifecycle": ""}, b"<LifecycleConfiguration/>", {"Content-MD5": "x=="}),
    (
        "GET",
        "/minio/admin/v3/user-info",
        {"accessKey": "a b+c/d=e&f~ü"},
        b"",
        {"Content-Type": "application/octet-stream"},
    ),
    (
        "DELETE",
        "/bucket/with space/ü+%2F",
        {"b": "2", "a": "1", "A": ""},
        b"",
        {"x-minio-force-delete": "true"},
    ),
]


@pytest.mark.parametrize("token", [None, "a-session-token"])
@pytest.mark.parametrize(("method", "path", "query", "body", "headers"), REQUESTS)
def test_sigv4_request_signature_equals_the_one_from_botocore(
    method, path, query, body, headers, token
):
    now, sent = time.gmtime(), target(path, query)
    ours = sign(
        method, "minio1:9000", sent, "user", "pass word", now, body, headers, "eu-west-1", token
    )
    request = AWSRequest(
        method,
        f"https://minio1:9000{sent}",
        data=body or None,
        headers={
            **headers,
            "host": "minio1:9000",
            "x-amz-content-sha256": ours["x-amz-content-sha256"],
        },
    )
    request.context["timestamp"] = ours["x-amz-date"]
    request.context["payload_signing_enabled"] = True
    request.headers["x-amz-date"] = ours["x-amz-date"]
    if token:
        request.headers["x-amz-security-token"] = token
    signer = S3SigV4Auth(Credentials("user", "pass word", token), "s3", "eu-west-1")
    canonical = signer.canonical_request(request)
    signature = signer.signature(signer.string_to_sign(request, canonical), request)
    assert ours["authorization"].endswith(f"Signature={signature}")
    assert (
        f"SignedHeaders={';'.join(sorted(name for name in ours if name != 'authorization'))}"
        in ours["authorization"]
    )


@pytest.mark.parametrize("size", [1, 16 * 1024, 16 * 1024 + 1, 50_000])
def test_encrypted_admin_api_body_can_be_decrypted_only_with_the_same_secret_key(monkeypatch, size):
    """Decrypts with the minio library as an independent check. That library lacks our key derivation (PBKDF2), so the test patches it in."""
    import hashlib

    from minio import crypto

    data = os.urandom(size)
    sealed = crypto_module.encrypt(data, "the-secret")
    # Check that the plaintext is not in the encrypted body, unless it is a single byte, which can occur there by chance.
    assert sealed[32:33] == crypto_module.PBKDF2_AES_GCM and (size == 1 or data[:40] not in sealed)
    monkeypatch.setattr(
        crypto,
        "_generate_key",
        lambda secret, salt: hashlib.pbkdf2_hmac("sha256", secret, salt, 8192, 32),
    )
    as_aes = sealed[:32] + b"\x00" + sealed[33:]
    assert crypto_module.decrypt(as_aes, "the-secret") == data
    with pytest.raises(ValueError):
        crypto_module.decrypt(as_aes, "another-secret")


@pytest.mark.parametrize(
    ("missing", "call", "words"),
    [
        (
            "Crypto.Cipher",
            crypto_module.encrypt,
            "cannot encrypt the request: install the Python library minio",
        ),
        (
            "minio",
            crypto_module.decrypt,
            "cannot decrypt the response: install the Python library minio",
        ),
    ],
)
def test_missing_crypto_library_fails_with_an_installation_hint(monkeypatch, missing, call, words):
    monkeypatch.setitem(sys.modules, missing, None)
    with pytest.raises(NotPossible, match=words):
        call(b"x", "the-secret")
