"""Node health checks and the safety checks before a restart, against a local HTTP server."""

from __future__ import annotations

import contextlib
import http.server
import threading
from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node import control, health, process


def server(
    name: str, state: str = "online", drive: str = "ok", version: str = "v1"
) -> dict[str, Any]:
    return {
        "endpoint": f"{name}:9000",
        "state": state,
        "version": version,
        "drives": [{"endpoint": f"http://{name}:9000/mnt/d1", "state": drive}],
    }


SERVER_INFOS = [
    ([server("a"), server("b")], [], []),
    ([server("a"), server("b", "offline")], [], ["node b:9000 is offline"]),
    (
        [server("a"), server("b", drive="unformatted")],
        [],
        ["drive http://b:9000/mnt/d1 is unformatted"],
    ),
    ([server("a"), server("b", "initializing", "offline")], [], ["node b:9000 is initializing"]),
    ([server("a"), server("b", "initializing", "offline")], ["b"], []),
    ([server("a"), server("b", "offline", "offline")], ["b"], ["node b:9000 is offline"]),
    (
        [server("a"), server("b", "initializing"), server("c", drive="offline")],
        ["b"],
        ["drive http://c:9000/mnt/d1 is offline"],
    ),
    (
        [server("a"), server("b", version="v2")],
        [],
        ["nodes run different versions: v1: a:9000; v2: b:9000"],
    ),
]


@pytest.mark.parametrize(("servers", "waiting", "wrong"), SERVER_INFOS)
def test_offline_nodes_failed_drives_and_mixed_versions_are_reported(
    servers: list[dict[str, Any]], waiting: list[str], wrong: list[str]
) -> None:
    assert health.find_problems({"servers": servers}, waiting) == wrong


@contextlib.contextmanager
def listener(status: int, headers: dict[str, str]) -> Iterator[tuple[str, list[str]]]:
    asked: list[str] = []

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            asked.append(self.path)
            self.send_response(status)
            for key, value in headers.items():
                self.send_header(key, value)
            self.send_header("Content-Length", "0")
            self.end_headers()

        def log_message(self, *_arguments: Any) -> None:
            return

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as listening:
        threading.Thread(target=listening.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{listening.server_address[1]}", asked
        listening.shutdown()


def order(endpoint: str, **other: Any) -> control.Order:
    return control.Order("minio.service", endpoint, None, "/absent", "/absent", None, 1, 0, **other)


def test_node_restart_is_allowed_if_the_minio_maintenance_health_check_passes() -> None:
    with listener(200, {}) as (endpoint, asked):
        control.guard(order(endpoint), process.Unit("minio.service"))
    assert asked == ["/minio/health/cluster?maintenance=true"]


@pytest.mark.parametrize(
    ("headers", "reason"),
    [
        ({}, "restarting 127.0.0.1 would lose write quorum: .*HTTP 412.*Bring the other"),
        (
            {"X-Minio-Healing-Drives": "2"},
            "while other nodes are healing 2 of their drives: .*HTTP 412",
        ),
    ],
)
def test_node_restart_is_refused_if_it_would_lose_quorum_or_drives_are_healing(
    headers: dict[str, str], reason: str
) -> None:
    with (
        listener(412, headers) as (endpoint, _asked),
        pytest.raises(control.RestartRefused, match=reason),
    ):
        control.guard(order(endpoint), process.Unit("minio.service"))


@pytest.mark.parametrize("known, account", [(True, ("alice", "hers")), (False, ("root", "its"))])
def test_root_credentials_are_used_only_if_the_admin_keys_are_rejected(
    known: bool, account: tuple[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(control.Node, "knows", lambda *_arguments: known)
    monkeypatch.setattr(control.process, "account", lambda _unit: ("root", "its"))
    asked = order("http://127.0.0.1:1", access_key="alice", secret_key="hers")
    assert asked.account == account


def test_node_restart_is_refused_if_no_node_responds(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(control.Order, "account", ("root", "its"))
    with pytest.raises(control.RestartRefused, match="ConnectionRefusedError"):
        control.guard(order("http://127.0.0.1:1", waiting=["a"]), process.Unit("minio.service"))


def test_health_check_message_includes_the_minio_server_status_header() -> None:
    with listener(503, {"X-Minio-Server-Status": "offline"}) as (endpoint, _asked):
        assert health.Node(endpoint).cluster().text == "HTTP 503 (offline)"


def test_health_check_ignores_http_proxy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("http_proxy", "http://127.0.0.1:1")
    with listener(200, {}) as (endpoint, _asked):
        assert health.Node(endpoint).cluster().status == 200


def test_restart_with_https_is_refused_if_the_certificate_files_are_missing(tmp_path: Any) -> None:
    wanted = control.Order(
        "minio.service", "https://minio1:9000", None, "/absent", "/absent", str(tmp_path), 1, 0
    )
    with pytest.raises(control.RestartRefused, match="minio_tls"):
        control.check_certificates(wanted)
    for name in ("public.crt", "private.key"):
        (tmp_path / name).write_text("")
    control.check_certificates(wanted)


ENDED = [
    (process.Unit("u", load="loaded", active="active", pid=1), 0, ""),
    (process.Unit("u", load="loaded", active="activating", pid=1), 1, ""),
    (process.Unit("u", load="loaded", active="activating"), 2, "keeps exiting"),
    (
        process.Unit("u", load="loaded", active="failed", result="exit-code"),
        0,
        "the unit is failed (result: exit-code)",
    ),
    (process.Unit("u", load="loaded", active="inactive", job=True), 0, ""),
    (
        process.Unit("u", load="loaded", active="inactive", assertion_failed=True),
        0,
        "binary is missing",
    ),
    (process.Unit("u"), 0, "does not exist"),
]


@pytest.mark.parametrize(("unit", "restarts", "expected"), ENDED)
def test_wait_for_minio_startup_ends_early_if_its_systemd_unit_has_failed(
    unit: process.Unit, restarts: int, expected: str
) -> None:
    fault = control.ended(unit, restarts)
    assert fault == "" if not expected else expected in fault
