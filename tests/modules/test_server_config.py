# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module config: every state transition, settings made by mc, and environment overrides."""

from __future__ import annotations

import json
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import plan, want
from ansible_collections.oracle1.minio.plugins.module_utils._engine.write import (
    observe,
    verify,
    write,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.config import durable
from ansible_collections.oracle1.minio.plugins.module_utils._resources.config import (
    resource as config_module,
)
from tests.modules.checks import pairs, round_trip
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import Server, running

TOKEN = "one-token-nobody-may-see"
API: list[dict[str, Any]] = [
    {"requests_max": 800, "cluster_deadline": "90s", "odirect": True, "cors_allow_origin": "*"},
    {
        "requests_max": 0,
        "cluster_deadline": "2m",
        "odirect": False,
        "cors_allow_origin": ["https://a.example.com", "https://b.example.com"],
    },
    {"requests_max": None, "cluster_deadline": None, "odirect": None, "cors_allow_origin": None},
    {"cluster_deadline": "1m30s", "comment": "it's for \"us\", not 'them'"},
]
BROWSER = [
    {"csp_policy": "default-src 'self';  img-src 'self' https://example.com;"},
    {"csp_policy": "'self'", "hsts_seconds": 5},
    {"csp_policy": "default-src 'none'", "hsts_seconds": None},
    {"csp_policy": None},
]
AUDIT: list[dict[str, Any]] = [
    {"settings": {"enable": False, "endpoint": "https://siem.example.com/a?b=c&d=e"}},
    {
        "settings": {"enable": "off", "endpoint": "https://siem.example.com/", "queue_size": 7},
        "secrets": {"auth_token": TOKEN},
    },
    {
        "settings": {
            "enable": "disabled",
            "endpoint": "https://other.example.com/",
            "batch_size": 3,
            "queue_size": None,
        },
        "secrets": {"auth_token": ""},
    },
    {"state": "absent"},
]


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A dedicated server that tests may restart. Its environment overrides some config keys."""
    with running(
        tmp_path_factory.mktemp("config"),
        MINIO_SCANNER_SPEED="slow",
        MINIO_API_DELETE_CLEANUP_INTERVAL="10m",
        MINIO_LOGGER_WEBHOOK_ENABLE_edge="off",
        MINIO_LOGGER_WEBHOOK_ENDPOINT_edge="https://logs.example.com/",
    ) as started:
        yield started


@pytest.fixture(scope="module")
def client(server: Server) -> Client:
    return Client(Connection([server.url], ACCESS_KEY, SECRET_KEY, retries=0))


def exported(client: Client) -> str:
    """Return the server's complete configuration, including secrets."""
    return client.admin("GET", "config", decrypted=True).body.decode()


@pytest.fixture(scope="module")
def receiver() -> Iterator[str]:
    """Yield the URL of a webhook endpoint that accepts and discards events."""

    class Taker(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            self.send_response(200)
            self.end_headers()

        def log_message(self, format: str, *arguments: Any) -> None:
            """Suppress the request log."""

    listener = ThreadingHTTPServer(("127.0.0.1", 0), Taker)
    threading.Thread(target=listener.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{listener.server_address[1]}"
    listener.shutdown()


@pytest.mark.parametrize(
    ("name", "states", "first", "second"),
    [*pairs(API, "api", API), *pairs(BROWSER, "browser", BROWSER)],
)
def test_server_settings_reach_the_desired_state_from_any_initial_state(
    converge, run, name, states, first, second
):
    run("config", {"name": name, "settings": states[first]})
    result = converge("config", {"name": name, "settings": states[second]})
    assert result["restart_needed"] is False and set(result["config"]["settings"]) == set(
        states[second]
    )


@pytest.mark.parametrize(("first", "second"), pairs(AUDIT))
def test_audit_log_target_reaches_the_desired_state_from_any_initial_state(
    converge, run, first, second
):
    run("config", {"name": "audit_webhook:siem", **AUDIT[first]})
    result = converge("config", {"name": "audit_webhook:siem", **AUDIT[second]})
    assert result["changed"] is True and TOKEN not in str(result)


def test_server_config_keys_that_the_task_omits_are_left_unchanged(converge, run, server):
    name = f"audit_webhook:{server.new('kept')}"
    run(
        "config",
        {
            "name": name,
            "settings": {"enable": False, "endpoint": "https://a.example.com/", "batch_size": 4},
            "secrets": {"auth_token": TOKEN},
        },
    )
    result = converge("config", {"name": name, "settings": {"queue_size": 9}})
    assert result["config"] == {"name": name, "settings": {"queue_size": "9"}}
    shown = config_module.printed(server.text("admin", "config", "get", "s3", "audit_webhook"))[0][
        name
    ]
    assert (shown["enable"], shown["endpoint"], shown["batch_size"], shown["queue_size"]) == (
        "off",
        "https://a.example.com/",
        "4",
        "9",
    )
    assert "auth_token" not in shown, (
        "auth_token was cleared: the server lists a secret key only if it is empty"
    )


def test_config_module_enables_a_new_webhook_target_but_leaves_a_disabled_one_disabled(
    converge, run, server, receiver
):
    name = f"audit_webhook:{server.new('new')}"
    assert (
        converge("config", {"name": name, "settings": {"endpoint": receiver}})["config"][
            "settings"
        ]["enable"]
        == "on"
    )
    run("config", {"name": name, "settings": {"enable": False}})
    converge("config", {"name": name, "settings": {"endpoint": f"{receiver}/b"}})
    assert (
        run("config", {"name": name, "settings": {"enable": False}}, check=True)["changed"] is False
    )
    run("config", {"name": name, "state": "absent"})


@pytest.mark.nightly
def test_no_audit_log_entry_is_lost_while_the_receiver_is_down(run, server, client, tmp_path):
    """The test also restarts MinIO while the audit webhook is down, so the queued log entries must be on disk."""
    heard: set[str] = set()

    class Siem(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            entries = self.rfile.read(int(self.headers.get("Content-Length", 0))).splitlines()
            heard.update(
                json.loads(entry).get("api", {}).get("object", "") for entry in entries if entry
            )
            self.send_response(200)
            self.end_headers()

        def log_message(self, format: str, *arguments: Any) -> None:
            """Suppress the request log."""

    def listen(port: int) -> ThreadingHTTPServer:
        siem = ThreadingHTTPServer(("127.0.0.1", port), Siem)
        threading.Thread(target=siem.serve_forever, daemon=True).start()
        return siem

    def wait_for(names: set[str]) -> None:
        deadline = time.monotonic() + 60
        while not names <= heard:
            assert time.monotonic() < deadline, sorted(names - heard)
            time.sleep(0.1)

    siem, bucket, name = listen(0), server.new(), f"audit_webhook:{server.new('siem')}"
    port = siem.server_address[1]
    s3 = server.boto3()
    s3.create_bucket(Bucket=bucket)
    run(
        "config",
        {
            "name": name,
            "settings": {"endpoint": f"http://127.0.0.1:{port}", "queue_dir": str(tmp_path)},
        },
    )
    s3.put_object(Bucket=bucket, Key="here", Body=b"")
    wait_for({"here"})
    siem.shutdown()
    siem.server_close()
    away = [f"away-{number}" for number in range(40)]
    for number, key in enumerate(away):
        s3.put_object(Bucket=bucket, Key=key, Body=b"")
        if number == 20:
            server.restart()
    assert not heard & set(away)
    siem = listen(port)
    wait_for(set(away))
    run("config", {"name": name, "state": "absent"})
    siem.shutdown()
    siem.server_close()


def test_secret_server_setting_is_sent_if_it_is_missing_or_different(converge, run, server, client):
    name = f"audit_webhook:{server.new('secret')}"
    desired = {"name": name, "settings": {"enable": "off", "endpoint": "https://a.example.com/"}}
    run("config", desired)
    first = converge("config", {**desired, "secrets": {"auth_token": TOKEN}})
    assert (
        first["changed"] is True
        and first["diff"]["after"]["secrets"] == "(not shown, newly set)"
        and TOKEN not in str(first)
    )
    assert f"auth_token={TOKEN} " in exported(client)
    another = {**desired, "secrets": {"auth_token": "another-token"}}
    assert run("config", {**another, "update_secret": "on_create"})["changed"] is False
    result = converge("config", another)
    assert result["changed"] is True and "auth_token=another-token " in exported(client)
    assert converge("config", {**desired, "secrets": {"auth_token": ""}})["changed"] is True
    assert "another-token" not in exported(client)


def test_changed_password_in_a_postgresql_connection_string_is_detected_and_updated(
    converge, run, server
):
    name = f"notify_postgres:{server.new('db')}"
    desired = {"name": name, "settings": {"enable": False, "table": "events"}}
    for password in ("first-password", "second-password"):
        result = converge(
            "config",
            {
                **desired,
                "secrets": {
                    "connection_string": f"host=192.0.2.1 password={password} sslmode=disable"
                },
            },
        )
        assert (
            result["changed"] is True
            and result["restart_needed"] is True
            and password not in str(result)
        )


@pytest.mark.nightly
def test_stored_setting_that_still_needs_a_restart_is_not_reported_as_changed_again(
    converge, run, server, client, receiver
):
    name = f"notify_webhook:{server.new('hook')}"
    desired = {
        "name": name,
        "settings": {"endpoint": f"{receiver}/ours", "queue_limit": 10},
        "secrets": {"auth_token": TOKEN},
    }
    assert converge("config", desired)["restart_needed"] is True
    again = run("config", desired)
    assert (again["changed"], again["restart_needed"]) == (False, True)
    server.restart()
    again = run("config", desired)
    assert (again["changed"], again["restart_needed"]) == (False, False)
    server.mc("admin", "config", "set", "s3", name, f"endpoint={receiver}/theirs")
    again = run("config", {"name": name, "settings": {"endpoint": f"{receiver}/theirs"}})
    assert (again["changed"], again["restart_needed"]) == (False, True), (
        "a changed endpoint must report restart_needed, though the health report omits it"
    )
    server.mc("admin", "config", "set", "s3", name, "queue_limit=3")
    result = converge("config", desired)
    assert result["diff"]["before"]["settings"] == {
        "endpoint": f"{receiver}/theirs",
        "queue_limit": "3",
    }
    assert converge("config", {"name": name, "state": "absent"})["restart_needed"] is True
    again = run("config", {"name": name, "state": "absent"})
    assert (again["changed"], again["restart_needed"]) == (False, True), (
        "a removed target must report restart_needed until the restart"
    )
    server.restart()
    assert run("config", {"name": name, "state": "absent"})["restart_needed"] is False


@pytest.mark.nightly
def test_module_reports_no_change_for_equivalent_server_settings_made_by_mc(run, server, receiver):
    server.mc(
        "admin", "config", "set", "s3", "site", "name=here", "region=eu-west-7", "comment=of mc"
    )
    server.mc(
        "admin",
        "config",
        "set",
        "s3",
        "compression",
        "extensions=.txt, .log",
        "allow_encryption=true",
    )
    server.mc(
        "admin",
        "config",
        "set",
        "s3",
        "lambda_webhook:fn",
        f"endpoint={receiver}/fn",
        f"auth_token={TOKEN}",
    )
    for params in (
        {"name": "site", "settings": {"name": "here", "region": "eu-west-7", "comment": "of mc"}},
        {
            "name": "compression",
            "settings": {
                "enable": True,
                "extensions": [".txt", ".log"],
                "allow_encryption": "on",
                "mime_types": None,
            },
        },
        {
            "name": "lambda_webhook:fn",
            "settings": {"enable": True, "endpoint": f"{receiver}/fn"},
            "secrets": {"auth_token": TOKEN},
        },
    ):
        for check in (True, False):
            result = run("config", params, check=check)
            assert (
                result["changed"] is False and result["diff"]["before"] == result["diff"]["after"]
            ), result
    for name in ("site", "compression", "lambda_webhook:fn"):
        run("config", {"name": name, "state": "absent"})


def test_setting_overridden_by_an_environment_variable_cannot_be_changed(run, server):
    assert run("config", {"name": "scanner", "settings": {"speed": "slow"}})["changed"] is False
    assert run("config", {"name": "api", "settings": {"delete_cleanup_interval": "600s"}})[
        "overridden"
    ] == {"delete_cleanup_interval": "MINIO_API_DELETE_CLEANUP_INTERVAL"}
    for params in (
        {"name": "scanner", "settings": {"speed": "fast"}},
        {"name": "scanner", "settings": {"speed": None}},
    ):
        result = run("config", params)
        assert result["msg"] == (
            "config scanner: cannot change it: MINIO_SCANNER_SPEED in the server's environment overrides speed with 'slow': "
            "remove or change it there and restart the server"
        )
    result = run("config", {"name": "logger_webhook:edge", "state": "absent"})
    assert (
        result["failed"]
        and "MINIO_LOGGER_WEBHOOK_ENABLE_edge, MINIO_LOGGER_WEBHOOK_ENDPOINT_edge" in result["msg"]
    )
    assert (
        run(
            "config",
            {"name": "logger_webhook:edge", "settings": {"endpoint": "https://logs.example.com/"}},
        )["changed"]
        is False
    )


@pytest.mark.parametrize(
    ("params", "words"),
    [
        ({"name": "apis"}, "unknown subsystem apis; the server supports api, audit_kafka"),
        (
            {"name": "api", "settings": {"request_max": 1}},
            "api has no key request_max; valid keys are cluster_deadline, comment",
        ),
        (
            {"name": "audit_webhook:x", "secrets": {"token": TOKEN}},
            "audit_webhook has no key token; valid keys are auth_token",
        ),
        ({"name": "api:x", "settings": {"requests_max": 1}}, "api has no targets"),
        (
            {"name": "audit_webhook:a b", "settings": {"endpoint": "x"}},
            "the name must be subsystem:target",
        ),
        ({"name": "audit_webhook:x"}, "settings is required"),
        (
            {"name": "audit_webhook:x", "settings": {"endpoint": "x", "auth_token": "misplaced"}},
            "auth_token contains a credential",
        ),
        (
            {
                "name": "audit_webhook:x",
                "settings": {"endpoint": "x"},
                "secrets": {"endpoint": TOKEN},
            },
            "both in settings and in secrets",
        ),
        (
            {"name": "notify_amqp:x", "settings": {"url": f"amqp://user:{TOKEN}@192.0.2.1"}},
            "parse settings: url contains a credential",
        ),
        (
            {
                "name": "notify_postgres:x",
                "settings": {
                    "table": "e",
                    "connection_string": f"host=192.0.2.1 user=minio password={TOKEN} dbname=e",
                },
            },
            "connection_string contains a credential",
        ),
        (
            {
                "name": "notify_mysql:x",
                "settings": {"table": "e", "dsn_string": f"minio:{TOKEN}@tcp(192.0.2.1:3306)/e"},
            },
            "dsn_string contains a credential",
        ),
        ({"name": "api", "settings": {"cors_allow_origin": "a\nb"}}, "contains a line break"),
        (
            {"name": "api", "settings": {"cors_allow_origin": {"a": 1}}},
            "cors_allow_origin is a dictionary",
        ),
        (
            {
                "name": "audit_webhook:x",
                "secrets": {"auth_token": {"a": TOKEN}},
                "settings": {"endpoint": "x"},
            },
            "auth_token: expected a string, got a list or a dictionary",
        ),
        (
            {"name": "api", "settings": {"comment": "odirect=off"}},
            "misread the value of comment",
        ),
        (
            {"name": "api", "settings": {"comment": 'a "b" c=d'}},
            "misread the value of comment",
        ),
    ],
)
def test_invalid_config_is_rejected_before_any_write(run, server, params, words):
    for check in (True, False):
        before = len(server.wire.writes)
        result = run("config", params, check=check)
        assert result["failed"] and words in result["msg"] and TOKEN not in str(result), result
        assert len(server.wire.writes) == before


def test_password_in_a_stored_connection_string_is_hidden_in_the_diff(run):
    target, there = (
        {"name": "notify_postgres:db"},
        f"host=192.0.2.1 user=minio password={TOKEN} dbname=e",
    )
    stored = run(
        "config",
        {
            **target,
            "settings": {"enable": False, "table": "e"},
            "secrets": {"connection_string": there},
        },
    )
    assert stored["changed"], stored
    told = run(
        "config",
        {**target, "settings": {"connection_string": "host=192.0.2.2 dbname=e"}},
        check=True,
    )
    assert told["diff"]["before"]["settings"] == {
        "connection_string": "(hidden)"
    } and TOKEN not in str(told)


def test_error_for_an_unreachable_webhook_names_the_webhook_and_the_reason(run):
    result = run(
        "config", {"name": "notify_webhook:gone", "settings": {"endpoint": "http://127.0.0.1:1/"}}
    )
    assert result["failed"] and result["msg"].startswith(
        "config notify_webhook:gone: cannot set enable, endpoint, queue_dir: "
    )
    assert "connection refused" in result["msg"]


@pytest.mark.nightly
@pytest.mark.parametrize(
    "value",
    [
        "'",
        " before",
        'a "b" c',
        "x=y z=1",
        "",
        *(
            pytest.param(text, marks=pytest.mark.nightly)
            for text in (
                '"',
                "''",
                '"x"',
                "'x'",
                "after ",
                "   ",
                'a"b c',
                '"a b',
                'a b"',
                "#x",
                "x=y",
                "ü €",
                "a\\nb",
                "$HOME",
                "a  b",
                "enable",
                'a" b=c "d',
            )
        ),
    ],
)
def test_server_config_value_with_special_characters_is_stored_verbatim_or_rejected(
    converge, run, client, value
):
    """The test reads the stored value from MinIO's JSON health report, so that a bug in the module's own config parser cannot hide a wrong value."""
    run("config", {"name": "api", "settings": {"comment": "another"}})
    result = run("config", {"name": "api", "settings": {"comment": value}})
    stored = config_module._stored(client, "api")["comment"]
    if result.get("failed"):
        assert "misread the value of comment" in result["msg"] and stored == "another"
    else:
        assert (
            stored == value
            and converge("config", {"name": "api", "settings": {"comment": value}})["changed"]
            is False
        )


@pytest.mark.nightly
def test_concurrent_config_writes_lose_no_update(server, client):
    """The module `apply` writes settings from several threads. MinIO loses concurrent config updates, so our code must serialize them."""

    def make(number: int) -> None:
        wanted = want(
            config_module.CONFIG,
            {
                "name": f"notify_nsq:n{number}",
                "settings": {"enable": False, "topic": number, "nsqd_address": "127.0.0.1:1"},
            },
        )
        observed = observe(client, wanted)
        planned = plan(wanted, observed)
        write(client, wanted, observed, planned)
        verify(client, client, wanted, observed, planned)

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(make, range(16)))
    assert {
        number for number in range(16) if config_module._stored(client, f"notify_nsq:n{number}")
    } == set(range(16))


def test_config_modules_built_in_tables_match_the_server(server, client):
    """The tables hold the settings' defaults, and the subsystems that need no restart."""
    names = [
        item["key"]
        for item in client.admin("GET", "help-config-kv", {"subSys": "", "key": ""}).json()[
            "keysHelp"
        ]
    ]
    assert len(names) > 30
    for name in names:
        answer = client.admin("DELETE", "del-config-kv", body=name.encode(), encrypted=True)
        assert (answer.headers.get("x-minio-config-applied") == "true") is (
            name in config_module.DYNAMIC
        ), name
        help_ = config_module._help(client, name)
        stored = config_module._stored(client, name)
        assert {
            key: value
            for key, value in stored.items()
            if not help_.same(key, value, help_.default(key))
        } == {}, name
        assert set(help_.defaults) <= set(stored)


@pytest.mark.nightly
def test_config_export_has_only_non_default_settings_and_no_credentials(
    run, server, client, receiver
):
    for entry in run("manifest_info", {"kinds": ["config"]})["manifest"]["config"]:
        run("config", {"name": entry["name"], "state": "absent"})
    server.restart()
    empty = round_trip(run, kinds=["config"])
    assert (empty["manifest"], empty["withheld"]) == ({"config": []}, []), (
        "the export contains a default value or a value from the environment"
    )
    run(
        "config",
        {
            "name": "api",
            "settings": {"requests_max": 800, "cluster_deadline": "90s", "comment": "it's ours"},
        },
    )
    run("config", {"name": "scanner", "settings": {"alert_excess_versions": 7}})
    run("config", {"name": "compression", "settings": {"extensions": None, "mime_types": ""}})
    run("config", {"name": "audit_webhook:siem", **AUDIT[1]})
    run(
        "config",
        {
            "name": "notify_webhook:hook",
            "settings": {"endpoint": f"{receiver}/hook", "queue_limit": 5},
            "secrets": {"auth_token": TOKEN},
        },
    )
    run(
        "config",
        {
            "name": "notify_postgres:db",
            "settings": {"enable": False, "table": "events"},
            "secrets": {"connection_string": f"host=192.0.2.1 password={TOKEN} sslmode=disable"},
        },
    )
    run(
        "config",
        {
            "name": "notify_amqp:queue",
            "settings": {"enable": False, "exchange": "e"},
            "secrets": {"url": f"amqp://user:{TOKEN}@192.0.2.1:5672"},
        },
    )
    expected = [
        {
            "name": "api",
            "settings": {"cluster_deadline": "90s", "comment": "it's ours", "requests_max": "800"},
        },
        {
            "name": "audit_webhook:siem",
            "settings": {
                "enable": "off",
                "endpoint": "https://siem.example.com/",
                "queue_dir": f"{durable.QUEUES}/audit_webhook-siem",
                "queue_size": "7",
            },
        },
        {"name": "compression", "settings": {"enable": "on", "mime_types": ""}},
        {
            "name": "notify_amqp:queue",
            "settings": {
                "delivery_mode": "2",
                "enable": "off",
                "exchange": "e",
                "publisher_confirms": "on",
            },
        },
        {"name": "notify_postgres:db", "settings": {"enable": "off", "table": "events"}},
        {
            "name": "notify_webhook:hook",
            "settings": {"enable": "on", "endpoint": f"{receiver}/hook", "queue_limit": "5"},
        },
        {"name": "scanner", "settings": {"alert_excess_versions": "7"}},
    ]
    for target in expected:
        if target["name"].startswith("notify_"):
            target["settings"]["queue_dir"] = f"{durable.QUEUES}/events"
    secret = [
        ("audit_webhook:siem", "auth_token"),
        ("notify_amqp:queue", "url"),
        ("notify_postgres:db", "connection_string"),
        ("notify_webhook:hook", "auth_token"),
    ]
    for restarted in (False, True):
        if restarted:
            server.restart()
        exported = round_trip(run, TOKEN, kinds=["config"])
        assert exported["manifest"]["config"] == expected
        assert exported["withheld"] == [
            {"kind": "config", "name": name, "options": [option]} for name, option in secret
        ]
