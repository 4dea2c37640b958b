# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the recipes of docs/sign_on.md against Samba and Keycloak, with only hosts and passwords replaced."""

from __future__ import annotations

import contextlib
import html
import re
import shutil
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import requests
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._api import client
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest import parts as _manifest
from tests.modules.test_sso import APPLICATION, applied, assumed, fill, reads_reports_alone
from tests.support.collection.modules import runner
from tests.support.network import free_port, reserve_port
from tests.support.server import Server, running

from .providers import CLIENT_SECRET, PASSWORD, ROOT, Keycloak, Samba, dn

pytestmark = pytest.mark.nightly
GUIDE = (ROOT / "docs/sign_on.md").read_text()
LEAVERS = ("disabled", "deleted")


def recipe(heading: str, printed_host: str, host: str) -> dict[str, Any]:
    """Return the example manifest from a section of docs/sign_on.md, with one local MinIO user added."""
    text = "".join(
        re.findall(r"```yaml\n(.*?)```", GUIDE.partition(f"## {title}\n")[2], re.S)[0]
        for title in ("A policy for readers", heading)
    )
    text = text.replace("{{ vault_directory_password }}", PASSWORD)
    text = text.replace("{{ vault_client_secret }}", CLIENT_SECRET)
    parts = yaml.safe_load(text.replace(printed_host, host))
    parts["application"] = {"users": [{**APPLICATION, "policies": ["storage-readers"]}]}
    assert _manifest.problems(parts) == []
    return _manifest.merged(parts)


@contextlib.contextmanager
def configured(folder: Path, ca: Path, manifest: dict[str, Any], **more: str) -> Iterator[Server]:
    (folder / ".minio/certs/CAs").mkdir(parents=True)
    shutil.copy(ca / "ca.crt", folder / ".minio/certs/CAs")
    with running(folder, **more) as server:
        fill(server)
        applied(server, manifest)
        server.manifest = manifest
        yield server


@pytest.fixture(scope="module")
def samba(tmp_path_factory) -> Iterator[Samba]:
    with Samba(tmp_path_factory.mktemp("samba")).running() as started:
        yield started


@pytest.fixture(scope="module")
def keycloak(tmp_path_factory) -> Iterator[Keycloak]:
    # The console binds its port only after Keycloak's long start.
    with reserve_port("127.0.0.1") as held:
        console = f"http://127.0.0.1:{held.getsockname()[1]}"
        with Keycloak(tmp_path_factory.mktemp("keycloak"), free_port(), console).running() as up:
            yield up


@pytest.fixture(scope="module")
def with_samba(tmp_path_factory, samba) -> Iterator[Server]:
    manifest = recipe("Active Directory", "dc1.example.com", samba.host)
    with configured(tmp_path_factory.mktemp("minio"), samba.folder, manifest) as server:
        yield server


@pytest.fixture(scope="module")
def with_keycloak(tmp_path_factory, keycloak) -> Iterator[Server]:
    manifest = recipe("Keycloak", "https://login.example.com", keycloak.url)
    address = keycloak.console.removeprefix("http://")
    console = {"MINIO_BROWSER": "on", "MINIO_CONSOLE_ADDRESS": address}
    with configured(
        tmp_path_factory.mktemp("minio"), keycloak.folder, manifest, **console
    ) as server:
        yield server


def by_password(server: Server, name: str) -> Any:
    return assumed(server, "AssumeRoleWithLDAPIdentity", LDAPUsername=name, LDAPPassword=PASSWORD)


def by_token(server: Server, keycloak: Keycloak, name: str) -> Any:
    return assumed(server, "AssumeRoleWithWebIdentity", WebIdentityToken=keycloak.token(name))


def changes(server: Server, manifest: dict[str, Any], **options: Any) -> list[str]:
    result = runner(server)("apply", {"manifest": manifest, **options})
    assert not result.get("failed"), result["msg"]
    return [f"{entry['action']} {entry['name']}" for entry in result["results"] if entry["changed"]]


# -- Active Directory ------------------------------------------------------------------------------


@pytest.mark.parametrize("name", ["reader", "nested", "jdoe", "zoe", "pat"])
def test_active_directory_group_members_can_read_only_the_bucket_granted_to_the_group(
    with_samba, name
):
    s3 = by_password(with_samba, name)
    assert reads_reports_alone(s3) and s3.list_objects_v2(Bucket="reports")["KeyCount"] == 1


def test_active_directory_administrators_can_write_objects(with_samba):
    assert by_password(with_samba, "alice").put_object(Bucket="others", Key="b", Body=b"")


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("primary", "expecting a policy to be set for user"),
        ("alice@example.com", "no user has this name and this password"),
        (r"EXAMPLE\alice", "no user has this name and this password"),
    ],
)
def test_failed_active_directory_logins_give_the_errors_that_the_guide_documents(
    with_samba, name, words
):
    assert words in by_password(with_samba, name) and words in GUIDE


def test_export_and_prune_ignore_the_case_of_active_directory_distinguished_names(with_samba):
    entities = [f"ldap_user:{dn(name)}" for name in ("jdoe", "zoe", "pat")]
    groups = ("Team", r"Sales\, Europe", "Büro", r"R&D \+ QA/Test")
    entities += [f"ldap_group:{dn(name)}" for name in groups]
    entries = [{"entity": entity.lower(), "policies": ["diagnostics"]} for entity in entities]
    base, prune = with_samba.manifest, ["policies", "policy_attachments"]
    more = {**base, "policy_attachments": base["policy_attachments"] + entries}
    assert len(changes(with_samba, more, prune=prune)) == len(entries)
    with_samba.restart()
    assert changes(with_samba, more, prune=prune) == []
    exported = runner(with_samba)("manifest_info", {"kinds": ["policy_attachments"]})["manifest"]
    found = [{**item, "entity": item["entity"].lower()} for item in exported["policy_attachments"]]
    assert [entry for entry in entries if entry not in found] == []
    removed = changes(with_samba, base, prune=prune)
    assert sorted(map(str.lower, removed)) == sorted(f"removed {e.lower()}" for e in entities)


def test_policy_attachment_of_a_deleted_active_directory_group_is_pruned(with_samba, samba):
    samba.tool("group", "add", "Aufgelöst", "--groupou=OU=Groups")
    entity = "ldap_group:cn=Aufgelöst,ou=Groups,dc=example,dc=com"
    changes(with_samba, {"policy_attachments": [{"entity": entity, "policies": ["readonly"]}]})
    samba.tool("group", "delete", "Aufgelöst")
    for expected in ([f"removed {entity}"], []):
        assert changes(with_samba, with_samba.manifest, prune=["policy_attachments"]) == expected


# -- Keycloak --------------------------------------------------------------------------------------


@pytest.mark.parametrize("name", ["reader", "intern", "seller"])
def test_members_of_a_keycloak_group_or_its_subgroup_get_the_groups_read_access(
    with_keycloak, keycloak, name
):
    assert reads_reports_alone(by_token(with_keycloak, keycloak, name))


@pytest.mark.parametrize("name", ["guest", "comma", "nogroup"])
def test_name_of_a_keycloak_subgroup_is_not_taken_as_a_policy_name(with_keycloak, keycloak, name):
    assert "claim missing from the JWT token" in by_token(with_keycloak, keycloak, name)


def test_using_keycloak_groups_as_policy_names_allows_privilege_escalation(tmp_path, keycloak):
    """Shows why docs/sign_on.md warns against putting group names into the policy claim.

    MinIO splits the claim at commas, so a member of the group "/guests/a,consoleAdmin" gets the
    policy "consoleAdmin".
    """
    manifest = recipe("Keycloak", "https://login.example.com", keycloak.url)
    manifest["openid"][0]["claim_name"] = "groups"
    with configured(tmp_path, keycloak.folder, manifest) as server:
        assert by_token(server, keycloak, "comma").put_object(Bucket="others", Key="b", Body=b"")
        for name in ("intern", "seller"):
            assert "None of the given policies" in by_token(server, keycloak, name)


def test_keycloak_users_can_log_in_to_the_console(with_keycloak, keycloak):
    browser, options = (
        requests.Session(),
        {"verify": str(keycloak.folder / "ca.crt"), "timeout": 120},
    )
    (button,) = browser.get(f"{keycloak.console}/api/v1/login", **options).json()["redirectRules"]
    assert button["displayName"] == "Log in with Example Company"
    form = browser.get(keycloak.console + button["redirect"], **options).text
    action = html.unescape(re.findall(r'action="([^"]+)"', form)[0])
    arrived = browser.post(action, {"username": "reader", "password": PASSWORD}, **options)
    assert arrived.url == f"{keycloak.console}/", arrived.text
    listed = browser.get(f"{keycloak.console}/api/v1/buckets/reports/objects", **options)
    assert [item["name"] for item in listed.json()["objects"]] == ["a"]


# -- disabled and deleted users --------------------------------------------------------------------


def create_key(server: Server, session: Any, name: str) -> None:
    """Create an access key as the logged-in user, named after that user."""
    own = session._request_signer._credentials
    keys = {"access_key": own.access_key, "secret_key": own.secret_key, "session_token": own.token}
    key = {"accessKey": name, "secretKey": PASSWORD}
    connection = client.Connection(endpoint=[server.url], **keys)
    client.Client(connection).admin("PUT", "add-service-account", body=key, encrypted=True)
    assert reads_reports_alone(server.boto3(name, PASSWORD))


def test_disabled_and_deleted_users_lose_their_access_keys(
    with_samba, samba, with_keycloak, keycloak
):
    """MinIO removes these keys 5 to 15 minutes after it starts.

    One test covers both Active Directory and Keycloak, so that the suite waits only once.
    """
    servers = (with_samba, with_keycloak)
    for name in ("reader", *LEAVERS):
        create_key(with_samba, by_password(with_samba, name), name)
        create_key(with_keycloak, by_token(with_keycloak, keycloak, name), name)
    samba.tool("user", "disable", "disabled")
    samba.tool("user", "delete", "deleted")
    keycloak.change_user("PUT", "disabled", json={"enabled": False})
    keycloak.change_user("DELETE", "deleted")
    for server in servers:
        server.restart()
    for _attempt in range(120):
        working = [server.signs(name, PASSWORD) for server in servers for name in LEAVERS]
        if not any(working):
            break
        time.sleep(15)
    assert working == [False] * 4
    for server in servers:
        assert reads_reports_alone(server.boto3("reader", PASSWORD))
        assert reads_reports_alone(server.boto3(APPLICATION["name"], APPLICATION["secret_key"]))
