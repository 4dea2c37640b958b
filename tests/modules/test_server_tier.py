# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module tier. Tiers of type minio and s3 use a second real server."""

from __future__ import annotations

import base64
import itertools
import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest
import yaml
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.modules import tier
from tests.modules.checks import pairs
from tests.support.collection.playbooks import play
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import Server, running

SECRET = "one-tier-secret-nobody-may-see"
TIERS: list[dict[str, Any]] = [
    {"type": "minio", "bucket": "cold", "prefix": "a"},
    {"type": "minio", "bucket": "cold", "prefix": "b/", "tier_region": "us-east-1"},
    {"type": "s3", "bucket": "warm", "storage_class": "STANDARD"},
    {"type": "s3", "bucket": "cold", "prefix": "c/d", "storage_class": "REDUCED_REDUNDANCY"},
]


@pytest.fixture(scope="module")
def remote(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """The server that stores the tiers, with two users that have the policy readwrite."""
    with running(tmp_path_factory.mktemp("remote")) as remote:
        for bucket in ("cold", "warm"):
            remote.boto3().create_bucket(Bucket=bucket)
        for user in ("first", "second"):
            remote.mc("admin", "user", "add", "s3", user, SECRET + user)
            remote.mc("admin", "policy", "attach", "s3", "readwrite", "--user", user)
        yield remote


def on(remote: Server, **more: Any) -> dict[str, Any]:
    return {
        "tier_endpoint": remote.url,
        "tier_access_key": ACCESS_KEY,
        "tier_secret_key": SECRET_KEY,
        **more,
    }


def document(server: Server, name: str) -> dict[str, Any]:
    """Return a tier as the admin API describes it, with its name blanked."""
    tiers = Client(Connection([server.url], ACCESS_KEY, SECRET_KEY)).admin("GET", "tier").json()
    return next({**found, "Name": ""} for found in tiers if found["Name"] == name)


@pytest.mark.parametrize(("first", "second"), pairs(TIERS))
def test_tier_location_changes_only_by_removing_and_recreating_the_tier(
    converge, run, server, remote, first, second
):
    name = server.new("tier").upper()
    assert converge("tier", {"name": name, **on(remote, **TIERS[first])})["diff"]["before"] == {}
    refused = run("tier", {"name": name, **on(remote, **TIERS[second])})
    assert (
        refused["failed"]
        and "can only be set at creation" in refused["msg"]
        and name in refused["msg"]
    )
    assert converge("tier", {"name": name, "state": "absent"})["diff"]["after"] == {}
    result = converge("tier", {"name": name, **on(remote, **TIERS[second])})
    assert "secret_key" not in result["tier"] and SECRET_KEY not in str(
        {**result, "invocation": None}
    )
    server.mc("ilm", "tier", "check", "s3", name)
    run("tier", {"name": name, "state": "absent"})


@pytest.mark.parametrize(
    ("arguments", "desired"),
    [
        (("minio", "--prefix", "of-mc/"), {"type": "minio", "prefix": "of-mc"}),
        (
            ("s3", "--prefix", "of-mc", "--storage-class", "STANDARD", "--region", "us-east-1"),
            {
                "type": "s3",
                "prefix": "of-mc/",
                "storage_class": "STANDARD",
                "tier_region": "us-east-1",
            },
        ),
    ],
)
def test_module_reports_no_change_for_an_equivalent_remote_tier_added_by_mc(
    run, server, remote, arguments, desired
):
    theirs, ours = server.new("mc").upper(), server.new("ours").upper()
    kind, *rest = arguments
    server.mc(
        "ilm",
        "tier",
        "add",
        kind,
        "s3",
        theirs,
        "--endpoint",
        remote.url,
        "--access-key",
        ACCESS_KEY,
        "--secret-key",
        SECRET_KEY,
        "--bucket",
        "warm",
        *rest,
    )
    same = {"name": theirs, **on(remote, bucket="warm", **desired)}
    # Nothing says which secret the tier has, so that is sent once.
    diff = run("tier", same)["diff"]
    assert {**diff["before"], "secret_key": ""} == {**diff["after"], "secret_key": ""}
    for check in (True, False):
        result = run("tier", same, check=check)
        assert result["changed"] is False, result
    made = run("tier", {"name": ours, **on(remote, bucket="warm", **desired)})
    assert made["changed"] is True, made
    described = [document(server, name) for name in (theirs, ours)]
    for found, section in itertools.product(described, ("MinIO", "S3")):
        found[section]["Prefix"] = (found[section].get("Prefix") or "").rstrip("/")
    assert described[0] == described[1]
    for name in (theirs, ours):
        run("tier", {"name": name, "state": "absent"})


def test_changed_tier_credentials_arrive_if_the_remote_accepts_them(converge, run, server, remote):
    name = server.new("tier").upper()
    desired = {
        "name": name,
        "type": "minio",
        "bucket": "cold",
        "prefix": "creds",
        "tier_endpoint": remote.url,
    }
    first = {**desired, "tier_access_key": "first", "tier_secret_key": SECRET + "first"}
    second = {**desired, "tier_access_key": "second", "tier_secret_key": SECRET + "second"}
    converge("tier", first)
    assert "give the secret" in run("tier", {**second, "update_secret": "on_create"})["msg"]
    wrong = run("tier", {**second, "tier_secret_key": "not-the-secret-of-it"})
    assert (
        wrong["failed"]
        and f"tier {name}: cannot set its credentials: " in wrong["msg"]
        and "not-the-secret" not in str(wrong)
    )
    result = converge("tier", second)
    assert result["diff"]["after"]["secret_key"] == "(not shown, newly set)" and SECRET not in str(
        result
    )
    remote.mc("admin", "user", "disable", "s3", "first")
    server.mc("ilm", "tier", "check", "s3", name)
    remote.mc("admin", "user", "enable", "s3", "first")
    remote.mc("admin", "user", "add", "s3", "second", "the-next-secret")
    assert converge("tier", {**second, "tier_secret_key": "the-next-secret"})["changed"] is True
    server.mc("ilm", "tier", "check", "s3", name)
    remote.mc("admin", "user", "add", "s3", "second", SECRET + "second")
    records = server.text("admin", "policy", "ls", "s3").count("oracle1-state-tier-")
    assert "oracle1-state" not in str(run("manifest_info", {"kinds": ["policies"]}))
    run("tier", {"name": name, "state": "absent"})
    assert server.text("admin", "policy", "ls", "s3").count("oracle1-state-tier-") == records - 1


def test_non_empty_tier_is_added_and_removed_only_with_force(converge, run, server, remote):
    remote.boto3().put_object(Bucket="warm", Key="used/object", Body=b"x")
    name = server.new("tier").upper()
    desired = {"name": name, **on(remote, type="minio", bucket="warm", prefix="used")}
    refused = run("tier", desired)
    assert (
        refused["failed"]
        and refused["msg"].startswith(f"tier {name}: cannot create it: ")
        and "XMinioAdminTierBackendInUse" in refused["msg"]
    )
    converge("tier", {**desired, "force": True})
    refused = run("tier", {"name": name, "state": "absent"})
    assert (
        refused["failed"]
        and "cannot remove it" in refused["msg"]
        and "XMinioAdminTierBackendNotEmpty" in refused["msg"]
    )
    converge("tier", {"name": name, "state": "absent", "force": True})


def test_lifecycle_rule_transitions_an_object_to_a_tier_added_by_the_module(
    converge, run, server, remote
):
    name, bucket = server.new("tier").upper(), server.new()
    converge("tier", {"name": name, **on(remote, type="minio", bucket="cold", prefix="moved")})
    run(
        "bucket",
        {
            "name": bucket,
            "lifecycle": [{"id": "move", "transition_days": 0, "transition_tier": name}],
        },
    )
    server.boto3().put_object(Bucket=bucket, Key="object", Body=b"content")
    for _attempt in range(100):
        if remote.boto3().list_objects_v2(Bucket="cold", Prefix="moved/").get("KeyCount"):
            break
        threading.Event().wait(0.2)
    assert server.boto3().head_object(Bucket=bucket, Key="object")["StorageClass"] == name


@pytest.mark.nightly
def test_documented_examples_of_the_tier_module_run_without_printing_secrets(
    server, remote, tmp_path
):
    output = play(
        tmp_path,
        yaml.safe_load(tier.EXAMPLES),
        server,
        cold_endpoint=remote.url,
        cold_access_key="first",
        cold_secret_key=SECRET + "first",
    )
    assert output.count("changed: [localhost]") == 2 and SECRET not in output


@pytest.mark.parametrize(
    ("desired", "words"),
    [
        ({"name": "lower"}, "a tier name must be uppercase"),
        ({"name": "STANDARD"}, "a tier name must be uppercase"),
        ({"type": None}, "type is required"),
        ({"bucket": None}, "bucket is required"),
        ({"tier_endpoint": None}, "a tier of type minio needs endpoint"),
        ({"tier_secret_key": None}, "tier_secret_key is required"),
        ({"storage_class": "STANDARD"}, "a tier of type minio does not support storage_class"),
        (
            {"tier_endpoint": "http://127.0.0.1:9/path"},
            "without a path, which the server would drop",
        ),
        ({"tier_endpoint": "127.0.0.1:9000"}, "endpoint must be http://host:port"),
        ({"type": "azure"}, "a tier of type azure does not support access_key"),
        ({"type": "azure", "tier_access_key": None}, "a tier of type azure needs account_name"),
        (
            {
                "type": "azure",
                "tier_access_key": None,
                "account_name": "a",
                "storage_class": "GLACIER",
            },
            "Azure has no access tier GLACIER",
        ),
        (
            {"type": "azure", "tier_access_key": None, "account_name": "a", "client_id": "c"},
            "tenant_id and client_id must be set together",
        ),
        ({"type": "gcs", "tier_access_key": None}, "a tier of type gcs does not support endpoint"),
        (
            {"type": "gcs", "tier_access_key": None, "tier_endpoint": None},
            "the JSON content of its credentials.json",
        ),
    ],
)
def test_invalid_tier_options_are_rejected_before_any_write(run, server, remote, desired, words):
    params = {
        "name": "REFUSED",
        **on(remote, type="minio", bucket="cold"),
        "tier_secret_key": SECRET,
        **desired,
    }
    for check in (True, False):
        before = len(server.wire.writes)
        result = run(
            "tier",
            {name: value for name, value in params.items() if value is not None},
            check=check,
        )
        assert result["failed"] and words in result["msg"] and SECRET not in str(result), result
        assert len(server.wire.writes) == before


@pytest.mark.parametrize(
    ("desired", "words"),
    [
        ({"bucket": "nowhere"}, "Bucket not found: nowhere"),
        ({"tier_access_key": "nobody"}, "XMinioAdmin"),
        ({"tier_endpoint": "http://127.0.0.1:9"}, "connection refused"),
    ],
)
def test_tier_module_reports_an_error_from_the_remote_storage(run, remote, desired, words):
    result = run("tier", {"name": "FAILING", **on(remote, type="s3", bucket="cold"), **desired})
    assert (
        result["failed"]
        and result["msg"].startswith("tier FAILING: cannot create it: ")
        and words in result["msg"]
    ), result


class StandIn:
    """A mock of Azure Blob Storage and of Google's token endpoint.

    It records MinIO's requests, and stores the body of each PUT by its path.
    """

    def __init__(self) -> None:
        self.headers: list[tuple[str, str, dict[str, str]]] = []
        self.bodies: list[bytes] = []
        self.blobs: dict[str, bytes] = {}
        outer = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_PUT(self) -> None:
                self._note()
                outer.blobs[urlsplit(self.path).path] = outer.bodies[-1]
                self._answer(201)

            def do_GET(self) -> None:
                self._note()
                path, query = urlsplit(self.path).path, parse_qs(urlsplit(self.path).query)
                if query.get("comp") == ["list"]:
                    names = [
                        blob.removeprefix(f"{path}/")
                        for blob in outer.blobs
                        if blob.startswith(f"{path}/{query.get('prefix', [''])[0]}")
                    ]
                    blobs = "".join(
                        f"<Blob><Name>{name}</Name><Properties/></Blob>" for name in names
                    )
                    self._answer(
                        200,
                        f"<?xml version='1.0'?><EnumerationResults><Blobs>{blobs}</Blobs><NextMarker/></EnumerationResults>".encode(),
                    )
                else:
                    self._answer(200 if path in outer.blobs else 404, outer.blobs.get(path, b""))

            def do_DELETE(self) -> None:
                self._note()
                outer.blobs.pop(urlsplit(self.path).path, None)
                self._answer(202)

            def do_POST(self) -> None:
                self._note()
                self._answer(
                    400,
                    b'{"error": "invalid_grant", "error_description": "the account is unknown"}',
                )

            def _note(self) -> None:
                outer.headers.append(
                    (
                        self.command,
                        self.path,
                        {name.lower(): value for name, value in self.headers.items()},
                    )
                )
                outer.bodies.append(self.rfile.read(int(self.headers.get("Content-Length") or 0)))

            def _answer(self, status: int, body: bytes = b"") -> None:
                self.send_response(status)
                self.send_header(
                    "Content-Type",
                    "application/xml" if body.startswith(b"<") else "application/json",
                )
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, format: str, *arguments: Any) -> None:
                """Suppress the request log."""

        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.address = f"http://127.0.0.1:{self._server.server_address[1]}"
        threading.Thread(target=self._server.serve_forever, daemon=True).start()

    def stop(self) -> None:
        self._server.shutdown()


@pytest.fixture
def stand_in() -> Iterator[StandIn]:
    it = StandIn()
    yield it
    it.stop()


def test_azure_tier_is_created_updated_and_removed(converge, run, server, stand_in):
    """The mock Azure accepts any request, so this test shows what MinIO sends, but not that the real Azure would accept it."""
    name = server.new("azure").upper()
    key = base64.b64encode(b"an-account-key-nobody-may-see").decode()
    desired = {
        "name": name,
        "type": "azure",
        "tier_endpoint": f"{stand_in.address}/store",
        "bucket": "box",
        "prefix": "edge/",
        "storage_class": "Cool",
        "account_name": "store",
        "account_key": key,
    }
    result = converge("tier", desired)
    assert result["tier"] == {
        "name": name,
        "type": "azure",
        "endpoint": f"{stand_in.address}/store",
        "bucket": "box",
        "prefix": "edge",
        "storage_class": "Cool",
        "account_name": "store",
    }
    command, path, headers = stand_in.headers[0]
    assert (command, path, headers["x-ms-access-tier"]) == (
        "PUT",
        "/store/box/edge%2Fprobeobject",
        "Cool",
    )
    assert headers["authorization"].startswith("SharedKey store:")
    other = base64.b64encode(b"another-account-key").decode()
    assert (
        converge(
            "tier", {**desired, "account_key": other, "update_secret": "always"}, repeats=False
        )["changed"]
        is True
    )
    assert key not in str(result)
    converge("tier", {"name": name, "state": "absent"})


def test_tier_module_reports_when_google_cloud_storage_credentials_are_rejected(
    run, server, stand_in
):
    """The test stops at a rejected login, because MinIO lets it mock only Google's token endpoint and not the storage API."""
    key = (
        rsa.generate_private_key(public_exponent=65537, key_size=2048)
        .private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption(),
        )
        .decode()
    )
    credentials = {
        "type": "service_account",
        "project_id": "p",
        "private_key_id": "1",
        "private_key": key,
        "client_email": "edge@p.iam.gserviceaccount.com",
        "client_id": "1",
        "token_uri": f"{stand_in.address}/token",
    }
    for given in (credentials, json.dumps(credentials)):
        stand_in.bodies.clear()
        result = run(
            "tier",
            {
                "name": "GOOGLE",
                "type": "gcs",
                "bucket": "box",
                "prefix": "edge",
                "credentials": given,
            },
        )
        assert (
            result["failed"]
            and result["msg"].startswith("tier GOOGLE: cannot create it: ")
            and "invalid_grant" in result["msg"]
        ), result
        assert key not in str(result)
        assertion = parse_qs(stand_in.bodies[0].decode())["assertion"][0].split(".")[1]
        claims = json.loads(base64.urlsafe_b64decode(assertion + "=" * (-len(assertion) % 4)))
        assert claims["iss"] == "edge@p.iam.gserviceaccount.com"
