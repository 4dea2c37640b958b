# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for endpoint URLs, failover between endpoints, and TLS certificate verification."""

from __future__ import annotations

import ssl
import subprocess
import threading
from types import SimpleNamespace

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api import client as client_module
from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import (
    NotPossible,
    Rejected,
    Unreachable,
    Untrusted,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine.run import run
from ansible_collections.oracle1.minio.plugins.module_utils._operations import (
    verify as verify_module,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources import site_replication
from tests.unit.engine.in_memory import execute

NOBODY = "http://127.0.0.1:1"


def client(*endpoints, check_mode=False, **more):
    return Client(
        Connection(endpoints, "access", "the-secret-key", **{"timeout": 5, "retries": 0, **more}),
        check_mode,
    )


@pytest.mark.parametrize(
    ("written", "host", "port"),
    [
        ("http://minio1", "minio1", 80),
        ("http://minio1:80/", "minio1", 80),
        ("http://minio1:9000", "minio1:9000", 9000),
        ("https://minio1", "minio1", 443),
        ("https://minio1:443", "minio1", 443),
        ("https://minio1:80", "minio1:80", 80),
        ("http://[2001:db8::1]:9000", "[2001:db8::1]:9000", 9000),
        ("http://[2001:db8::1]", "[2001:db8::1]", 80),
    ],
)
def test_signed_host_header_omits_the_default_port(written, host, port):
    endpoint = client_module._endpoint(written, Connection([written], "access", "secret"), 1)
    assert (endpoint.host, endpoint.pool.port) == (host, port)


@pytest.mark.parametrize(
    ("params", "words"),
    [
        ({"endpoint": []}, "endpoint: the list is empty"),
        (
            {"endpoint": ["http://minio1:9OOO"]},
            "endpoint http://minio1:9OOO: endpoint must be http://host:port",
        ),
        (
            {"endpoint": ["http://minio1:90000"]},
            "endpoint http://minio1:90000: endpoint must be http://host:port",
        ),
        (
            {"endpoint": ["http://minio1:0"]},
            "endpoint http://minio1:0: endpoint must be http://host:port",
        ),
        ({"endpoint": ["http://[::1"]}, "endpoint http://[::1: endpoint must be http://host:port"),
        *(
            (
                {"endpoint": [written]},
                "endpoint: the URL must not contain a user or password",
            )
            for written in (
                "http://user:pass-word@minio1:9000",
                "https://pass-word@minio1",
                "http:/user:pass-word@minio1",
                "user:pass-word@minio1",
            )
        ),
        (
            {"endpoint": ["https://minio1"], "ca_path": "/nonexistent"},
            "cannot verify the server's certificate: ca_path /nonexistent does not exist",
        ),
        ({"timeout": 0}, "timeout: must be greater than 0"),
        ({"timeout": -1}, "timeout: must be greater than 0"),
    ],
)
def test_invalid_connection_option_fails_the_module_with_the_reason(memory, params, words):
    failed = execute(lambda: run(memory.kind()), {"name": "a", **params})
    assert failed["failed"] and failed["msg"].startswith(words) and "pass-word" not in str(failed)


def test_connection_repr_hides_the_secret_key_and_session_token():
    shown = repr(
        Connection([NOBODY], "access", "the-secret-key", session_token="the-token")
    ) + repr(client(NOBODY)._endpoints)
    assert "the-secret-key" not in shown and "the-token" not in shown


def test_slow_site_replication_setup_does_not_time_out_after_a_failover(serve):
    def slowly(line):
        threading.Event().wait(1.5 if "site-replication/add" in line else 0)
        return 200, b"<ListAllMyBucketsResult/>" if line == "GET /" else b"{}"

    (first, asked_first), (second, asked_second) = serve(lambda line: (0, b"")), serve(slowly)
    both = client(first, second, timeout=1)
    both.s3("GET", "bucket")
    site_replication._link(both, SimpleNamespace(name="a", options={}), {"a": second}, False)
    assert (len(asked_first), len(asked_second)) == (1, 3)


def test_client_keeps_using_the_second_endpoint_after_a_failover(serve):
    first, asked_first = serve(lambda line: (0, b""))
    second, asked_second = serve(lambda line: (200, b""))
    both = client(first, second)
    for number in range(3):
        both.s3("GET", f"b{number}")
    assert (len(asked_first), len(asked_second)) == (1, 3) and both.requests["reads"] == 4


def test_failover_wraps_around_to_the_first_endpoint(serve):
    left = [0, 200]
    first, asked = serve(lambda line: (left.pop(0), b""))
    client(first, NOBODY, retries=2).s3("GET", "b")
    assert len(asked) == 2


def test_concurrent_failures_on_one_endpoint_cause_only_one_failover(serve):
    def fail_both(line):
        if line == "GET /outer":
            both.s3("GET", "inner")
        return 0, b""

    first, asked_first = serve(fail_both)
    second, asked_second = serve(lambda line: (200, b""))
    both = client(first, second)
    both.s3("GET", "outer")
    assert asked_first == ["GET /outer", "GET /inner"] and asked_second == [
        "GET /inner",
        "GET /outer",
    ]


def test_error_names_the_last_endpoint_tried_if_all_are_unreachable():
    with pytest.raises(Unreachable, match="no answer from http://localhost:1: "):
        client(NOBODY, "http://localhost:1").s3("GET", "b")


@pytest.mark.parametrize("status", [200, 503, 403])
def test_health_check_selects_the_first_endpoint_that_returns_any_http_status(serve, status):
    url, seen = serve(lambda line: (status if "health" in line else 200, b""))
    both = client(NOBODY, url)
    both.probe()
    both.s3("GET", "b")
    assert seen == ["GET /minio/health/live", "GET /b"] and both.requests["reads"] == 3


def test_health_check_fails_if_no_endpoint_responds():
    with pytest.raises(
        Unreachable, match="cannot reach the server: no answer from http://localhost:1"
    ):
        client(NOBODY, "http://localhost:1").probe()


@pytest.fixture(scope="module")
def certificate(tmp_path_factory):
    """Create a directory with a self-signed certificate for 127.0.0.1, its key, and a CA folder in OpenSSL's hashed format."""
    where = tmp_path_factory.mktemp("tls")
    (where / "cas").mkdir()
    subprocess.run(
        [
            "openssl",
            "req",
            "-x509",
            "-newkey",
            "ec",
            "-pkeyopt",
            "ec_paramgen_curve:prime256v1",
            "-nodes",
            "-days",
            "2",
            "-subj",
            "/CN=test",
            "-addext",
            "subjectAltName=IP:127.0.0.1",
            "-keyout",
            where / "key",
            "-out",
            where / "cert",
        ],
        check=True,
        capture_output=True,
    )
    hashed = subprocess.run(
        ["openssl", "x509", "-hash", "-noout", "-in", where / "cert"],
        check=True,
        capture_output=True,
        text=True,
    ).stdout.strip()
    (where / "cas" / f"{hashed}.0").write_bytes((where / "cert").read_bytes())
    return where


@pytest.fixture
def secured(serve, certificate):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate / "cert", certificate / "key")
    return serve(lambda line: (200, b""), context)


@pytest.mark.parametrize("name", ["cert", "cas"])
def test_ca_path_can_be_a_file_or_a_directory(secured, certificate, name):
    url, seen = secured
    client(url, ca_path=str(certificate / name)).s3("GET", "b")
    # Check ca_path with the module `verify` too, because it connects through the minio library instead of our own HTTP client.
    assert verify_module._minio(
        Connection([url], "access", "the-secret-key", ca_path=str(certificate / name)),
        url,
        "us-east-1",
    ).bucket_exists("bucket")
    assert seen == ["GET /b", "HEAD /bucket"]


@pytest.mark.parametrize(
    "call",
    [lambda it: it.probe(), lambda it: it.s3("GET", "b"), lambda it: it.admin("PUT", "x", body={})],
)
def test_untrusted_certificate_fails_without_retry_or_failover(secured, call):
    url, seen = secured
    both = client(url, NOBODY, retries=5)
    with pytest.raises(Untrusted, match="set ca_path to the CA"):
        call(both)
    assert not seen and sum(both.requests.values()) == 1


def test_validate_certs_false_skips_certificate_verification(secured):
    url, seen = secured
    client(url, validate_certs=False, ca_path="/nonexistent").s3("GET", "b")
    assert seen == ["GET /b"]


def test_client_decrypts_an_encrypted_admin_api_response(serve):
    from minio import crypto

    url, _seen = serve(lambda line: (200, crypto.encrypt(b'{"a": 1}', "the-secret-key")))
    assert client(url).admin("GET", "list", decrypted=True).json() == {"a": 1}


@pytest.fixture
def sent(monkeypatch):
    """Records the body and headers of every request."""
    requests, open_ = [], client_module._open
    monkeypatch.setattr(
        client_module,
        "_open",
        lambda *arguments: (requests.append(arguments[3:5]), open_(*arguments))[1],
    )
    return requests


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (b"as it is", b"as it is"),
        # JSON bodies must have no spaces or needless escapes, because MinIO's size limits count bytes.
        ({"a": ["\u044f", 1]}, '{"a":["\u044f",1]}'.encode()),
        (None, b""),
    ],
)
def test_admin_api_request_body_is_sent_as_json_unless_it_is_bytes(sent, serve, body, expected):
    client(serve(lambda line: (200, b""))[0]).admin("PUT", "x", body=body)
    assert [body for body, _headers in sent] == [expected]


def test_admin_api_request_body_is_encrypted_if_the_caller_asks_for_it(sent, serve):
    client(serve(lambda line: (200, b""))[0]).admin(
        "PUT", "add-user", body={"secretKey": "a-new-secret"}, encrypted=True
    )
    ((body, _headers),) = sent
    # An encrypted body consists of salt, algorithm ID, nonce, ciphertext and authentication tag.
    assert (
        len(body) == 32 + 1 + 8 + len(b'{"secretKey":"a-new-secret"}') + 16
        and b"a-new-secret" not in body
    )


def test_s3_body_is_sent_with_a_content_md5_header(sent, serve):
    client(serve(lambda line: (200, b""))[0]).s3("PUT", "b", body=b"hello")
    assert sent[0][1]["content-md5"] == "XUFAKrxLKna5cZ2REBfFkg=="


def test_read_only_post_request_is_allowed_in_check_mode(serve):
    url, seen = serve(lambda line: (200, b""))
    looking = client(url, check_mode=True)
    looking.admin("POST", "heal/", body={}, looks=True)
    assert seen == ["POST /minio/admin/v3/heal/"] and looking.requests == {"reads": 1, "writes": 0}


def test_copies_of_a_client_share_its_request_counter_unless_given_their_own_endpoint(serve):
    url, _seen = serve(lambda line: (200 if line == "GET /b" else 403, b""))
    first = client(url, check_mode=True)
    first.region = "eu-west-1"
    other = first.like(access_key="somebody", secret_key="else")
    assert (first.access_key, other.access_key, other.secret_key, other.region) == (
        "access",
        "somebody",
        "else",
        "eu-west-1",
    )
    other.s3("GET", "b")
    with pytest.raises(Rejected):
        first.like(endpoint=[url]).s3("GET", "c")
    assert first.requests["reads"] == other.requests["reads"] == 1
    with pytest.raises(NotPossible):
        first.like(endpoint=["nowhere"])
