# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""MinIO deletes the access keys of users who were removed from a mock Keycloak.

tests/sso tests this against a real Keycloak. integrity.py explains @fixed_by.
"""

from __future__ import annotations

import base64
import json
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from minio.crypto import encrypt

from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly

SECRET = "a-secret-key-of-this-test"


def encoded(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


class Keycloak(ThreadingHTTPServer):
    """A mock Keycloak that signs tokens for any user. Its admin API reports every user as deleted, except the one named `stays`."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.key = rsa.generate_private_key(65537, 2048)
        modulus = self.key.public_key().public_numbers().n.to_bytes(256, "big")
        self.pages = {
            "/discovery": {
                "issuer": self.url,
                "jwks_uri": f"{self.url}/keys",
                "token_endpoint": f"{self.url}/token",
            },
            "/keys": {"keys": [{"kty": "RSA", "kid": "1", "e": "AQAB", "n": encoded(modulus)}]},
            "/token": {"access_token": "admin"},
            "/admin/realms/master/users/stays": {"id": "stays", "enabled": True},
        }

    def token(self, user: str, client: str) -> str:
        claims = {"sub": user, "aud": client, "iss": self.url, "policy": "readwrite"}
        parts = ({"alg": "RS256", "kid": "1"}, {**claims, "exp": int(time.time()) + 3600})
        text = ".".join(encoded(json.dumps(part).encode()) for part in parts)
        signature = self.key.sign(text.encode(), padding.PKCS1v15(), hashes.SHA256())
        return f"{text}.{encoded(signature)}"


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        page = self.server.pages.get(self.path)
        self.send_response(200 if page else 404)
        self.end_headers()
        self.wfile.write(json.dumps(page).encode())

    def do_POST(self) -> None:
        self.do_GET()

    def log_message(self, *_arguments: object) -> None:
        pass


@pytest.fixture
def keycloak() -> Iterator[Keycloak]:
    with Keycloak() as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def restart(nodes: Nodes, **environment: str) -> None:
    nodes.stop(*nodes.all)
    nodes.environment.update(environment)
    nodes.start(*nodes.all)


def log_in_and_create_key(nodes: Nodes, token: str, name: str, **role: str) -> None:
    query = {"Action": "AssumeRoleWithWebIdentity", "Version": "2011-06-15", **role}
    session = must(nodes.request(1, "POST", "/", {**query, "WebIdentityToken": token}, keys=None))
    keys = (session.one("AccessKeyId"), session.one("SecretAccessKey"))
    create_key(nodes, name, keys, {"X-Amz-Security-Token": session.one("SessionToken")})


def create_key(nodes: Nodes, name: str, keys, headers=None, **more: str) -> None:
    body = encrypt(json.dumps({"accessKey": name, "secretKey": SECRET, **more}).encode(), keys[1])
    path = "/minio/admin/v3/add-service-account"
    must(nodes.request(1, "PUT", path, None, headers, body, keys=keys))


@fixed_by("keycloak-purge", own=True)
def test_minio_deletes_only_the_access_keys_of_users_removed_from_keycloak(
    nodes: Nodes, keycloak: Keycloak
) -> None:
    """MinIO must keep the access keys of a local user, and of a user from another OIDC provider."""
    provider = {
        "CONFIG_URL": f"{keycloak.url}/discovery",
        "CLIENT_ID": "minio",
        "VENDOR": "keycloak",
        "KEYCLOAK_ADMIN_URL": f"{keycloak.url}/admin",
        "CONFIG_URL_OTHER": f"{keycloak.url}/discovery",
        "CLIENT_ID_OTHER": "other",
        "ROLE_POLICY_OTHER": "readwrite",
    }
    restart(nodes, **{f"MINIO_IDENTITY_OPENID_{name}": value for name, value in provider.items()})
    nodes.mc(1, "admin", "user", "add", "s3", "local", SECRET)
    nodes.mc(1, "admin", "policy", "attach", "s3", "readwrite", "--user", "local")
    create_key(nodes, "key-of-local", ROOT_USER, targetUser="local")
    for user in ("stays", "left"):
        log_in_and_create_key(nodes, keycloak.token(user, "minio"), f"key-of-{user}")
    listed = json.loads(nodes.mc(1, "--json", "idp", "openid", "list", "s3"))
    (role,) = (entry["roleARN"] for entry in listed if entry.get("roleARN"))
    log_in_and_create_key(nodes, keycloak.token("guest", "other"), "key-of-guest", RoleArn=role)

    def status(node: int, name: str) -> int:
        return nodes.request(node, "GET", "/probe", keys=(name, SECRET)).status

    # Make MinIO look for deleted Keycloak users every 2 s. Unpatched MinIO ignores this variable, and first looks 5 to 15 minutes
    # after startup.
    restart(nodes, _MINIO_IAM_REFRESH_INTERVAL="2s")
    assert eventually(lambda: all(status(node, "key-of-left") != 200 for node in nodes.all), 1000)
    kept = ("local", "key-of-local", "key-of-stays", "key-of-guest")
    assert {name: {status(node, name) for node in nodes.all} for name in kept} == {
        name: {200} for name in kept
    }
