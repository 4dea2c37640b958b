# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SSO: users of LDAP (OpenLDAP) and OIDC (Canaille) log in and get their groups' policies."""

from __future__ import annotations

import http.server
import json
import re
import shutil
import ssl
import subprocess
import sys
import threading
import urllib.parse
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import requests

from tests.support.collection.modules import execute, runner
from tests.support.collection.nginx import nginx, rendered
from tests.support.endpoint import ACCESS_KEY
from tests.support.ldap import GROUPS, certificates
from tests.support.network import free_port, listens
from tests.support.server import Server, running
from tests.support.waiting import until

pytestmark = pytest.mark.nightly

PASSWORD, CLIENT_SECRET = "one-password-nobody-may-see", "one-client-secret-nobody-may-see"
APPLICATION = {"name": "reports", "secret_key": "one-secret-key-nobody-may-see"}
READERS = {
    "name": "readers",
    "policy": {
        "Statement": {
            "Effect": "Allow",
            "Action": ["s3:GetObject", "s3:ListBucket"],
            "Resource": ["arn:aws:s3:::reports", "arn:aws:s3:::reports/*"],
        }
    },
}


def assumed(server: Server, action: str, **said: str) -> Any:
    """Log in through STS. Return an S3 client, or the server's error message."""
    answer = requests.post(
        server.url, data={"Action": action, "Version": "2011-06-15", **said}, timeout=30
    )
    found = dict(
        re.findall(r"<(AccessKeyId|SecretAccessKey|SessionToken|Message)>(.*?)</", answer.text)
    )
    if answer.status_code != 200:
        return found["Message"]
    import boto3

    return boto3.client(
        "s3",
        endpoint_url=server.url,
        region_name=server.region,
        aws_access_key_id=found["AccessKeyId"],
        aws_secret_access_key=found["SecretAccessKey"],
        aws_session_token=found["SessionToken"],
    )


def reads_reports_alone(s3: Any) -> bool:
    """Assert that the client can read the bucket `reports`, but can neither write to it nor read other buckets."""
    from botocore.exceptions import ClientError

    assert s3.get_object(Bucket="reports", Key="a")["Body"].read() == b"content"
    for refused in (
        lambda: s3.put_object(Bucket="reports", Key="b", Body=b""),
        lambda: s3.get_object(Bucket="others", Key="a"),
    ):
        with pytest.raises(ClientError, match="AccessDenied"):
            refused()
    return True


def fill(server: Server) -> None:
    for bucket in ("reports", "others"):
        server.boto3().create_bucket(Bucket=bucket)
        server.boto3().put_object(Bucket=bucket, Key="a", Body=b"content")


def applied(server: Server, manifest: dict[str, Any]) -> list[dict[str, Any]]:
    """Apply a manifest, restart MinIO, and apply the manifest again, as configure.yml does. Return the results of both runs."""
    found = []
    for restarts in (True, False):
        foretold = runner(server)("apply", {"manifest": manifest}, check=True)
        done = runner(server)("apply", {"manifest": manifest})
        assert not done.get("failed"), done["msg"]
        assert done["results"] == foretold["results"]
        assert not any(secret in json.dumps(done) for secret in (PASSWORD, CLIENT_SECRET))
        assert any(entry.get("restart_needed") for entry in done["results"]) is restarts
        found.append(done)
        if restarts:
            server.restart()
            # An application that keeps running makes the server load its user from before LDAP.
            server.signs(APPLICATION["name"], APPLICATION["secret_key"])
    return found


@pytest.fixture(scope="module")
def with_directory(tmp_path_factory, directory) -> Iterator[Server]:
    """A server that has a local application user, and is then switched to LDAPS."""
    folder, console = tmp_path_factory.mktemp("with-directory"), free_port()
    trusted = folder / ".minio/certs/CAs"
    trusted.mkdir(parents=True)
    shutil.copy(directory.folder / "ca.crt", trusted)
    options = {"MINIO_BROWSER": "on", "MINIO_CONSOLE_ADDRESS": f"127.0.0.1:{console}"}
    with running(folder, **options) as server:
        server.console = f"http://127.0.0.1:{console}"
        fill(server)
        before = {"policies": [READERS], "users": [{**APPLICATION, "policies": ["readers"]}]}
        runner(server)("apply", {"manifest": before})
        secure = {"server_addr": f"127.0.0.1:{directory.tls_port}", "server_insecure": False}
        first, second = applied(
            server,
            {
                **before,
                "ldap": [{**directory.settings, **secure}],
                "policy_attachments": [
                    {"entity": f"ldap_group:cn=readers,{GROUPS}", "policies": ["readers"]}
                ],
            },
        )
        assert [entry["kind"] for entry in first["results"] if entry["changed"]] == ["ldap"]
        assert [entry["kind"] for entry in second["results"] if entry["changed"]] == [
            "service_account",
            "policy_attachment",
        ]
        yield server


def test_ldap_user_gets_the_policy_of_its_group(with_directory, directory):
    alice = {"LDAPUsername": "alice", "LDAPPassword": directory.password}
    assert reads_reports_alone(assumed(with_directory, "AssumeRoleWithLDAPIdentity", **alice))
    carol = {**alice, "LDAPUsername": "carol"}
    message = assumed(with_directory, "AssumeRoleWithLDAPIdentity", **carol)
    assert "expecting a policy to be set for user" in message
    wrong = {**alice, "LDAPPassword": "another"}
    assert "no user has this name" in assumed(with_directory, "AssumeRoleWithLDAPIdentity", **wrong)


def test_application_keeps_its_access_key_and_policies_after_the_switch_to_ldap(with_directory):
    key = with_directory.boto3(APPLICATION["name"], APPLICATION["secret_key"])
    assert reads_reports_alone(key)


def test_per_bucket_access_for_application_accounts_works_with_ldap_enabled(with_directory):
    user = {**APPLICATION, "name": "short", "buckets": {"reports": "read-only"}}
    for changed in (True, False):
        result = runner(with_directory)("apply", {"manifest": {"users": [user]}})
        assert not result.get("failed") and result["changed"] is changed, result
    assert reads_reports_alone(with_directory.boto3("short", APPLICATION["secret_key"]))


def test_ldap_works_over_starttls_with_a_private_ca(with_directory, directory):
    """MinIO connects to the LDAP server before it stores the settings, so a successful task proves that StartTLS works."""
    secure = {**directory.settings, "server_insecure": False, "server_starttls": True}
    result = execute("ldap", {**with_directory.connection, **secure}, False)
    assert result["changed"] is True, result


def test_ldap_user_can_log_in_to_the_console_only_with_a_policy(with_directory, directory):
    for name, status in (("alice", 204), ("carol", 401)):
        login = {"accessKey": name, "secretKey": directory.password}
        answer = requests.post(f"{with_directory.console}/api/v1/login", json=login, timeout=30)
        assert answer.status_code == status, answer.text


def permissions(server: Server, name: str) -> list[bool]:
    """Return which test requests the user is allowed: a PUT with replication headers, and a PUT and a listing in each folder of the bucket `home`."""
    from botocore.exceptions import ClientError

    def replica(request: Any, **_more: Any) -> None:
        request.headers["X-Amz-Replication-Status"] = "REPLICA"

    s3, source = (server.boto3(name, APPLICATION["secret_key"]) for _client in range(2))
    source.meta.events.register("before-sign.s3.PutObject", replica)
    calls = [partial(source.put_object, Key=f"{name}/replica", Body=b"")]
    for folder in ("one", "two", ACCESS_KEY):
        calls += [partial(s3.put_object, Key=f"{folder}/a", Body=b"")]
        calls += [partial(s3.list_objects_v2, Prefix=f"{folder}/")]
    allowed = []
    for call in calls:
        try:
            allowed.append(bool(call(Bucket="home")))
        except ClientError as error:
            assert error.response["Error"]["Code"] == "AccessDenied"
            allowed.append(False)
    return allowed


def test_enabling_ldap_does_not_change_the_permissions_of_existing_accounts(tmp_path, directory):
    own = [
        {"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::home/${aws:username}/*"},
        {
            "Effect": "Allow",
            "Action": "s3:ListBucket",
            "Resource": "arn:aws:s3:::home",
            "Condition": {"StringLike": {"s3:prefix": "${aws:userid}/*"}},
        },
    ]
    held = {"one": "own", "two": "own", "replicator": "readwrite"}
    manifest = {
        "buckets": [{"name": "home"}],
        "policies": [{"name": "own", "policy": {"Statement": own}}],
        "users": [{**APPLICATION, "name": name, "policies": [held[name]]} for name in held],
    }
    with running(tmp_path) as server:
        runner(server)("apply", {"manifest": manifest})
        before = {name: permissions(server, name) for name in held}
        assert before["one"] == [False, True, True, False, False, False, False]
        assert all(before["replicator"])
        applied(server, {**manifest, "ldap": [directory.settings]})
        assert {name: permissions(server, name) for name in held} == before


def test_enabling_sso_fails_if_an_existing_account_would_lose_access(tmp_path, directory):
    def user(name: str, **more: Any) -> dict[str, Any]:
        return {**APPLICATION, "name": name, **more}

    names = ("stray", "kept", "member", "parent", "rotated", "secretless")
    there = {
        "users": [*map(user, names), user("more", policies=["readonly"])]
        + [user("disabled", status="disabled")],
        "groups": [{"name": "crew", "members": ["member"], "policies": ["writeonly"]}],
        "service_accounts": [{"access_key": "device", "secret_key": PASSWORD, "user": "parent"}],
    }
    careless = [*map(user, ("member", "parent", "more")), {"name": "secretless"}]
    careless += [user("rotated", secret_key=PASSWORD, update_secret="on_create")]
    cured = [user("member", policies=["writeonly"]), user("more", policies=["readonly"])]
    cured += [user("parent"), user("secretless"), {"name": "stray", "state": "absent"}]
    cured += [user("rotated", secret_key=PASSWORD)]
    with running(tmp_path) as server:

        def switch(check: bool, **manifest: Any) -> dict[str, Any]:
            options = {
                "manifest": {"ldap": [directory.settings], **manifest},
                "prune_keep": ["kept"],
            }
            return runner(server)("apply", options, check=check)

        assert not runner(server)("apply", {"manifest": there}).get("failed")
        for check in (True, False):
            message = switch(check, users=careless)["msg"]
            assert re.findall(r"(?:on: |; )(\w+ \w+)", message) == [
                *("user stray", "user more", "user secretless", "user rotated", "user member"),
                "service_account device",
            ], message
        keycloak = {"config_url": "https://127.0.0.1:1", "client_id": "minio", "vendor": "keycloak"}
        openid = {"openid": [{**keycloak, "client_secret": CLIENT_SECRET}]}
        message = runner(server)("apply", {"manifest": openid}, check=True)["msg"]
        assert "deletes user parent, because it has the service_account device" in message
        assert runner(server)("manifest_info", {"kinds": ["ldap"]})["manifest"] == {"ldap": []}
        gone = [{"access_key": "device", "state": "absent"}]
        result = switch(False, users=cured, service_accounts=gone)
        assert not result.get("failed"), result["msg"]


class Provider:
    """The running OIDC provider, with a helper that logs in like a browser."""

    def __init__(self, port: int, process: subprocess.Popen[str]) -> None:
        self.process = process
        self.config_url = f"http://localhost:{port}/.well-known/openid-configuration"

    def logged_in(self, browser: requests.Session, address: str, name: str) -> requests.Response:
        """Open the URL, submit the user name and password, and follow the redirect back."""
        asked = browser.get(address, timeout=30)
        asked = browser.post(asked.url, data={"login": name}, timeout=30)
        return browser.post(asked.url, data={"password": PASSWORD}, timeout=30)


@pytest.fixture(scope="module")
def entrance() -> int:
    """The console's port on the load balancer."""
    return free_port()


@pytest.fixture(scope="module")
def provider(entrance) -> Iterator[Provider]:
    port = free_port()
    process = subprocess.Popen(
        [
            Path(sys.executable).with_name("uv"),
            *("run", "-q", "--script", Path(__file__).with_name("oidc_provider.py")),
        ],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    )
    told = {
        "port": port,
        "password": PASSWORD,
        "groups": {"readers": ["alice"], "staff": ["carol"]},
        "client_id": "minio",
        "client_secret": CLIENT_SECRET,
        "redirect_uris": [f"http://127.0.0.1:{entrance}/oauth_callback"],
    }
    process.stdin.write(json.dumps(told) + "\n")
    process.stdin.flush()
    assert process.stdout.readline() == "ready\n"
    yield Provider(port, process)
    process.stdin.close()
    process.wait()


@pytest.fixture(scope="module")
def with_provider(tmp_path_factory, provider) -> Iterator[Server]:
    """A server with OIDC login, which maps the claim `groups` to policies of the same name."""
    folder, console = tmp_path_factory.mktemp("with-provider"), free_port()
    options = {"MINIO_BROWSER": "on", "MINIO_CONSOLE_ADDRESS": f"127.0.0.1:{console}"}
    with running(folder, **options) as server:
        server.console = f"127.0.0.1:{console}"
        fill(server)
        openid = {
            "config_url": provider.config_url,
            "client_id": "minio",
            "client_secret": CLIENT_SECRET,
            "display_name": "the company",
            "claim_name": "groups",
            "redirect_uri_dynamic": True,
        }
        applied(server, {"policies": [READERS], "openid": [openid]})
        yield server


def test_oidc_token_grants_the_policies_in_its_groups_claim(with_provider, provider, entrance):
    known = requests.get(provider.config_url, timeout=30).json()
    back = f"http://127.0.0.1:{entrance}/oauth_callback"
    asked = {"client_id": "minio", "response_type": "code", "redirect_uri": back}
    query = urllib.parse.urlencode({**asked, "scope": "openid profile groups"})
    tokens = {}
    for name in ("alice", "carol"):
        browser = requests.Session()
        # Read the authorization code from the URL of the failed redirect. It fails because nothing listens at the redirect URI.
        with pytest.raises(requests.ConnectionError) as gone:
            provider.logged_in(browser, f"{known['authorization_endpoint']}?{query}", name)
        code = re.search(r"code=([^&]+)", gone.value.request.url)[1]
        grant = {"grant_type": "authorization_code", "code": code, "redirect_uri": back}
        answer = requests.post(
            known["token_endpoint"], data=grant, auth=("minio", CLIENT_SECRET), timeout=30
        )
        tokens[name] = answer.json()["id_token"]
    action = "AssumeRoleWithWebIdentity"
    assert reads_reports_alone(assumed(with_provider, action, WebIdentityToken=tokens["alice"]))
    message = assumed(with_provider, action, WebIdentityToken=tokens["carol"])
    assert "None of the given policies (`staff`) are defined" in message


def test_oidc_user_logs_in_to_the_console_through_the_load_balancer(
    with_provider, provider, entrance, tmp_path
):
    port = free_port()
    text = rendered(tmp_path, [f"127.0.0.1:{with_provider.port}"], port)
    text = text.replace("server 127.0.0.1:9011 ", f"server {with_provider.console} ")
    console = re.findall(r"listen (127\.0\.0\.1:\d+)", text)[1]
    text = text.replace(f"listen {console}", f"listen 127.0.0.1:{entrance}")
    address = f"http://127.0.0.1:{entrance}"
    with nginx(tmp_path, text, port):
        (button,) = requests.get(f"{address}/api/v1/login", timeout=30).json()["redirectRules"]
        link = button["redirect"]
        browser = requests.Session()
        arrived = provider.logged_in(browser, address + link, "alice")
        assert arrived.url == f"{address}/", arrived.text
        listed = browser.get(f"{address}/api/v1/buckets/reports/objects", timeout=30)
        assert [item["name"] for item in listed.json()["objects"]] == ["a"]
        refused = provider.logged_in(requests.Session(), address + link, "carol")
        assert refused.status_code == 403 and "None of the given policies" in refused.text
        # Open the OIDC callback URL without the cookies of the browser that started the login. The console must reject it.
        stolen = requests.get(refused.url, timeout=30)
        assert stolen.status_code == 403 and "not begun in this browser" in stolen.text


def test_console_verifies_the_certificate_of_the_oidc_provider(
    provider: Provider, tmp_path: Path
) -> None:
    """The provider's discovery document is served over TLS, and then with another CA's certificate."""
    context, address = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), f"127.0.0.1:{free_port()}"
    (tmp_path / "discovery").write_bytes(requests.get(provider.config_url, timeout=30).content)
    handler = partial(http.server.SimpleHTTPRequestHandler, directory=str(tmp_path))

    def new_certificate() -> None:
        certificates(tmp_path)
        context.load_cert_chain(tmp_path / "server.crt", tmp_path / "server.key")

    def start_login() -> requests.Response:
        return requests.get(f"http://{address}/sign-on?with=_", allow_redirects=False, timeout=30)

    new_certificate()
    (tmp_path / ".minio/certs/CAs").mkdir(parents=True)
    shutil.copy(tmp_path / "ca.crt", tmp_path / ".minio/certs/CAs")
    with http.server.ThreadingHTTPServer(("127.0.0.1", free_port()), handler) as front:
        front.socket = context.wrap_socket(front.socket, server_side=True)
        threading.Thread(target=front.serve_forever, daemon=True).start()
        options = {
            "MINIO_BROWSER": "on",
            "MINIO_CONSOLE_ADDRESS": address,
            "MINIO_IDENTITY_OPENID_CONFIG_URL": f"https://localhost:{front.server_port}/discovery",
            "MINIO_IDENTITY_OPENID_CLIENT_ID": "minio",
        }
        with running(tmp_path, **options):
            until("the console", lambda: listens(address))
            assert start_login().status_code == 302
            new_certificate()
            refused = start_login()
            assert refused.status_code == 403 and "unknown authority" in refused.text
        front.shutdown()
