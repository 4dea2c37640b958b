# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a user hands out, an access key or a session, cannot make a key that outlasts it."""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta

import pytest
from minio.crypto import encrypt

from tests.server.regression.exploits.site import may
from tests.server.regression.names import ONE_SERVER, admin
from tests.server.regression.test_account_rights import EVERYTHING, add_key, user, works
from tests.server.regression.test_console_api import Console
from tests.server.regression.test_integrity_accounts import ADMIN, SECRET
from tests.server.regression.test_logins import as_person, grant, send, use_directory
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.ldap import Directory
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must

ONE = ONE_SERVER | {"fails_on": "2.0.0"}


def by_key(nodes: Nodes, maker: str) -> int:
    body = {"accessKey": f"by-{maker}", "secretKey": SECRET}
    return admin(
        nodes, "PUT", "add-service-account", body, sealed=True, keys=(maker, SECRET)
    ).status


def by_session(nodes: Nodes, login: Response, route: str = "add-service-account") -> int:
    body = encrypt(json.dumps({}).encode(), login.one("SecretAccessKey"))
    return send(nodes, login, "PUT", f"{ADMIN}/{route}", body=body).status


def session(nodes: Nodes, name: str) -> Response:
    sts = nodes.endpoint().boto3(name, SECRET, service="sts")
    found = sts.assume_role(RoleArn="arn:x:x:x:x:role/any", RoleSessionName="any")["Credentials"]
    fields = "".join(f"<{key}>{value}</{key}>" for key, value in found.items())
    return Response(200, {}, f"<Credentials>{fields}</Credentials>".encode())


@fixed_by("keys-make-no-keys", consoles=True, **ONE)
def test_key_or_session_needs_a_permission_to_make_a_key(nodes: Nodes) -> None:
    tomorrow = (datetime.now(UTC) + timedelta(days=1)).isoformat()
    plain = user(nodes, "plain", EVERYTHING)
    user(nodes, "permitted", EVERYTHING, may("admin:CreateServiceAccount"))
    for parent, status in (("plain", 403), ("permitted", 200)):
        must(add_key(nodes, f"{parent}-key", parent))
        must(add_key(nodes, f"{parent}-day", parent, expiration=tomorrow))
        assert [by_key(nodes, f"{parent}-{kind}") for kind in ("key", "day")] == [status] * 2
        assert by_session(nodes, session(nodes, parent)) == status
    assert by_key(nodes, "plain") == 200 and works(nodes, "by-plain")
    assert Console(nodes, plain).call("POST", "service-accounts", {}).ok


@pytest.mark.nightly
@fixed_by("keys-make-no-keys", own=True, **ONE)
def test_with_ldap_a_login_makes_keys_and_an_old_user_is_gone(
    nodes: Nodes, directory: Directory
) -> None:
    user(nodes, "old", EVERYTHING)
    use_directory(nodes, directory)
    assert nodes.request(1, "GET", "/", keys=("old", SECRET)).one("Code") == "InvalidAccessKeyId"
    must(add_key(nodes, "old", ROOT_USER[0]))
    grant(nodes, "readers", EVERYTHING)
    must(add_key(nodes, "of-alice", "alice"))
    login = as_person(nodes, "alice")
    for route in ("add-service-account", "idp/ldap/add-service-account"):
        assert by_session(nodes, login, route) == 200
    assert by_key(nodes, "of-alice") == 403
