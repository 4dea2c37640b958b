# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A secret key that was changed or removed outside the manifest does not return by itself."""

from __future__ import annotations

import json
import time
from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._operations import iam_import
from ansible_collections.oracle1.minio.plugins.module_utils._resources import exports, given
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import accounts
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.derive import Secrets
from tests.modules.test_secrets import NEW, OLD, client, derive, make_key
from tests.support.collection.playbooks import MASTER

OWN = "the-password-that-she-chose"


def derived(name, generation=1, master=MASTER):
    return Secrets(master, "oracle1").get(name, generation=generation)


@pytest.mark.parametrize("how", ["module", "apply", "role"])
def test_own_password_stays_and_fails_the_account(run, server, how):
    name = server.new("user")

    def apply(secret=OLD, check=False, **more):
        if how == "module":
            return run("user", {"name": name, "user_secret_key": secret, **more}, check)
        manifest = {"users": [{"name": name, "secret_key": secret, **more}]}
        if how == "apply":
            return run("apply", {"manifest": manifest}, check)
        return derive(run, manifest, {}, check=check)

    apply(policies=["readonly"])
    server.mc("admin", "user", "add", "s3", name, OWN)
    key = make_key(server, name, OWN)
    for check in (True, False):
        result = apply(check=check)
        assert "changed outside the manifest" in result["msg"] and not result["changed"]
    assert server.signs(name, OWN) and server.signs(key, OLD)
    assert not apply(update_secret="on_create").get("failed")
    # The rest of the entry is written, and may be the emergency's first step.
    assert apply(status="disabled")["failed"] and not server.signs(name, OWN)
    assert not apply(NEW, status="enabled").get("failed")
    assert server.signs(name, NEW) and not server.signs(key, OLD)
    assert not apply().get("failed") and server.signs(name, OLD)


@pytest.mark.parametrize("secret", [{}, {"secret_key": OLD}, {"update_secret": "on_create"}])
@pytest.mark.parametrize("updated", [False, True])
def test_removed_account_does_not_return(run, server, secret, updated):
    name, key = server.new("user"), server.new("key")
    manifest = {
        "users": [{"name": name, **secret}],
        "service_accounts": [{"access_key": key, **secret}],
    }
    derive(run, manifest, {})
    if updated:  # 2.0.0 has left no record.
        given.forget_all(client(server))
        assert derive(run, manifest, {})["changed"] is False
    server.mc("admin", "user", "rm", "s3", name)
    server.mc("admin", "accesskey", "rm", "s3", key)
    for check in (True, False, False):
        result = derive(run, manifest, {}, check=check)
        assert result["msg"].count("removed outside the manifest") == 2
    assert not {name, key} & exports.accounts(client(server)).keys()
    assert len(result.get("refused", {}).get("current", ())) == (0 if "secret_key" in secret else 2)
    always = {"users": [{"name": name, **secret, "update_secret": "always"}]}
    assert not derive(run, always, {}).get("failed")


def test_account_that_the_collection_has_removed_returns(run, server):
    user = {"name": server.new("user"), "user_secret_key": OLD}
    key = {"account_access_key": server.new("key"), "account_secret_key": OLD, "user": user["name"]}
    for ending in ({"state": "absent"}, {"user_secret_key": NEW}, {}):
        assert not run("user", user).get("failed") and not run("service_account", key).get("failed")
        assert run("user", user | ending)["changed"] is bool(ending)


def test_key_that_has_expired_returns_with_a_later_expiration(run, server, monkeypatch):
    key = {"account_access_key": server.new("key"), "account_secret_key": OLD}
    soon, later = (datetime.now(UTC) + timedelta(hours=hours) for hours in (1, 3))
    run("service_account", key | {"expiration": soon.isoformat()})
    server.mc("admin", "accesskey", "rm", "s3", key["account_access_key"])
    assert run("service_account", key | {"expiration": later.isoformat()})["failed"]
    monkeypatch.setattr(given, "time", type("", (), {"time": lambda: time.time() + 7200}))
    assert not run("service_account", key | {"expiration": later.isoformat()}).get("failed")


def test_new_master_secret_replaces_derived_keys_and_spares_adopted_ones(run, server):
    name, adopted, by_module = (server.new("user") for _number in range(3))
    server.mc("admin", "user", "add", "s3", adopted, OLD)
    run("user", {"name": by_module, "user_secret_key": OLD})
    manifest = {"users": [{"name": one} for one in (name, adopted, by_module)]}
    derive(run, manifest, {})
    secrets = Secrets(f"another {MASTER}", "oracle1")
    described = json.dumps(accounts.described(manifest, secrets))
    run("apply", {"manifest": accounts.with_secrets(manifest, secrets), "derived": described})
    assert server.signs(name, secrets.get(f"user:{name}"))
    assert server.signs(adopted, OLD) and server.signs(by_module, OLD)


@pytest.mark.parametrize("is_given", [False, True])
def test_listed_key_outlasts_its_users_secret_only_with_the_manifests(run, server, is_given):
    name, intact, replaced, kept = (server.new(kind) for kind in ("user", "key", "key", "key"))
    user = {"name": name, "policies": ["readonly"], "keep_access_keys": [kept]}
    keys = [{"access_key": key, "user": name} for key in (intact, replaced, kept)]
    derive(run, {"users": [user], "service_accounts": keys[: 3 if is_given else 1]}, {})
    thief = client(server, name, derived(f"user:{name}"))
    for key in (replaced, kept):
        if is_given:
            thief.admin("DELETE", "delete-service-account", {"accessKey": key})
        body = {"accessKey": key, "secretKey": OWN}
        thief.admin("PUT", "add-service-account", body=body, encrypted=True)
    manifest, raised = {"users": [user], "service_accounts": keys[:2]}, {f"user:{name}": 2}
    predicted, result = (derive(run, manifest, raised, check=check) for check in (True, False))
    assert predicted["results"] == result["results"] and bool(result.get("failed")) is is_given
    assert server.signs(intact, derived(f"service_account:{intact}"))
    assert [server.signs(key, OWN) for key in (replaced, kept)] == [False, not is_given]


def test_manifest_decides_after_a_restore(run, server):
    entry = {"name": server.new("user"), "user_secret_key": OLD}
    run("user", entry)
    backup = client(server).admin("GET", "export-iam").body
    run("user", entry | {"user_secret_key": NEW})
    iam_import.load(client(server), backup)
    assert run("user", entry | {"user_secret_key": NEW})["rotated"]


def test_record_has_no_hash_that_a_reader_could_test(run, server):
    for secret in (OLD, NEW):
        run("user", {"name": "one-of-many", "user_secret_key": secret})
    policies = client(server).admin("GET", "list-canned-policies").body.decode()
    assert "oracle1-state-given-" in policies and exports.fingerprint(NEW)[:8] not in policies


def test_record_of_many_accounts_is_split_and_keeps_the_last_secret(server):
    admin, names = client(server), [("user", f"many-{number}") for number in range(600)]
    given.Given(admin).save(dict.fromkeys(names, OLD), dict.fromkeys(names, "2089-01-01T00:00:00Z"))
    given.Given(admin).save({names[7]: NEW})
    record = given.Given(admin)
    assert [name for name in names if not record.gave(name, OLD)] == [names[7]]
    assert record.gave(names[7], NEW)


def test_key_with_the_name_of_an_own_account_is_not_spared(run, server):
    name = server.new("user")
    run("user", {"name": name, "user_secret_key": OLD, "policies": ["readonly"]})
    for owner, key in ((client(server, name, OLD), "job"), (client(server), "real")):
        body = {"accessKey": f"oracle1-backup-{key}", "secretKey": OWN}
        owner.admin("PUT", "add-service-account", body=body, encrypted=True)
    options = {"manifest": {}, "prune_keep": ["oracle1-backup-*"]}
    unlisted = run("apply", options | {"unlisted": "report"}, True)["unlisted"]
    everything = {"prune": ["service_accounts"], "prune_empty": ["service_accounts"]}
    pruned = run("apply", options | everything, True)["results"]
    for found in (unlisted, pruned):
        assert [one["name"] for one in found if "oracle1" in one["name"]] == ["oracle1-backup-job"]
