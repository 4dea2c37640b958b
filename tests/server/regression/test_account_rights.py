# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who may look at and change accounts, and what an edit or an import of an access key keeps."""

from __future__ import annotations

import hashlib
import io
import itertools
import json
import socket
import zipfile
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from minio.crypto import encrypt

from ansible_collections.oracle1.minio.plugins.module_utils._api.crypto import decrypt
from tests.server.regression.exploits.site import may
from tests.server.regression.names import ONE_SERVER, admin, assert_none
from tests.server.regression.test_integrity_accounts import (
    ADMIN,
    SECRET,
    add_member,
    add_user,
    attach,
)
from tests.server.regression.test_policies import add_policy, document
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must, receive
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
ONE = ONE_SERVER | {"fails_on": "2.0.0"}
EVERYTHING = may("*", on=("*",))
NOTHING = {"Version": "2012-10-17", "Statement": [may("GetObject", on=("none/*",))]}


def user(nodes: Nodes, name: str, *statements: dict[str, Any]) -> tuple[str, str]:
    add_user(nodes, name)
    if statements:
        must(add_policy(nodes, name, document(*statements)))
    attach(nodes, name if statements else "", name)
    return name, SECRET


def add_key(nodes: Nodes, name: str, parent: str, **more: Any) -> Response:
    body = {"accessKey": name, "secretKey": SECRET, "targetUser": parent, **more}
    return admin(nodes, "PUT", "add-service-account", body, sealed=True)


def works(nodes: Nodes, name: str) -> bool:
    return nodes.request(1, "GET", "/", keys=(name, SECRET)).status == 200


def self_service(nodes: Nodes, keys: tuple[str, str], key: str) -> list[str]:
    """Return the requests about the caller's own keys that succeed. The last removes `key`."""
    calls = (
        ("GET", "list-service-accounts", {}),
        ("GET", "list-access-keys-bulk", {"listType": "all"}),
        ("GET", "info-service-account", {"accessKey": key}),
        ("GET", "info-access-key", {"accessKey": key}),
        ("POST", "revoke-tokens/builtin", {"fullRevoke": "true"}),
        ("DELETE", "delete-service-account", {"accessKey": key}),
    )
    return [r for m, r, query in calls if admin(nodes, m, r, keys=keys, **query).status < 300]


@fixed_by("SN-2026-017", **ONE)
def test_deny_and_the_policy_of_a_key_bind_requests_about_own_keys(nodes: Nodes) -> None:
    rights = "admin:ListServiceAccounts", "admin:RemoveServiceAccount"
    user(nodes, "plain", EVERYTHING)
    user(nodes, "bare")
    user(nodes, "denied", EVERYTHING, may(*rights, effect="Deny"))
    manages = {"Version": "2012-10-17", "Statement": [may(*rights)]}
    for name, parent, policy in (
        ("inherits", "plain", {}),
        ("manages", "plain", {"policy": manages}),
        ("limited", "plain", {"policy": NOTHING}),
        ("limited-root", ROOT_USER[0], {"policy": NOTHING}),
    ):
        must(add_key(nodes, name, parent, **policy))
    faults = []
    for caller, parent, count in (
        ("plain", "plain", 6),
        ("bare", "bare", 6),
        ("inherits", "plain", 6),
        ("manages", "plain", 6),
        ("denied", "denied", 0),
        ("limited", "plain", 0),
        ("limited-root", ROOT_USER[0], 0),
    ):
        must(add_key(nodes, f"by-{caller}", parent))
        if len(passed := self_service(nodes, (caller, SECRET), f"by-{caller}")) != count:
            faults.append(f"{caller}: {passed}")
    manager = user(nodes, "manager", may(*rights))
    for name, status in ((ROOT_USER[0], 403), ("plain", 204)):
        query = {"user": name, "fullRevoke": "true"}
        if admin(nodes, "POST", "revoke-tokens/builtin", keys=manager, **query).status != status:
            faults.append(f"the revocation of {name}'s tokens does not get {status}")
    query = {"listType": "all", "users": "inherits"}
    listed = admin(nodes, "GET", "list-access-keys-bulk", keys=("inherits", SECRET), **query)
    if b"limited" not in decrypt(must(listed).body, SECRET):
        faults.append("a key's own name does not stand for its user")
    assert_none(faults)
    for route in ("info-service-account", "info-access-key"):
        assert admin(nodes, "GET", route, keys=("limited", SECRET), accessKey="limited").status == 200  # fmt: skip


def imported(nodes: Nodes, file: str, entries: dict[str, Any], keys=ROOT_USER) -> dict[str, Any]:
    with zipfile.ZipFile(backup := io.BytesIO(), "w") as archive:
        archive.writestr(f"iam-assets/{file}.json", json.dumps(entries))
    return json.loads(must(admin(nodes, "PUT", "import-iam-v2", backup.getvalue(), keys=keys)).body)


@fixed_by("SN-2026-017", **ONE)
def test_import_makes_and_replaces_keys_of_root_only_for_root(nodes: Nodes) -> None:
    importer = user(nodes, "importer", may("admin:ImportIAM"))
    user(nodes, "app", EVERYTHING)
    for name in ("taken", "named"):
        must(add_key(nodes, name, ROOT_USER[0]))
    entries = {
        "new": {"parent": ROOT_USER[0], "accessKey": "new", "secretKey": SECRET},
        "taken": {"parent": "app", "accessKey": "taken", "secretKey": "another-secret"},
        "other": {"parent": "app", "accessKey": "named", "secretKey": SECRET},
    }
    imported(nodes, "svcaccts", entries, importer)
    assert [works(nodes, name) for name in (*entries, "named")] == [False, True, True, True]
    imported(nodes, "svcaccts", entries)
    assert [works(nodes, name) for name in (*entries, "named")] == [True, False, True, True]


@fixed_by("SN-2026-025", **ONE)
def test_import_gives_a_group_its_status(nodes: Nodes) -> None:
    user(nodes, "app")
    for status in ("disabled", "enabled"):
        imported(nodes, "groups", {"team": {"status": status, "members": ["app"]}})
        assert json.loads(admin(nodes, "GET", "group", group="team").body)["status"] == status


@fixed_by("SN-2026-021", **ONE)
def test_policy_of_an_access_key_is_enforced_or_refused(nodes: Nodes) -> None:
    user(nodes, "app", EVERYTHING)
    expiry = (datetime.now(UTC) + timedelta(days=1)).isoformat()
    lists = {"Statement": [may("ListAllMyBuckets", on=("*",))]}
    misspelt, faults = {"Statment": NOTHING["Statement"]}, []

    def edit(name: str, policy: Any) -> Response:
        body = {"newPolicy": policy}
        return admin(nodes, "POST", "update-service-account", body, sealed=True, accessKey=name)

    for name, first, policy, status, allowed in (
        ("null", {"policy": NOTHING}, None, 204, False),
        ("no-version", {}, {"Statement": NOTHING["Statement"]}, 204, False),
        ("misspelt", {"policy": NOTHING}, misspelt, 400, False),
        ("empty", {"policy": NOTHING}, {}, 204, True),
    ):
        must(add_key(nodes, name, "app", **first))
        if (found := (edit(name, policy).status, works(nodes, name))) != (status, allowed):
            faults.append(f"edit, {name}: {found}")
    for name, policy in (("new-null", None), ("new-empty", {}), ("new-no-version", lists)):
        must(add_key(nodes, name, "app", policy=policy, expiration=expiry))
        if not works(nodes, name):
            faults.append(f"{name} is denied everything")
    if add_key(nodes, "new-misspelt", "app", policy=misspelt).status != 400:
        faults.append("a misspelt policy is taken for none")
    if add_policy(nodes, "two", document(EVERYTHING) * 2).status != 400:
        faults.append("a second document is ignored")
    assert_none(faults)


@fixed_by("SN-2026-009", **ONE)
def test_each_change_of_a_group_needs_its_own_permission(nodes: Nodes) -> None:
    user(nodes, "app")
    add_member(nodes, "team", "app")
    found = {}
    for right in ("AddUserToGroup", "RemoveUserFromGroup", "EnableGroup", "DisableGroup"):
        keys = user(nodes, right, may(f"admin:{right}"))
        calls = {}
        for name, remove in (("RemoveUserFromGroup", True), ("AddUserToGroup", False)):
            change = {"group": "team", "members": ["app"], "isRemove": remove}
            calls[name] = admin(nodes, "PUT", "update-group-members", change, keys=keys)
        for name, status in (("DisableGroup", "disabled"), ("EnableGroup", "enabled")):
            query = {"group": "team", "status": status}
            calls[name] = admin(nodes, "PUT", "set-group-status", keys=keys, **query)
        found[right] = [name for name, answer in calls.items() if answer.status == 200]
    assert found == {right: [right] for right in found}


@fixed_by("SN-2026-009", **ONE)
def test_deny_of_one_permission_for_attachments_is_not_bypassed_by_another(nodes: Nodes) -> None:
    user(nodes, "app")

    def statuses(denied: str) -> list[int]:
        keys = user(nodes, denied, may("admin:*"), may(f"admin:{denied}", effect="Deny"))
        attach(nodes, "", "app")
        body = encrypt(json.dumps({"policies": ["readonly"], "user": "app"}).encode(), SECRET)
        kind, path = {"Content-Type": "application/octet-stream"}, "idp/builtin/policy/attach"
        older = {"userOrGroup": "app", "isGroup": "false", "policyName": "readonly"}
        return [
            nodes.request(1, "POST", f"{ADMIN}/{path}", None, kind, body, keys=keys).status,
            admin(nodes, "PUT", "set-user-or-group-policy", keys=keys, **older).status,
            admin(nodes, "GET", "idp/builtin/policy-entities", keys=keys).status,
        ]

    expected = {
        "AttachUserOrGroupPolicy": [403, 403, 200],
        "UpdatePolicyAssociation": [403, 403, 200],
        "ListUsers": [200, 200, 403],
        "Heal": [200, 200, 200],
    }
    assert {denied: statuses(denied) for denied in expected} == expected


@fixed_by("settings-lock", **ONE)
def test_request_that_began_before_a_new_secret_makes_no_credentials(nodes: Nodes) -> None:
    keys, pending = user(nodes, "app", EVERYTHING), []
    for route, query, fields in (
        ("add-service-account", {}, {"accessKey": "late", "secretKey": SECRET}),
        ("add-user", {"accessKey": "app"}, {"secretKey": SECRET, "status": "enabled"}),
    ):
        body = encrypt(json.dumps(fields).encode(), SECRET)
        header, path = {"Expect": "100-continue"}, f"{ADMIN}/{route}"
        connection = nodes.send(1, "PUT", path, query, header, body, keys=keys, only=0)
        # The server asks for the body once it has verified the signature.
        until("the server's question", lambda c=connection: b" 100 " in c.recv(100))
        pending.append((connection, body))
    change = {"secretKey": "the-next-secret", "status": "enabled"}
    must(admin(nodes, "PUT", "add-user", change, sealed=True, accessKey="app"))
    for connection, body in pending:
        connection.sendall(body)
        assert receive(connection).status == 403
    assert not works(nodes, "app") and not works(nodes, "late")
    own = {"secretKey": SECRET, "status": "enabled"}
    keys = "app", change["secretKey"]
    assert admin(nodes, "PUT", "add-user", own, sealed=True, keys=keys, accessKey="app").status == 200  # fmt: skip


@fixed_by("settings-lock", **ONE)
def test_import_that_began_before_a_new_secret_makes_no_credentials(nodes: Nodes) -> None:
    keys = user(nodes, "importer", may("admin:ImportIAM"), EVERYTHING)
    entries = {"importer": {"secretKey": SECRET, "status": "enabled"}}
    with zipfile.ZipFile(backup := io.BytesIO(), "w") as archive:
        archive.writestr("iam-assets/users.json", json.dumps(entries))
    header, path = {"Expect": "100-continue"}, f"{ADMIN}/import-iam-v2"
    connection = nodes.send(1, "PUT", path, {}, header, backup.getvalue(), keys=keys, only=0)
    until("the server's question", lambda: b" 100 " in connection.recv(100))
    change = {"secretKey": "the-next-secret", "status": "enabled"}
    must(admin(nodes, "PUT", "add-user", change, sealed=True, accessKey="importer"))
    connection.sendall(backup.getvalue())
    assert (receive(connection).status, works(nodes, "importer")) == (403, False)
    # An import may still change its caller's secret, and go on.
    entries["second"] = entries["importer"]
    result = imported(nodes, "users", entries, ("importer", change["secretKey"]))
    assert set(result["added"]["users"]) == set(entries)


def held_back(nodes: Nodes, name: str, call: str, body: bytes, digest: str) -> socket.socket:
    """Send the headers of an admin request, and wait until the server asks for the body."""
    method, route = call.split()
    headers = {"Host": nodes.address(1), "Content-Type": "application/octet-stream"}
    headers["X-Amz-Content-SHA256"] = digest
    request = AWSRequest(method, f"{nodes.url(1)}{ADMIN}/{route}", headers)
    SigV4Auth(Credentials(name, SECRET), "s3", nodes.endpoint(1).region).add_auth(request)
    lines = [f"{method} {ADMIN}/{route} HTTP/1.1", f"Content-Length: {len(body)}"]
    lines += [f"{header}: {value}" for header, value in request.headers.items()]
    host, port = nodes.address(1).split(":")
    connection = socket.create_connection((host, int(port)), 30)
    connection.sendall("\r\n".join([*lines, "Expect: 100-continue", "", ""]).encode())
    until("the server's question", lambda: b" 100 " in connection.recv(100))
    return connection


@fixed_by("settings-lock", **ONE)
def test_admin_request_needs_its_secret_and_permission_when_its_body_arrives(nodes: Nodes) -> None:
    user(nodes, "app")
    with zipfile.ZipFile(backup := io.BytesIO(), "w") as archive:
        archive.writestr("iam-assets/policies.json", "{}")
    attachment = json.dumps({"policies": ["consoleAdmin"], "user": "app"}).encode()
    calls = {
        "POST idp/builtin/policy/attach": encrypt(attachment, SECRET),
        "PUT add-canned-policy?name=late": json.dumps(NOTHING).encode(),
        "PUT update-group-members": b'{"group": "team", "members": ["app"]}',
        "PUT set-config-kv": encrypt(b"scanner speed=slow", SECRET),
        "PUT import-iam-v2": backup.getvalue(),
    }
    secret = {"secretKey": "the-next-secret", "status": "enabled"}
    wrong = []
    for signed, loss in itertools.product((True, False), ("secret", "permission", "")):
        user(nodes, "caller", may("admin:*"))
        attach(nodes, "", "app")
        pending = {}
        for call, body in calls.items():
            digest = hashlib.sha256(body).hexdigest() if signed else "UNSIGNED-PAYLOAD"
            pending[call] = held_back(nodes, "caller", call, body, digest)
        if loss == "secret":
            must(admin(nodes, "PUT", "add-user", secret, sealed=True, accessKey="caller"))
        elif loss:
            attach(nodes, "", "caller")
        for call, connection in pending.items():
            connection.sendall(calls[call])
            if (status := receive(connection).status) != (403 if loss else 200):
                wrong.append(f"{call}, {signed=}, {loss=}: {status}")
    assert not wrong, "\n".join(wrong)


@fixed_by("SN-2026-017", **ONE)
def test_key_that_was_made_anew_for_root_is_removed_only_by_root(nodes: Nodes) -> None:
    keys = user(nodes, "app", may("admin:ImportIAM"), EVERYTHING)
    for name in ("imported", "removed"):
        # The server misses that the key now belongs to root.
        file = nodes.drive(1) / f".minio.sys/config/iam/service-accounts/{name}/identity.json/xl.meta"  # fmt: skip
        must(add_key(nodes, name, ROOT_USER[0]))
        of_root = file.read_bytes()
        must(admin(nodes, "DELETE", "delete-service-account", accessKey=name), 204)
        must(add_key(nodes, name, "app"))
        file.write_bytes(of_root)
        if name == "removed":
            admin(nodes, "DELETE", "delete-service-account", keys=keys, accessKey=name)
        else:
            with zipfile.ZipFile(backup := io.BytesIO(), "w") as archive:
                entry = {"parent": "app", "accessKey": name, "secretKey": SECRET}
                archive.writestr("iam-assets/svcaccts.json", json.dumps({name: entry}))
            admin(nodes, "PUT", "import-iam-v2", backup.getvalue(), keys=keys)
        assert file.exists() and file.read_bytes() == of_root, name
        assert admin(nodes, "DELETE", "delete-service-account", accessKey=name).status == 204


@fixed_by("settings-lock", **ONE)
def test_key_is_not_called_unknown_while_its_drives_are_away(nodes: Nodes) -> None:
    layout = {"count": 1, "standalone": ["drive"], "drives": 4, "executable": nodes.executable}
    environment = {"MINIO_ERASURE_SET_DRIVE_COUNT": "2"}
    with Nodes(nodes.directory / "sets", environment=environment, **layout) as sets:
        until("the accounts", lambda: admin(sets, "GET", "list-canned-policies").status == 200)

        def unknown(count: int) -> int:
            answers = [sets.request(1, "GET", "/", keys=(f"key{n}", SECRET)) for n in range(count)]
            return sum(answer.status == 403 for answer in answers)

        assert unknown(10) == 10
        for drive in (3, 4):
            sets.drive(1, drive).rename(sets.directory / f"away{drive}")
        until("the outage", lambda: unknown(20) < 20)
        # A key can be in three files. All are in the first set for an eighth of the keys, and the last for half.
        assert unknown(240) < 70


@fixed_by("one-check-for-every-way", **ONE)
def test_lock_of_a_copy_is_not_judged_by_the_version_of_its_source(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    version = must(nodes.put(1, f"{bucket}/source", b"data")).headers["x-amz-version-id"]
    copies = may("GetObject", "GetObjectVersion", "PutObject", on=("*",))
    header = {
        "X-Amz-Copy-Source": f"{bucket}/source?versionId={version}",
        "X-Amz-Object-Lock-Legal-Hold": "ON",
    }
    found = {}
    for name, condition in (
        ("of-source", {"StringEquals": {"s3:versionid": version}}),
        ("of-others", {"StringNotEquals": {"s3:versionid": version}}),
    ):
        keys = user(nodes, name, copies, may("PutObjectLegalHold", on=("*",), **condition))
        found[name] = nodes.request(1, "PUT", f"{bucket}/{name}", None, header, keys=keys).status
    assert found == {"of-source": 403, "of-others": 200}
