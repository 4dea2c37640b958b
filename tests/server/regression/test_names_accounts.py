# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No other spelling reaches an account or a setting. Accounts that were stored under odd names keep working."""

from __future__ import annotations

import base64
import contextlib
import http.server
import json
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import requests
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.hashes import SHA256

from ansible_collections.oracle1.minio.plugins.module_utils._api.crypto import decrypt
from tests.server.regression.exploits.site import encoded, token
from tests.server.regression.names import (
    ONE_SERVER,
    Field,
    accepted,
    admin,
    assert_none,
    reached,
    spellings,
)
from tests.support.builds import released
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.oidc import Discovery
from tests.support.s3 import Response, must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
SECRET, NEW_SECRET = "the-first-secret", "the-second-secret"
KMS = {"MINIO_KMS_SECRET_KEY": f"key:{base64.b64encode(bytes(32)).decode()}"}


class Accounts:
    """The admin requests that take the name of a user, an access key, a group or a policy."""

    def __init__(self, nodes: Nodes) -> None:
        self.nodes = nodes

    def call(self, *arguments: Any, **options: Any) -> Response:
        return admin(self.nodes, *arguments, **options)

    def log_in(self, name: str, secret: str = SECRET) -> Response:
        return self.nodes.request(1, "GET", "/", keys=(name, secret))

    def add_user(self, name: str, secret: str = SECRET) -> Response:
        body = {"secretKey": secret, "status": "enabled"}
        return self.call("PUT", "add-user", body, sealed=True, accessKey=name)

    def add_key(self, name: str, parent: str = "user") -> Response:
        body = {"accessKey": name, "secretKey": SECRET}
        return self.call("PUT", "add-service-account", body, sealed=True, keys=(parent, SECRET))

    def change_key(self, name: str) -> Response:
        body = {"newSecretKey": NEW_SECRET}
        return self.call("POST", "update-service-account", body, sealed=True, accessKey=name)

    def attach(self, name: str, policy: str = "readwrite", group: str = "false") -> Response:
        query = {"userOrGroup": name, "isGroup": group, "policyName": policy}
        return self.call("PUT", "set-user-or-group-policy", **query)

    def add_member(self, group: str, user: str = "user") -> Response:
        return self.call("PUT", "update-group-members", {"group": group, "members": [user]})

    def add_policy(self, name: str, action: str = "s3:*") -> Response:
        statement = {"Effect": "Allow", "Action": [action], "Resource": ["arn:aws:s3:::*"]}
        document = {"Version": "2012-10-17", "Statement": [statement]}
        return self.call("PUT", "add-canned-policy", document, name=name)

    def named(self, method: str, route: str, field: str = "accessKey", **query: str) -> Field:
        return lambda name: self.call(method, route, **{field: name}, **query)

    def logins(self, *names: str) -> Iterator[str]:
        """Yield each other spelling under which the secret of one of these accounts works."""
        for name in names:
            sendable = [odd for odd in spellings(name) if odd.isprintable() and " " not in odd]
            yield from accepted({"login": self.log_in}, sendable)


@fixed_by("canonical-names", fails_on="2.0.0", gate=True, **ONE_SERVER)
def test_no_other_spelling_reaches_an_account(nodes: Nodes) -> None:
    accounts = Accounts(nodes)
    named = accounts.named
    must(accounts.add_policy("rules", "s3:ListAllMyBuckets"))
    for user in ("user", "a/app"):
        must(accounts.add_user(user))
        must(accounts.attach(user, "rules"))
    must(accounts.add_key("a/key", "a/app"))
    must(accounts.add_member("a/team", "a/app"))
    must(accounts.attach("a/team", "rules", "true"))
    must(accounts.add_policy("a/rules", "s3:GetObjectTagging"))
    files = list(nodes.file(1, ".minio.sys/config/iam").rglob("xl.meta"))
    faults = list(accounts.logins("a/app", "a/key"))
    kinds: dict[str, dict[str, Field]] = {
        "a/app": {
            "user info": named("GET", "user-info"),
            "disable user": named("PUT", "set-user-status", status="disabled"),
            "attach to user": accounts.attach,
            "remove user": named("DELETE", "remove-user"),
            "add user": lambda name: accounts.add_user(name, NEW_SECRET),
        },
        "a/key": {
            "change key": accounts.change_key,
            "remove key": named("DELETE", "delete-service-account"),
            "add key": accounts.add_key,
        },
        "a/team": {
            "group info": named("GET", "group", "group"),
            "disable group": named("PUT", "set-group-status", "group", status="disabled"),
            "attach to group": lambda name: accounts.attach(name, group="true"),
            "add member": accounts.add_member,
        },
        "a/rules": {
            "policy info": named("GET", "info-canned-policy", "name"),
            "remove policy": named("DELETE", "remove-canned-policy", "name"),
            "add policy": accounts.add_policy,
        },
    }
    for name, fields in kinds.items():
        names = [*spellings(name), "../users/a/app", "../policies/rules"]
        faults += reached(fields, names, files, ('"rules"', "GetObjectTagging", '"a/app"'))
    session = nodes.endpoint().boto3("user", SECRET, service="sts")
    issued = session.assume_role(RoleArn="arn:x:ignored:by:minio", RoleSessionName="session")
    taken = [issued["Credentials"]["AccessKeyId"], "tls:client", "custom:client"]
    assert_none([*faults, *accepted({"add key": accounts.add_key}, taken)])
    nodes.restart()
    assert accounts.log_in("a/app").status == accounts.log_in("a/key").status == 200


@fixed_by("canonical-names", passes_unpatched=True, **ONE_SERVER)
def test_accounts_that_were_stored_under_odd_names_keep_working(nodes: Nodes) -> None:
    accounts, patched = Accounts(nodes), nodes.executable
    users, keys = ("one/", "/two", "th//ree"), ("key1/", "/key2", "ke//y3")
    nodes.restart(released("2.0.0"))
    must(accounts.add_policy("rules/"))
    for user, key in zip(users, keys):
        must(accounts.add_user(user))
        must(accounts.attach(user, "rules/"))
        must(accounts.add_key(key, user))
    nodes.restart(patched)
    listed = json.loads(decrypt(must(accounts.call("GET", "list-users")).body, ROOT_USER[1]))
    assert set(listed) == set(users)
    for user, key in zip(users, keys):
        assert accounts.log_in(user).status == accounts.log_in(key).status == 200
        # The same file would hold these.
        assert accounts.add_user(user.strip("/").replace("//", "/")).status == 400
        assert accounts.add_key(key.strip("/").replace("//", "/"), user).status == 400
        assert accounts.add_user(user, NEW_SECRET).status == 200
        assert accounts.change_key(key).status == 204
        assert accounts.attach(user).status == 200
        for name in (user, key):
            assert accounts.log_in(name).status == 403
            assert accounts.log_in(name, NEW_SECRET).status == 200
        assert accounts.call("DELETE", "delete-service-account", accessKey=key).status == 204
        assert accounts.call("DELETE", "remove-user", accessKey=user).status == 200
    assert accounts.call("DELETE", "remove-canned-policy", name="rules").status == 200
    left = nodes.file(1, ".minio.sys/config/iam").rglob("identity.json")
    assert list(left) == []


@pytest.fixture
def cold(tmp_path: Path) -> Iterator[Nodes]:
    with Nodes(tmp_path, **ONE_SERVER) as server:
        yield server


@fixed_by("canonical-names", passes_unpatched=True, environment=KMS, **ONE_SERVER)
def test_no_other_spelling_reaches_a_tier_a_kms_key_or_a_target(nodes: Nodes, cold: Nodes) -> None:
    access = ("--access-key", ROOT_USER[0], "--secret-key", ROOT_USER[1])
    where = ("--endpoint", cold.url(1), "--bucket", cold.bucket()[1:])
    nodes.mc(1, "ilm", "tier", "add", "minio", "s3", "COLD", *access, *where)
    setting = f"notify_webhook:hook enable=off endpoint={nodes.url(1)}"
    must(admin(nodes, "PUT", "set-config-kv", setting.encode(), sealed=True))
    path = f"{nodes.bucket()}/key"
    files = [nodes.file(1, ".minio.sys/config/config.json/xl.meta")]

    def encrypt_with(key: str) -> Response:
        how = {"x_amz_server_side_encryption": "aws:kms"}
        return nodes.put(1, path, b"", **how, x_amz_server_side_encryption_aws_kms_key_id=key)

    def delete_target(name: str) -> Response:
        return admin(
            nodes, "DELETE", "del-config-kv", f"notify_webhook:{name}".encode(), sealed=True
        )

    def words(name: str) -> list[str]:
        """White space ends a word of a setting, and the value of a header."""
        return [odd for odd in spellings(name) if odd.isprintable() and odd == odd.strip()]

    def verify(name: str) -> Response:
        return admin(nodes, "GET", f"tier/{name}")

    def remove(name: str) -> Response:
        return admin(nodes, "DELETE", f"tier/{name}")

    assert_none(
        [
            *accepted({"verify tier": verify}, spellings("COLD")),
            *reached({"remove tier": remove}, spellings("COLD")),
            *accepted({"KMS key": encrypt_with}, words("key")),
            *reached({"delete target": delete_target}, words("hook"), files),
        ]
    )
    assert (
        max(verify("COLD").status, encrypt_with("key").status, delete_target("hook").status) < 300
    )


@contextlib.contextmanager
def provider(key: rsa.RSAPrivateKey, name: str) -> Iterator[str]:
    """Run an OIDC provider that publishes this key under this ID, and yield its URL."""
    modulus = encoded(key.public_key().public_numbers().n.to_bytes(256, "big"))

    class Provider(Discovery):
        keys = [{"kty": "RSA", "alg": "RS256", "kid": name, "n": modulus, "e": "AQAB"}]

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Provider) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@fixed_by("canonical-names", fails_on="2.0.0", **ONE_SERVER)
def test_a_login_belongs_to_its_provider(nodes: Nodes) -> None:
    keys = {name: rsa.generate_private_key(65537, 2048) for name in ("staff", "guests")}
    with provider(keys["staff"], "staff") as staff, provider(keys["guests"], "guests") as guests:
        urls = {"staff": staff, "guests": guests}
        for name, url in urls.items():
            settings = {"CONFIG_URL": f"{url}/.well-known/openid-configuration", "CLIENT_ID": name}
            settings |= {"ROLE_POLICY": "readonly", "CLIENT_SECRET": SECRET}
            nodes.environment |= {
                f"MINIO_IDENTITY_OPENID_{k}_{name}": v for k, v in settings.items()
            }
        nodes.restart()
        until(
            "the providers", lambda: "roleARN" in nodes.mc(1, "idp", "openid", "ls", "s3", "--json")
        )
        listed = json.loads(nodes.mc(1, "idp", "openid", "ls", "s3", "--json"))
        roles = {entry["name"]: entry.get("roleARN") for entry in listed}

        def logs_in(role: str, signer: str) -> bool:
            def sign(text: bytes) -> bytes:
                return keys[signer].sign(text, padding.PKCS1v15(), SHA256())

            form = {"Action": "AssumeRoleWithWebIdentity", "Version": "2011-06-15"}
            form["WebIdentityToken"] = token(
                "RS256", sign, signer, iss=urls[role], aud=role, sub="alice"
            )
            with requests.Session() as session:
                session.trust_env = False
                return session.post(nodes.url(1), form | {"RoleArn": roles[role]}).ok

        for name in keys:
            until(f"a login at {name}", lambda name=name: logs_in(name, name), 30)
        faults = [f"{b} signs for {a}" for a in keys for b in keys if a != b and logs_in(a, b)]
        must(Accounts(nodes).add_user("alice"))
        must(Accounts(nodes).attach("alice", "readonly"))
        query = {"listType": "all", "allConfigs": "true"}
        own = admin(
            nodes, "GET", "idp/openid/list-access-keys-bulk", keys=("alice", SECRET), **query
        )
        if b"accessKey" in decrypt(must(own).body, SECRET):
            faults.append("a local user lists the keys of the provider's user with its name")
    assert_none(faults)
