# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A login through OIDC, LDAP or a certificate gets only the identity that was proved, and ends when the person leaves."""

from __future__ import annotations

import contextlib
import hmac
import http.client
import json
import os
import select
import socket
import socketserver
import ssl
import subprocess
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.hashes import SHA256
from minio.crypto import encrypt

from ansible_collections.oracle1.minio.plugins.module_utils._api.crypto import decrypt
from tests.server.regression.exploits.site import encoded, may
from tests.server.regression.exploits.site import token as signed_token
from tests.server.regression.names import ONE_SERVER, admin
from tests.server.regression.test_account_rights import imported
from tests.server.regression.test_integrity_accounts import ADMIN, SECRET, add_user, attach
from tests.server.regression.test_integrity_keycloak import Keycloak, keycloak  # noqa: F401
from tests.server.regression.test_numbers import identity_plugin
from tests.server.regression.test_policies import add_policy, document
from tests.support.integrity import fixed_by
from tests.support.ldap import GROUPS, PEOPLE, Directory
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
ONE = ONE_SERVER | {"fails_on": "2.0.0"}
# The hourly comparison with the provider begins about a second after a start.
SOON = {"_MINIO_IAM_REFRESH_INTERVAL": "1s"}


def restart(nodes: Nodes, kind: str, settings: dict[str, str], **more: str) -> None:
    nodes.environment |= {f"MINIO_IDENTITY_{kind}_{k.upper()}": v for k, v in settings.items()}
    nodes.environment |= more
    nodes.restart()
    until("the accounts", lambda: admin(nodes, "GET", "list-canned-policies").status == 200)


def log_in(nodes: Nodes, how: str, **form: str) -> Response:
    query = {"Action": f"AssumeRoleWith{how}Identity", "Version": "2011-06-15", **form}
    return nodes.request(1, "POST", "/", query, keys=None)


def send(nodes: Nodes, login: Response, method: str, path: str, query=None, body=b"") -> Response:
    keys = login.one("AccessKeyId"), login.one("SecretAccessKey")
    header = {"X-Amz-Security-Token": login.one("SessionToken")}
    return nodes.request(1, method, path, query, header, body, keys=keys)


def create_key(nodes: Nodes, login: Response, name: str) -> None:
    text = json.dumps({"accessKey": name, "secretKey": SECRET}).encode()
    body = encrypt(text, login.one("SecretAccessKey"))
    must(send(nodes, login, "PUT", f"{ADMIN}/add-service-account", body=body))


def use_provider(nodes: Nodes, provider: Keycloak, **settings: str) -> None:
    restart(
        nodes, "OPENID", {"config_url": f"{provider.url}/discovery", "client_id": "app"} | settings
    )


def signed(provider: Keycloak, key: Any = None, kid: str = "1", **changes: Any) -> str:
    """Return a token. A claim whose value is None is left out."""
    claims = {"sub": "ann", "aud": "app", "iss": provider.url, "policy": "readwrite"}
    claims |= {"exp": int(time.time()) + 3600} | changes
    parts = {"alg": "RS256", "kid": kid}, {k: v for k, v in claims.items() if v is not None}
    text = ".".join(encoded(json.dumps(part).encode()) for part in parts)
    signature = (key or provider.key).sign(text.encode(), padding.PKCS1v15(), SHA256())
    return f"{text}.{encoded(signature)}"


@fixed_by("checked-logins", **ONE)
def test_token_needs_the_issuer_the_client_and_an_expiry(nodes: Nodes, keycloak: Keycloak) -> None:  # noqa: F811
    def accepted(cases: dict[str, dict[str, Any]]) -> set[str]:
        tokens = {name: signed(keycloak, **claims) for name, claims in cases.items()}
        return {
            name
            for name, token in tokens.items()
            if log_in(nodes, "Web", WebIdentityToken=token, DurationSeconds="900").status == 200
        }

    use_provider(nodes, keycloak)
    good = {"plain": {}, "list": {"aud": ["a", "app"]}, "party": {"aud": "account", "azp": "app"}}
    bad = {
        "other issuer": {"iss": f"{keycloak.url}/other"},
        "no issuer": {"iss": None},
        "no expiry": {"exp": None},
        "expiry 0": {"exp": 0},
        "comma in aud": {"aud": "other,app"},
        "comma in a list": {"aud": ["other, app"]},
        "comma in azp": {"aud": "other", "azp": "other,app"},
    }
    assert accepted(good | bad) == set(good)
    for issuer, right, wrong in (
        ("https://accounts.google.com", {"iss": "accounts.google.com"}, {"iss": "google.com"}),
        (
            "https://login.example/{tenantid}/v2.0",
            {"iss": "https://login.example/a/v2.0", "tid": "a"},
            {"iss": "https://login.example/a/v2.0", "tid": "b"},
        ),
    ):
        keycloak.pages["/discovery"]["issuer"] = issuer
        use_provider(nodes, keycloak)
        assert accepted({"right": right, "wrong": wrong}) == {"right"}, issuer


@fixed_by("checked-logins", **ONE)
def test_userinfo_counts_only_for_the_subject_of_the_token(
    nodes: Nodes,
    keycloak: Keycloak,  # noqa: F811
) -> None:
    keycloak.pages["/discovery"]["userinfo_endpoint"] = f"{keycloak.url}/userinfo"
    keycloak.pages["/userinfo"] = {"sub": "boss", "policy": "consoleAdmin", "azp": "app"}
    use_provider(nodes, keycloak, claim_userinfo="on")

    def status(**claims: Any) -> int:
        token = signed(keycloak, policy=None, **claims)
        return log_in(nodes, "Web", WebIdentityToken=token, WebIdentityAccessToken="a").status

    found = status(sub="boss"), status(sub="ann"), status(sub=None), status(sub="boss", aud="other")
    assert found == (200, 400, 400, 400)


@fixed_by("checked-logins", **ONE)
def test_key_that_the_provider_has_withdrawn_signs_no_login(
    nodes: Nodes,
    keycloak: Keycloak,  # noqa: F811
) -> None:
    use_provider(nodes, keycloak)
    old, key = signed(keycloak), rsa.generate_private_key(65537, 2048)
    keys, keycloak.pages["/keys"] = keycloak.pages["/keys"], {"error": "maintenance"}
    must(log_in(nodes, "Web", WebIdentityToken="nonsense"), 400)
    assert log_in(nodes, "Web", WebIdentityToken=old).status == 200
    modulus = encoded(key.public_key().public_numbers().n.to_bytes(256, "big"))
    keycloak.pages["/keys"] = {"keys": [keys["keys"][0] | {"kid": "2", "n": modulus}]}
    tokens = signed(keycloak, key, "2"), old
    assert [log_in(nodes, "Web", WebIdentityToken=each).status for each in tokens] == [200, 400]


@fixed_by("checked-logins", **ONE)
def test_invalid_tokens_do_not_flood_the_provider(nodes: Nodes, keycloak: Keycloak) -> None:  # noqa: F811
    asked = []

    class Counted(dict):
        def get(self, path):
            asked.append(path)
            return super().get(path)

    use_provider(nodes, keycloak)
    keycloak.pages, began = Counted(keycloak.pages), time.monotonic()
    for _attempt in range(4):
        must(log_in(nodes, "Web", WebIdentityToken=signed(keycloak, kid="unknown")), 400)
    assert len(asked) <= 1.5 + time.monotonic() - began


@fixed_by("keycloak-purge", **ONE)
def test_session_ends_when_keycloak_has_lost_its_user(nodes: Nodes, keycloak: Keycloak) -> None:  # noqa: F811
    use_provider(nodes, keycloak, vendor="keycloak", keycloak_admin_url=f"{keycloak.url}/admin")
    left, stays = (
        must(log_in(nodes, "Web", WebIdentityToken=signed(keycloak, sub=name)))
        for name in ("left", "stays")
    )
    add_user(nodes, "local")
    issued = nodes.endpoint().boto3("local", SECRET, service="sts")
    local = issued.assume_role(RoleArn="arn:x:ignored:by:minio", RoleSessionName="session")
    restart(nodes, "OPENID", {}, **SOON)
    assert eventually(lambda: send(nodes, left, "GET", "/").status == 403, 15)
    assert send(nodes, stays, "GET", "/").status == 200
    text = "".join(f"<{name}>{value}</{name}>" for name, value in local["Credentials"].items())
    assert send(nodes, Response(200, {}, text.encode()), "GET", "/").status == 200


@fixed_by("canonical-names", **ONE)
def test_new_user_cannot_take_the_name_of_a_login(nodes: Nodes, keycloak: Keycloak) -> None:  # noqa: F811
    use_provider(nodes, keycloak)
    login = must(log_in(nodes, "Web", WebIdentityToken=signed(keycloak)))
    taken = json.loads(must(send(nodes, login, "GET", f"{ADMIN}/accountinfo")).body)["AccountName"]
    body = {"secretKey": SECRET, "status": "enabled"}
    found = [
        admin(nodes, "PUT", "add-user", body, sealed=True, accessKey=name).status
        for name in (taken, "x" * len(taken))
    ]
    assert found == [400, 200]


def use_directory(nodes: Nodes, directory: Directory, **changes: str) -> None:
    settings = {
        name: "on" if value is True else value[0] if isinstance(value, list) else value
        for name, value in directory.settings.items()
    }
    restart(nodes, "LDAP", settings | changes)


def as_person(nodes: Nodes, name: str, password: str = Directory.password, **form: str) -> Response:
    return log_in(nodes, "LDAP", LDAPUsername=name, LDAPPassword=password, **form)


def grant(nodes: Nodes, group: str, *statements: dict[str, Any]) -> None:
    must(add_policy(nodes, group, document(*statements)))
    attach(nodes, group, f"cn={group},{GROUPS}", group=True)


@fixed_by("checked-logins", **ONE)
def test_ldap_user_has_the_name_that_the_directory_stores(
    nodes: Nodes, directory: Directory
) -> None:
    search = "(&(objectClass=person)(|(userid=%s)(mail=%s@example.com)(mail=%s)))"
    use_directory(nodes, directory, user_dn_search_filter=search)
    bucket = nodes.bucket()
    grant(nodes, "writers", may("PutObject", on=(f"{bucket[1:]}/${{ldap:username}}/*",)))
    for typed, stored in (
        ("alice", "alice"),
        ("ALICE", "alice"),
        ("alice ", "alice"),
        ("Alice@Example.com", "alice@example.com"),
    ):
        login = must(as_person(nodes, typed))
        for folder in (typed, stored):
            status = send(nodes, login, "PUT", f"{bucket}/{folder}/key").status
            assert status == (200 if folder == stored else 403), (typed, folder)
    key = {"targetUser": "BOB", "accessKey": "of-bob", "secretKey": SECRET}
    must(admin(nodes, "PUT", "idp/ldap/add-service-account", key, sealed=True))
    assert nodes.request(1, "PUT", f"{bucket}/bob/key", keys=("of-bob", SECRET)).status == 200


@fixed_by("CVE-2026-33419", **ONE)
def test_guesses_of_an_ldap_password_are_limited(nodes: Nodes, directory: Directory) -> None:
    use_directory(nodes, directory)
    grant(nodes, "readers", may("*", on=("*",)))
    with ThreadPoolExecutor(12) as threads:
        logins = threads.map(lambda _: as_person(nodes, "alice").status, range(24))
    assert set(logins) == {200}
    for name in ("alice", "nobody"):
        found = [as_person(nodes, name, "wrong").status for _attempt in range(14)]
        assert found[:10] == [400] * 10 and 429 in found, name
    assert as_person(nodes, "bob").status == 200


@fixed_by("conditions-see-used-values", **ONE)
def test_deny_of_a_long_lifetime_binds_every_login(nodes: Nodes, directory: Directory) -> None:
    # No policy can name the other ways to log in, except by a star.
    for action in ("sts:AssumeRole", "sts:AssumeRoleWithLDAPIdentity", "sts:*"):
        must(add_policy(nodes, "none", document(may(action, effect="Deny"))), 400)
    long = {"NumericGreaterThan": {"sts:DurationSeconds": 1000}}
    statements = may("*", on=("*",)), {"Effect": "Deny", "Action": "*", "Condition": long}
    must(add_policy(nodes, "short", document(*statements)))
    add_user(nodes, "app")
    attach(nodes, "short", "app")
    sts = nodes.endpoint().boto3("app", SECRET, service="sts")

    def assumes(**duration: int) -> bool:
        with contextlib.suppress(sts.exceptions.ClientError):
            return bool(
                sts.assume_role(RoleArn="arn:x:ignored:by:minio", RoleSessionName="ab", **duration)
            )
        return False

    found = assumes(DurationSeconds=1000), assumes(DurationSeconds=1001), assumes()
    assert found == (True, False, False)
    use_directory(nodes, directory)
    grant(nodes, "readers", *statements)
    found = [as_person(nodes, "bob", DurationSeconds=each).status for each in ("1000", "1001")]
    assert found == [200, 403]


@fixed_by("keycloak-purge", **ONE)
def test_ldap_sessions_follow_the_directory_also_after_sites_are_linked(
    nodes: Nodes, directory: Directory
) -> None:
    use_directory(nodes, directory)
    bucket = nodes.bucket()
    grant(nodes, "readers", may("ListBucket", on=("*",)))
    grant(nodes, "writers", may("PutObject", on=("*",)))
    alice, bob = (must(as_person(nodes, name)) for name in ("alice", "bob"))
    layout = {"executable": nodes.executable, "environment": nodes.environment, **ONE_SERVER}
    with Nodes(nodes.directory / "other", **layout) as other:
        until("the accounts", lambda: admin(other, "GET", "list-canned-policies").status == 200)
        nodes.mc(1, "admin", "replicate", "add", "s3", "other", other=other.url(1))
        must(send(nodes, alice, "PUT", f"{bucket}/key"))
        nodes.environment |= SOON
        use_directory(
            nodes,
            directory,
            user_dn_search_filter="(&(uid=%s)(!(sn=bob)))",
            group_search_filter="(&(member=%d)(!(cn=writers)))",
        )
        assert eventually(lambda: send(nodes, bob, "GET", bucket).status == 403, 15)
        assert eventually(lambda: send(nodes, alice, "PUT", f"{bucket}/key").status == 403, 15)
        assert send(nodes, alice, "GET", bucket).status == 200


@contextlib.contextmanager
def slow_group_search(directory: Directory) -> Iterator[Any]:
    """Yield a proxy of the directory, which holds a search for alice's groups back until `go` is set."""

    class Relay(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            with socket.create_connection((directory.host, directory.port)) as far:
                other = {far: self.request, self.request: far}
                while data := (ready := select.select(list(other), [], [])[0][0]).recv(65536):
                    if ready is not far and b"member" in data and b"alice" in data:
                        proxy.held.set()
                        proxy.go.wait(30)
                    other[ready].sendall(data)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Relay) as proxy:
        proxy.daemon_threads, proxy.held, proxy.go = True, threading.Event(), threading.Event()
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        try:
            yield proxy
        finally:
            proxy.shutdown()


@fixed_by("settings-lock", **ONE)
def test_refresh_of_ldap_groups_undoes_no_revocation(nodes: Nodes, directory: Directory) -> None:
    use_directory(nodes, directory)
    bucket = nodes.bucket()
    grant(nodes, "readers", may("ListBucket", on=("*",)))
    grant(nodes, "writers", may("PutObject", on=("*",)))
    login = must(as_person(nodes, "alice"))
    for name in ("removed", "disabled", "kept"):
        create_key(nodes, login, name)

    def status(name: str, method: str = "GET", path: str = bucket) -> int:
        return nodes.request(1, method, path, keys=(name, SECRET)).status

    with slow_group_search(directory) as proxy:
        nodes.environment |= SOON
        search = "(&(member=%d)(!(cn=writers)))"
        address = "{}:{}".format(*proxy.server_address)
        use_directory(nodes, directory, server_addr=address, group_search_filter=search)
        until("the refresh", proxy.held.is_set, 20)
        must(admin(nodes, "DELETE", "delete-service-account", accessKey="removed"))
        off = {"newStatus": "off"}
        must(admin(nodes, "POST", "update-service-account", off, sealed=True, accessKey="disabled"))
        proxy.go.set()
        until("the new groups", lambda: status("kept", "PUT", f"{bucket}/key") == 403, 20)
        assert not eventually(lambda: 200 in (status("removed"), status("disabled")), 1)
        assert status("kept") == 200


@fixed_by("SN-2026-017", **ONE)
def test_ldap_user_learns_nothing_about_others(nodes: Nodes, directory: Directory) -> None:
    use_directory(nodes, directory)
    grant(nodes, "readers", may("ListBucket", on=("*",)))
    alice, revoke = must(as_person(nodes, "alice")), f"{ADMIN}/revoke-tokens/ldap"
    for name in ("bob", "nobody", f"uid=nobody,{PEOPLE}"):
        query = {"userDNs": name, "listType": "all"}
        listed = send(nodes, alice, "GET", f"{ADMIN}/idp/ldap/list-access-keys-bulk", query)
        revoked = send(nodes, alice, "POST", revoke, {"user": name, "fullRevoke": "true"})
        assert (listed.status, revoked.status) == (403, 403), name
    gone = {"user": f"uid=nobody,{PEOPLE}", "fullRevoke": "true"}
    assert nodes.request(1, "POST", revoke, gone).status == 204

    # In this directory, root's name is also a login name of alice.
    create_key(nodes, alice, "of-alice")
    use_directory(nodes, directory, user_dn_search_filter="(&(uid=alice)(!(sn=%s)))")
    must(admin(nodes, "PUT", "add-service-account", {"accessKey": "of-root", "secretKey": SECRET}, sealed=True))  # fmt: skip
    for route in ("idp/ldap/list-access-keys", "idp/ldap/list-access-keys-bulk"):
        own = send(nodes, alice, "GET", f"{ADMIN}/{route}", {"listType": "all", "userDN": ""})
        assert b"of-alice" in decrypt(must(own).body, alice.one("SecretAccessKey"))
        other = admin(nodes, "GET", route, keys=("of-root", SECRET), listType="all", userDN="")
        assert other.status != 200 or b"of-alice" not in decrypt(other.body, SECRET)


@fixed_by("checked-logins", **ONE)
def test_certificate_counts_only_if_the_client_has_its_key(nodes: Nodes) -> None:
    folder = nodes.directory / "tls"
    (certs := self_signed(folder / "certs")).joinpath("CAs").mkdir()
    new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
    leaf = "-addext basicConstraints=CA:FALSE -addext extendedKeyUsage=clientAuth"
    for name, more in (("ca", ""), ("own", ""), ("readonly", f"{leaf} -CA ca.crt -CAkey ca.key")):
        command = f"{new} -subj /CN={name} -keyout {name}.key -out {name}.crt {more}"
        subprocess.run(command.split(), cwd=folder, check=True, capture_output=True)
    (certs / "CAs/clients.crt").write_bytes((folder / "ca.crt").read_bytes())
    layout = {"executable": nodes.executable, "certs": certs, **ONE_SERVER}
    with Nodes(folder, environment={"MINIO_IDENTITY_TLS_ENABLE": "on"}, **layout) as server:
        until("the accounts", lambda: admin(server, "GET", "list-canned-policies").status == 200)

        def status(*chain: str, seconds: int = 3600) -> int:
            file, context = folder / "chain.pem", ssl._create_unverified_context()
            file.write_text("".join((folder / f"{name}.crt").read_text() for name in chain))
            context.load_cert_chain(file, folder / f"{chain[0]}.key")
            client = http.client.HTTPSConnection(server.address(1), timeout=30, context=context)
            with contextlib.closing(client):
                login = "/?Action=AssumeRoleWithCertificate&Version=2011-06-15"
                client.request("POST", f"{login}&DurationSeconds={seconds}")
                return client.getresponse().status

        found = status("readonly"), status("readonly", "ca"), status("own", "readonly")
        long = {"NumericGreaterThan": {"sts:DurationSeconds": 1000}}
        deny = {"Effect": "Deny", "Action": "*", "Condition": long}
        must(add_policy(server, "readonly", document(deny)))
        lifetimes = [status("readonly", seconds=each) for each in (1000, 1001)]
    assert (found, lifetimes) == ((200, 200, 400), [200, 403])


@fixed_by("conditions-see-used-values", **ONE)
def test_deny_of_a_long_lifetime_binds_a_login_through_the_plugin(nodes: Nodes) -> None:
    long = {"NumericGreaterThan": {"sts:DurationSeconds": 1000}}
    must(add_policy(nodes, "short", document({"Effect": "Deny", "Action": "*", "Condition": long})))
    login = {"Action": "AssumeRoleWithCustomToken", "Version": "2011-06-15", "Token": "t"}
    login["RoleArn"] = "arn:minio:iam:::role/idmp-test"
    with identity_plugin() as url:
        restart(nodes, "PLUGIN", {"url": url, "role_policy": "short", "role_id": "test"})
        found = [
            nodes.request(1, "POST", "/", login | asked, keys=None).status
            for asked in ({"DurationSeconds": "1000"}, {"DurationSeconds": "1001"}, {})
        ]
    assert found == [200, 403, 403]


@fixed_by("unreadable-accounts", **ONE)
def test_no_user_is_served_without_its_authorization_plugin(
    nodes: Nodes,
    keycloak: Keycloak,  # noqa: F811
) -> None:
    add_user(nodes, "app")
    keycloak.pages["/decide"] = {"result": False}
    nodes.stop(1)
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        nodes.environment["MINIO_POLICY_OPA_URL"] = "http://{}:{}".format(*closed.getsockname())
        nodes.start(1, wait=False)
        until("the attempt", lambda: "Unable to initialize AuthZPlugin" in nodes.log(1), 30)

        def status() -> int:
            return nodes.request(1, "GET", "/", keys=("app", SECRET)).status

        assert not eventually(lambda: status() == 200, 2)
    nodes.kill(1)
    nodes.environment["MINIO_POLICY_OPA_URL"] = f"{keycloak.url}/decide"
    nodes.start(1)
    assert eventually(lambda: status() == 403, 15)


@fixed_by("unreadable-accounts", **ONE)
def test_no_user_is_served_before_the_first_load_of_the_accounts(nodes: Nodes) -> None:
    add_user(nodes, "app")
    must(add_policy(nodes, "scrapes", document({"Effect": "Allow", "Action": "admin:Prometheus"})))
    attach(nodes, "scrapes,readwrite", "app")
    claims = {"sub": "app", "iss": "prometheus", "exp": int(time.time()) + 600}
    text = signed_token(
        "HS512", lambda text: hmac.digest(SECRET.encode(), text, "sha512"), **claims
    )

    def scrape() -> int:
        bearer = {"Authorization": f"Bearer {text}"}
        return nodes.request(1, "GET", "/minio/v2/metrics/node", None, bearer, keys=None).status

    def request() -> int:
        return nodes.request(1, "GET", "/", keys=("app", SECRET)).status

    assert (scrape(), request()) == (200, 200)
    nodes.stop(1)
    # The load waits for this pipe, as for a slow drive.
    slow = nodes.drive(1) / ".minio.sys/config/iam/format.json/xl.meta"
    slow.unlink()
    os.mkfifo(slow)
    nodes.start(1, wait=False)
    until("the start", lambda: nodes.request(1, "GET", "/").status == 200, 30)
    time.sleep(1)
    with ThreadPoolExecutor() as pool:
        found = [each.result() for each in (pool.submit(scrape), pool.submit(request))]
    nodes.kill(1)
    assert found == [403, 503]


@fixed_by("canonical-names", **ONE)
def test_name_of_a_login_stays_taken_for_imports_and_after_its_sessions(
    nodes: Nodes,
    keycloak: Keycloak,  # noqa: F811
) -> None:
    use_provider(nodes, keycloak)
    login = must(log_in(nodes, "Web", WebIdentityToken=signed(keycloak)))
    taken = json.loads(must(send(nodes, login, "GET", f"{ADMIN}/accountinfo")).body)["AccountName"]
    body, free = {"secretKey": SECRET, "status": "enabled"}, "x" * len(taken)
    for _attempt in range(2):
        assert imported(nodes, "users", {taken: body, free: body})["added"]["users"] == [free]
    must(admin(nodes, "POST", "revoke-tokens/builtin", user=taken, fullRevoke="true"), 204)
    must(send(nodes, login, "GET", "/"), 403)
    assert admin(nodes, "PUT", "add-user", body, sealed=True, accessKey=taken).status == 400


@fixed_by("checked-logins", **ONE)
def test_imported_key_passes_no_deny_by_the_spelling_of_its_dn(
    nodes: Nodes, directory: Directory
) -> None:
    use_directory(nodes, directory)
    bucket, name = nodes.bucket(), f"uid=alice,{PEOPLE}"
    deny = may("PutObject", on=("*",), effect="Deny", StringEquals={"ldap:user": name})
    grant(nodes, "readers", may("*", on=("*",)), deny)
    spelt = name.replace("uid=", "UID=")
    entry = {"parent": spelt, "secretKey": SECRET, "groups": [f"cn=readers,{GROUPS}"]}
    imported(nodes, "svcaccts", {"old": entry | {"claims": {"ldapUser": spelt}}})
    must(nodes.request(1, "GET", bucket, keys=("old", SECRET)))
    assert nodes.request(1, "PUT", f"{bucket}/key", keys=("old", SECRET)).status == 403
