# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules ldap and openid, with real OpenLDAP and OIDC discovery, before and after a restart."""

from __future__ import annotations

import http.server
import importlib
import threading
import time
from typing import Any

import pytest
import yaml

from tests.modules.checks import pairs, refusing, round_trip
from tests.support.collection.playbooks import play
from tests.support.oidc import Discovery
from tests.support.server import running

pytestmark = pytest.mark.nightly

SECRET = "one-client-secret-nobody-may-see"
LDAP: list[dict[str, Any]] = [
    {"user_dn_attributes": ["mail", "cn"], "enabled": True},
    {"enabled": False, "user_dn_attributes": []},
    {"group_search_filter": "(&(objectclass=groupOfNames)(member=%d)(cn=r*))", "enabled": True},
]
OPENID: list[dict[str, Any]] = [
    {
        "display_name": "The staff",
        "scopes": ["openid", "email"],
        "role_policy": ["readonly"],
        "enabled": True,
        "claim_userinfo": False,
    },
    {"enabled": False, "scopes": [], "display_name": ""},
    {"claim_userinfo": True, "role_policy": ["readonly", "writeonly"], "enabled": True},
]


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with running(tmp_path_factory.mktemp("identity")) as started:
        yield started


@pytest.fixture(scope="module")
def provider():
    """Yield the URL of the discovery document."""
    running = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Discovery)
    threading.Thread(target=running.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{running.server_port}/.well-known/openid-configuration"
    running.shutdown()


@pytest.mark.gate
def test_ldap_settings_are_stored_and_removed(converge, run, directory):
    assert (
        converge("ldap", directory.settings)["ldap"]["server_addr"]
        == directory.settings["server_addr"]
    )
    assert run("ldap", {"state": "absent"})["changed"] is True


@pytest.mark.gate
def test_openid_provider_is_stored_and_removed(converge, run, provider):
    wanted = {"name": "brief", "config_url": provider, "client_id": "id", "client_secret": SECRET}
    assert converge("openid", wanted)["openid"]["config_url"] == provider
    assert run("openid", {"name": "brief", "state": "absent"})["changed"] is True


def transition(converge, run, module, base, states, first, second):
    run(module, {**base, **states[first]})
    result = converge(module, {**base, **states[second]})
    assert result["changed"] is True and result["restart_needed"] is True
    return result


@pytest.mark.parametrize(("first", "second"), pairs(LDAP))
def test_ldap_settings_reach_the_desired_state_from_any_initial_state(
    converge, run, directory, first, second
):
    result = transition(converge, run, "ldap", directory.settings, LDAP, first, second)
    assert directory.password not in str(result)


@pytest.mark.parametrize(("first", "second"), pairs(OPENID))
def test_openid_settings_reach_the_desired_state_from_any_initial_state(
    converge, run, provider, first, second
):
    base = {
        "name": "staff",
        "config_url": provider,
        "client_id": "one",
        "client_secret": SECRET,
        "role_policy": ["readonly"],
    }
    result = transition(converge, run, "openid", base, OPENID, first, second)
    assert SECRET not in str(result)


def test_ldap_module_reports_that_a_restart_is_needed_until_the_server_restarts(
    converge, run, server, directory
):
    run("ldap", {"state": "absent"})
    server.restart()
    assert run("ldap", {"state": "absent"})["restart_needed"] is False
    result = converge("ldap", directory.settings)
    assert (
        result["diff"]["before"] == {}
        and result["diff"]["after"]["lookup_bind_password"] == "(not shown, newly set)"
    )
    assert result["restart_needed"] is True and "lookup_bind_password" not in result["ldap"]
    server.restart()
    for check in (True, False):
        result = run(
            "ldap", {**directory.settings, "enabled": True, "server_starttls": False}, check=check
        )
        assert (result["changed"], result["restart_needed"]) == (False, False)
    assert {item["key"] for item in server.mc("idp", "ldap", "info", "s3")["info"]} >= {
        "server_addr",
        "lookup_bind_dn",
    }
    assert run("ldap", {"user_dn_attributes": ["cn"]})["restart_needed"] is True
    assert run("ldap", {"user_dn_attributes": ["cn"]})["restart_needed"] is True
    assert converge("ldap", {"state": "absent"})["ldap"] == {}
    assert run("ldap", {"state": "absent"})["restart_needed"] is True
    server.restart()
    assert server.mc("idp", "ldap", "info", "s3")["info"] == []
    result = run("ldap", {"state": "absent"})
    assert (result["changed"], result["restart_needed"]) == (False, False)


def test_openid_module_reports_that_a_restart_is_needed_until_the_server_restarts(
    converge, run, server, provider
):
    base = {"config_url": provider, "client_secret": SECRET}
    for name in ("_", "staff"):
        run("openid", {"name": name, "state": "absent"})
    converge("openid", {**base, "client_id": "unnamed"})
    run("openid", {**base, "name": "partners", "client_id": "two", "role_policy": ["readwrite"]})
    server.restart()
    result = run("openid", {**base, "client_id": "unnamed", "enabled": True})
    assert (result["changed"], result["restart_needed"]) == (False, False)
    listed = {item["name"]: item for item in server.mc("idp", "openid", "ls", "s3")}
    assert (
        listed["partners"]["enabled"] and listed["partners"]["roleARN"] and listed["_"]["enabled"]
    )
    run("openid", {"name": "partners", "enabled": False})
    assert run("openid", {"state": "absent"})["restart_needed"] is True
    assert converge("openid", {"name": "partners", "state": "absent"})["restart_needed"] is True
    server.restart()
    assert "partners" not in {item["name"] for item in server.mc("idp", "openid", "ls", "s3")}
    for name in ("_", "partners"):
        result = run("openid", {"name": name, "state": "absent"})
        assert (result["changed"], result["restart_needed"]) == (False, False)


def test_changed_openid_client_secret_needs_one_restart(converge, run, server, provider):
    def store(secret: str) -> tuple[bool, bool]:
        entry = {"config_url": provider, "client_id": "rotated", "role_policy": ["writeonly"]}
        result = converge("openid", {**entry, "name": "rotated", "client_secret": secret})
        return result["changed"], result["restart_needed"]

    for secret in ("the first secret", "the-second-secret"):
        assert store(secret) == (True, True)
        assert store(secret) == (False, True)
        time.sleep(2)  # The server's start is known only to the second.
        server.restart()
        assert store(secret) == (False, False)
    run("openid", {"name": "rotated", "state": "absent"})
    server.restart()


def test_changed_ldap_bind_password_is_sent(run, server, directory):
    """To see whether the module sent the password, the test uses a wrong one: the LDAP server then rejects it."""
    run("ldap", {"state": "absent"})
    run("ldap", directory.settings)
    wrong = {**directory.settings, "lookup_bind_password": "another-secret"}
    assert run("ldap", {**wrong, "update_secret": "on_create"})["changed"] is False
    result = run("ldap", wrong)
    assert (
        result["failed"]
        and "invalid credentials" in result["msg"]
        and "another-secret" not in str(result["msg"])
    )
    assert run("ldap", {**directory.settings, "update_secret": "always"})["changed"] is True


@pytest.mark.parametrize("restarted", [True, False])
def test_module_reports_no_change_for_equivalent_ldap_settings_made_by_mc(
    run, server, directory, restarted
):
    run("ldap", {"state": "absent"})
    server.restart()
    desired = directory.settings
    server.mc(
        "idp",
        "ldap",
        "add",
        "s3",
        f"server_addr={desired['server_addr']}",
        "server_insecure=on",
        f"lookup_bind_dn={desired['lookup_bind_dn']}",
        f"lookup_bind_password={directory.password}",
        f"user_dn_search_base_dn={desired['user_dn_search_base_dn'][0]}",
        "user_dn_search_filter=(uid=%s)",
        f"group_search_base_dn={desired['group_search_base_dn'][0]}",
        f"group_search_filter={desired['group_search_filter']}",
    )
    if restarted:
        server.restart()
    for check in (True, False):
        result = run("ldap", {**desired, "enabled": True, "tls_skip_verify": False}, check=check)
        assert (result["changed"], result["restart_needed"]) == (False, not restarted)
    run("ldap", {"state": "absent"})
    server.restart()


@pytest.mark.parametrize("restarted", [False, True])
def test_module_reports_no_change_for_equivalent_openid_settings_made_by_mc(
    run, server, provider, restarted
):
    name = f"mc-{restarted}".lower()
    server.mc(
        "idp",
        "openid",
        "add",
        "s3",
        name,
        f"config_url={provider}",
        f"client_id={name}",
        f"client_secret={SECRET}",
        "scopes=email,openid",
        "role_policy=readonly",
        "display_name=By mc",
    )
    if restarted:
        server.restart()
    for check in (True, False):
        result = run(
            "openid",
            {
                "name": name,
                "config_url": provider,
                "client_id": name,
                "client_secret": SECRET,
                "enabled": True,
                "scopes": ["openid", "email"],
                "role_policy": ["readonly"],
                "display_name": "By mc",
            },
            check=check,
        )
        assert (result["changed"], result["restart_needed"]) == (False, not restarted)


def test_identity_provider_settings_changed_with_the_mc_client_are_reverted(
    converge, run, server, provider
):
    desired = {
        "name": "drift",
        "config_url": provider,
        "client_id": "drift",
        "client_secret": SECRET,
        "role_policy": ["readonly"],
        "enabled": True,
    }
    run("openid", desired)
    server.restart()
    server.mc(
        "idp", "openid", "update", "s3", "drift", "role_policy=readwrite", "display_name=Theirs"
    )
    server.mc("idp", "openid", "disable", "s3", "drift")
    diff = converge("openid", desired)["diff"]
    assert (diff["before"]["role_policy"], diff["after"]["role_policy"]) == (
        ["readwrite"],
        ["readonly"],
    )
    assert (diff["before"]["enabled"], diff["after"]["enabled"]) == (False, True)
    server.restart()
    assert run("openid", {**desired, "display_name": "Theirs"})["changed"] is False


def test_unreachable_identity_provider_is_named_in_the_error(run, directory):
    run("ldap", {"state": "absent"})
    result = run("ldap", {**directory.settings, "server_addr": "127.0.0.1:1"})
    assert result["msg"].startswith("ldap _: cannot store it: Result: LDAP Server Connection Error")
    assert "dial tcp 127.0.0.1:1: connect: connection refused" in result["msg"]
    result = run(
        "openid",
        {
            "name": "gone",
            "config_url": "http://127.0.0.1:1/x",
            "client_id": "gone",
            "client_secret": SECRET,
        },
    )
    assert result["msg"].startswith(
        'openid gone: cannot store it: Get "http://127.0.0.1:1/x": dial tcp 127.0.0.1:1'
    )
    for name in ("ldap", "openid"):
        params = {
            "ldap": {"server_addr": "127.0.0.1:1"},
            "openid": {"name": "gone", "config_url": "http://127.0.0.1:1/x"},
        }[name]
        secret = {"ldap": "lookup_bind_password", "openid": "client_secret"}[name]
        assert run(name, {**params, secret: SECRET, "enabled": False})["changed"] is True
        assert run(name, {**params, "state": "absent"})["changed"] is True


def test_invalid_ldap_or_openid_settings_are_rejected(run, directory, provider):
    run("ldap", {"state": "absent"})
    ldap, openid = (
        directory.settings,
        {"name": "new", "config_url": provider, "client_id": "new", "client_secret": SECRET},
    )
    for module, params, words in (
        ("ldap", {**ldap, "name": "other"}, "only one LDAP configuration"),
        ("ldap", {**ldap, "lookup_bind_dn": ""}, "lookup_bind_dn is required"),
        ("ldap", {**ldap, "lookup_bind_password": None}, "lookup_bind_password is required"),
        (
            "ldap",
            {**ldap, "lookup_bind_password": "with enable=off in it"},
            "misread the value of lookup_bind_password",
        ),
        (
            "ldap",
            {**ldap, "user_dn_search_filter": "(uid=x)"},
            "user_dn_search_filter is (uid=x): it must contain %s",
        ),
        ("ldap", {**ldap, "group_search_base_dn": []}, "group_search_base_dn must be set together"),
        (
            "ldap",
            {**ldap, "group_search_filter": "(cn=x)"},
            "group_search_filter is (cn=x): it must contain %d",
        ),
        (
            "ldap",
            {**ldap, "user_dn_search_base_dn": ["a;b"]},
            "'a;b' is empty or contains the list separator",
        ),
        ("openid", {**openid, "name": "a:b"}, "must not be empty or contain a colon"),
        ("openid", {**openid, "client_id": None}, "client_id is required"),
        ("openid", {**openid, "display_name": "my vendor=x"}, "misread the value of display_name"),
        ("openid", {**openid, "display_name": "two\nlines"}, "misread the value of display_name"),
        ("openid", {**openid, "role_policy": ["nope"]}, "policy nope does not exist"),
        (
            "openid",
            {**openid, "role_policy": ["readonly"], "claim_name": "groups"},
            "role_policy and claim_name are mutually exclusive",
        ),
    ):
        for check in refusing(words):
            given = {name: value for name, value in params.items() if value is not None}
            result = run(module, given, check=check)
            assert result["failed"] and words in result["msg"] and "in it" not in result["msg"], (
                result
            )


def test_openid_settings_from_the_servers_environment_cannot_be_changed(directory, tmp_path):
    from tests.support.collection.modules import execute

    with running(
        tmp_path / "environment",
        MINIO_IDENTITY_OPENID_DISPLAY_NAME_staff="From outside",
        MINIO_IDENTITY_OPENID_ENABLE_staff="off",
    ) as server:
        seen = execute(
            "openid",
            {
                **server.connection,
                "name": "staff",
                "display_name": "From outside",
                "enabled": False,
            },
            False,
        )
        assert seen["changed"] is False
        for desired in ({"display_name": "From inside"}, {"state": "absent"}):
            for check in (True, False):
                result = execute("openid", {**server.connection, "name": "staff", **desired}, check)
                assert (
                    "display_name" in result["msg"]
                    and "is set in the server's environment" in result["msg"]
                )


def test_ldap_and_openid_module_examples_run_without_printing_secrets(
    server, directory, provider, tmp_path
):
    tasks = []
    for name in ("ldap", "openid"):
        text = importlib.import_module(
            f"ansible_collections.oracle1.minio.plugins.modules.{name}"
        ).EXAMPLES
        tasks += yaml.safe_load(
            text.replace(
                "ldap.example.com:636", f"127.0.0.1:{directory.port}\n    server_insecure: true"
            ).replace("https://login.example.com/.well-known/openid-configuration", provider)
        )
    output = play(
        tmp_path, tasks, server, directory_password=directory.password, client_secret=SECRET
    )
    assert "Restart the server to use the directory." in output
    assert directory.password not in output and SECRET not in output


def test_openid_settings_are_exported_before_and_after_the_restart(run, server, provider):
    for entry in run("manifest_info", {"kinds": ["openid"]})["manifest"]["openid"]:
        run("openid", {"name": entry["name"], "state": "absent"})
    server.restart()
    assert round_trip(run, kinds=["openid"])["manifest"]["openid"] == []
    base = {"config_url": provider, "client_secret": SECRET}
    run(
        "openid",
        {
            **base,
            "name": "exported",
            "client_id": "one",
            "role_policy": ["readonly"],
            "scopes": ["openid", "email"],
        },
    )
    run("openid", {**base, "name": "idle", "client_id": "two", "enabled": False})
    for restarted in (False, True):
        if restarted:
            server.restart()
        exported = round_trip(run, SECRET, kinds=["openid"])
        assert exported["manifest"]["openid"] == [
            {
                "name": "exported",
                "enabled": True,
                "config_url": provider,
                "client_id": "one",
                "scopes": ["email", "openid"],
                "role_policy": ["readonly"],
            },
            {"name": "idle", "enabled": False, "config_url": provider, "client_id": "two"},
        ]
        assert [item["name"] for item in exported["withheld"]] == ["exported", "idle"]
