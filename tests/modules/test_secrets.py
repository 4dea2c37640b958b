# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A given secret is the one that works, and a replaced one stays dead with all that it has made."""

from __future__ import annotations

import io
import json
import time
import zipfile
from datetime import datetime, timedelta, timezone
from typing import Any

import boto3
import pytest
from botocore.exceptions import ClientError

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._resources import exports, retired, user
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import accounts
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.derive import Secrets
from tests.support.collection.modules import Run, execute
from tests.support.collection.playbooks import MASTER
from tests.support.server import Server

OLD, NEW = "the-leaked-secret-key", "the-next-secret-key"


def client(server: Server, *keys: str) -> Client:
    return Client(Connection([server.url], *(keys or (server.access_key, server.secret_key))))


def make_key(server: Server, name: str, secret: str) -> str:
    """Create an access key as the user itself."""
    key = server.new("made")
    body = {"accessKey": key, "secretKey": OLD}
    client(server, name, secret).admin("PUT", "add-service-account", body=body, encrypted=True)
    return key


def make_token(server: Server, name: str, secret: str) -> dict[str, str]:
    sts = server.boto3(name, secret, service="sts")
    return sts.assume_role(RoleArn="arn:x:x:x:x:role/any", RoleSessionName="any")["Credentials"]


def token_works(server: Server, token: dict[str, str]) -> bool:
    s3 = boto3.client(
        "s3",
        endpoint_url=server.url,
        region_name=server.region,
        aws_access_key_id=token["AccessKeyId"],
        aws_secret_access_key=token["SecretAccessKey"],
        aws_session_token=token["SessionToken"],
    )
    try:
        s3.list_buckets()
    except ClientError:
        return False
    return True


@pytest.mark.parametrize("observe", ["bulk", "single"])
@pytest.mark.parametrize("status", ["enabled", "disabled"])
def test_changed_secret_key_arrives(
    converge: Run, server: Server, status: str, observe: str
) -> None:
    name, key = server.new("user"), server.new("key")

    def apply(secret: str, status: str) -> dict[str, Any]:
        manifest = {
            "users": [{"name": name, "secret_key": secret, "status": status}],
            "service_accounts": [
                {"access_key": key, "user": name, "secret_key": secret, "status": status}
            ],
        }
        return converge("apply", {"manifest": manifest, "observe": observe})

    apply(OLD, "enabled")
    apply(OLD, status)
    result = apply(NEW, status)
    assert [one["rotated"] for one in result["results"]] == [True, True]
    assert OLD not in str(result) and NEW not in str(result)
    apply(NEW, "enabled")
    assert all(server.signs(one, NEW) and not server.signs(one, OLD) for one in (name, key))


def test_expired_access_key_gets_its_new_secret_key_when_it_is_extended(
    run: Run, server: Server
) -> None:
    key, now = server.new("key"), datetime.now(timezone.utc)
    run("service_account", {"account_access_key": key, "account_secret_key": OLD})
    # Only the import takes an expiration that is less than 15 minutes away.
    expire(server, key, datetime.now(timezone.utc) + timedelta(seconds=2))
    time.sleep(3)
    assert not server.signs(key, OLD)
    later = (now + timedelta(days=1)).isoformat()
    result = run(
        "service_account",
        {"account_access_key": key, "account_secret_key": NEW, "expiration": later},
    )
    assert not result.get("failed"), result["msg"]
    assert server.signs(key, NEW) and not server.signs(key, OLD)


def expire(server: Server, key: str, moment: datetime) -> None:
    account = exports.accounts(client(server))[key] | {"expiration": moment.isoformat()}
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as files:
        files.writestr("iam-assets/svcaccts.json", json.dumps({key: account}))
    client(server).admin("PUT", "import-iam", body=archive.getvalue())


def test_unchanged_accounts_cost_no_request_each(run: Run, server: Server) -> None:
    users = [{"name": server.new("user"), "secret_key": OLD} for _number in range(20)]
    run("apply", {"manifest": {"users": users}})
    few, many = (run("apply", {"manifest": {"users": some}}) for some in (users[:3], users))
    assert not many["changed"] and many["requests"] == few["requests"]


@pytest.mark.parametrize("status", ["enabled", "disabled"])
def test_rotation_ends_what_the_old_secret_key_has_made(
    converge: Run, run: Run, server: Server, status: str
) -> None:
    name = server.new("user")
    run("user", {"name": name, "user_secret_key": OLD, "policies": ["readwrite"]})
    made, listed, kept = (make_key(server, name, OLD) for _number in range(3))
    token = make_token(server, name, OLD)
    assert token_works(server, token)
    run("user", {"name": name, "status": status})
    manifest = {
        "users": [{"name": name, "secret_key": NEW, "keep_access_keys": [kept]}],
        "service_accounts": [{"access_key": listed}],
    }
    rotated = converge("apply", {"manifest": manifest})["results"][0]
    assert rotated["removed_access_keys"] == [made]
    assert rotated["revoked_tokens"] == [token["AccessKeyId"]]
    run("user", {"name": name, "status": "enabled"})
    assert [server.signs(key, OLD) for key in (made, listed, kept)] == [False, True, True]
    assert not token_works(server, token)
    again = converge("user", {"name": name, "user_secret_key": OLD, "keep_access_keys": [kept]})
    assert again["removed_access_keys"] == [listed] and not server.signs(listed, OLD)


@pytest.mark.parametrize("interrupted", [False, True])
def test_no_key_survives_a_race_with_the_rotation_or_its_interruption(
    run: Run, server: Server, monkeypatch: pytest.MonkeyPatch, interrupted: bool
) -> None:
    name, set_secret = server.new("user"), user._set_secret
    run("user", {"name": name, "user_secret_key": OLD, "policies": ["readwrite"]})
    keys = [make_key(server, name, OLD)]

    def disturbed(*arguments: Any) -> None:
        keys.extend([] if interrupted else [make_key(server, name, OLD)])
        set_secret(*arguments)
        if interrupted:
            raise KeyboardInterrupt

    monkeypatch.setattr(user, "_set_secret", disturbed)
    try:
        run("user", {"name": name, "user_secret_key": NEW})
    except KeyboardInterrupt:
        assert interrupted
    assert server.signs(name, NEW) and not any(server.signs(key, OLD) for key in keys)


def test_rotation_fails_if_it_may_not_remove_the_keys(run: Run, server: Server) -> None:
    name, admin = server.new("user"), server.new("admin")
    actions = ["admin:CreateUser", "admin:GetUser", "admin:ListServiceAccounts"]
    denied = {"Effect": "Deny", "Action": ["admin:RemoveServiceAccount"]}
    policy = {"Statement": [{"Effect": "Allow", "Action": actions}, denied]}
    run("policy", {"name": admin, "policy": policy})
    run("user", {"name": admin, "user_secret_key": OLD, "policies": [admin]})
    run("user", {"name": name, "user_secret_key": OLD, "policies": ["readwrite"]})
    key = make_key(server, name, OLD)
    caller = {**server.connection, "access_key": admin, "secret_key": OLD}
    result = execute("user", {**caller, "name": name, "user_secret_key": NEW}, False)
    assert server.signs(key, OLD) and server.signs(name, NEW)
    assert result["failed"] and result["changed"] and key in result["msg"]


def test_temporary_credentials_of_a_removed_user_do_not_work_for_its_successor(
    run: Run, server: Server
) -> None:
    entry = {"name": server.new("user"), "user_secret_key": OLD, "policies": ["readwrite"]}
    run("user", entry)
    token = make_token(server, entry["name"], OLD)
    run("user", {"name": entry["name"], "state": "absent"})
    run("user", {**entry, "user_secret_key": NEW})
    assert not token_works(server, token)


def derive(run: Run, manifest: dict[str, Any], generations: dict[str, int], **more: Any) -> Any:
    """Run apply with the arguments that its action plugin gives it."""
    secrets = Secrets(MASTER, "oracle1", generations)
    derived = json.dumps(accounts.described(manifest, secrets))
    return run(
        "apply", {"manifest": accounts.with_secrets(manifest, secrets), "derived": derived}, **more
    )


# The steps that retire the first derived key, as (entry, key version), and the version to write.
RETIREMENTS = {
    "removed": ([({"state": "absent"}, 1)], 2),
    "rotated": ([({}, 2), ({}, 5)], 5),
    "rotated and removed": ([({}, 3), ({"state": "absent"}, 3)], 4),
    "own secret": ([({"secret_key": NEW}, 1)], 2),
}


@pytest.mark.parametrize("case", RETIREMENTS)
def test_retired_derived_key_returns_only_if_it_is_written_out(
    run: Run, server: Server, case: str
) -> None:
    (steps, usable), name = RETIREMENTS[case], server.new("user")
    credential, secrets = f"user:{name}", Secrets(MASTER, "oracle1")
    first, plain = secrets.get(credential), {"users": [{"name": name}]}
    for entry, generation in [({}, 1), *steps]:
        result = derive(run, {"users": [{"name": name, **entry}]}, {credential: generation})
        assert not result.get("failed"), result["msg"]
    for check in (True, False):
        result = derive(run, plain, {}, check=check)
        assert result["failed"] and f"raise {credential} in" in result["msg"]
    assert not server.signs(name, first)
    current, dead = result["refused"]["current"][credential], result["refused"]["retired"]
    assert accounts.usable_generation(secrets, credential, current, dead) == usable
    assert not derive(run, plain, {credential: usable}).get("failed")
    derive(run, {"users": [{"name": name, "secret_key": first}]}, {})
    assert server.signs(name, first)


def test_raised_key_version_rotates_in_spite_of_on_create(run: Run, server: Server) -> None:
    name = server.new("user")
    manifest, raised = (
        {"users": [{"name": name, "update_secret": "on_create"}]},
        {f"user:{name}": 2},
    )
    derive(run, manifest, {})
    assert derive(run, manifest, raised)["results"][0]["rotated"]
    assert not server.signs(name, Secrets(MASTER, "oracle1").get(f"user:{name}"))
    server.mc("admin", "user", "add", "s3", name, NEW)
    assert derive(run, manifest, raised)["changed"] is False


def test_misspelt_key_to_keep_stops_the_rotation(run: Run, server: Server) -> None:
    name = server.new("user")
    run("user", {"name": name, "user_secret_key": OLD, "policies": ["readonly"]})
    key = make_key(server, name, OLD)
    entry = {"name": name, "secret_key": NEW, "keep_access_keys": [f"{key}x"]}
    for check in (True, False):
        result = run("apply", {"manifest": {"users": [entry]}}, check=check)
        assert f"has {key}x, which is none of its access keys" in result["msg"]
    assert server.signs(key, OLD)


def test_single_module_retires_the_keys_of_a_removed_user(run: Run, server: Server) -> None:
    name, key = server.new("user"), server.new("key")
    manifest = {"users": [{"name": name}], "service_accounts": [{"access_key": key, "user": name}]}
    derive(run, manifest, {})
    run("user", {"name": name, "state": "absent"})
    refused = derive(run, manifest, {})["refused"]["current"]
    assert set(refused) == {f"user:{name}", f"service_account:{key}"}


def test_accounts_without_records_keep_their_keys_and_get_records(run: Run, server: Server) -> None:
    """As after an update from 1.5.0: one account is adopted, and one has been rotated twice."""
    adopted, rotated = server.new("user"), server.new("user")
    generations = {f"user:{rotated}": 3}
    third = Secrets(MASTER, "oracle1", generations).get(f"user:{rotated}")
    for name, secret in ((adopted, OLD), (rotated, third)):
        server.mc("admin", "user", "add", "s3", name, secret)
    manifest = {"users": [{"name": adopted}, {"name": rotated}]}
    assert derive(run, manifest, generations)["changed"] is False
    assert derive(run, manifest, generations)["requests"]["writes"] == 0
    assert derive(run, manifest, {f"user:{rotated}": 2})["failed"]
    assert server.signs(adopted, OLD) and server.signs(rotated, third)


def test_records_stay_few_and_survive_prune_and_a_restore(run: Run, server: Server) -> None:
    admin = client(server)
    retired.add(admin, [f"{number:016x}" for number in range(900)])
    backup = admin.admin("GET", "export-iam").body
    for number in range(900, 903):
        retired.add(admin, [f"{number:016x}"])
    assert server.text("admin", "policy", "ls", "s3").count("oracle1-state-retired-") == 3
    pruned = {"manifest": {}, "prune": ["policies"], "prune_empty": ["policies"]}
    assert "oracle1-state" not in str(run("apply", {**pruned, "unlisted": "drift"}))
    admin.admin("PUT", "import-iam", body=backup)
    assert retired.read(admin) >= {f"{number:016x}" for number in range(903)}


def test_guessable_secret_key_is_not_recorded(run: Run, server: Server) -> None:
    name, before = server.new("user"), retired.read(client(server))
    for secret in (OLD, "Password" * 5, NEW):
        run("user", {"name": name, "user_secret_key": secret})
    assert retired.read(client(server)) == before


@pytest.mark.nightly
def test_changed_token_of_a_target_needs_one_restart(converge: Run, server: Server) -> None:
    def target(token: str) -> tuple[bool, bool]:
        settings = {"enable": False, "endpoint": "http://127.0.0.1:1/"}
        entry = {"name": "notify_webhook:app", "settings": settings}
        result = converge("config", {**entry, "secrets": {"auth_token": token}})
        assert token not in str({**result, "invocation": None})
        return result["changed"], result["restart_needed"]

    for token in (f"Bearer {OLD}", NEW):
        assert target(token) == (True, True)
        assert target(token) == (False, True)
        server.restart()
        assert target(token) == (False, False)
