"""Tests for pausing client requests: nginx holds them while minio-lb-hold.service runs, and forwards them once that service stops or is killed."""

from __future__ import annotations

import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node import lb_drain as lb

PROGRAM = Path(__file__).parents[3] / "roles/minio_lb/files/minio_lb_hold.py"


@pytest.fixture
def holding(tmp_path: Path) -> Iterator:
    running = []

    def start(seconds: float) -> tuple[subprocess.Popen, int]:
        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            manager.bind(str(tmp_path / "notify"))
            manager.settimeout(10)
            running.append(
                subprocess.Popen(
                    [sys.executable, PROGRAM, tmp_path / "on", str(port), str(seconds)],
                    env={"NOTIFY_SOCKET": str(tmp_path / "notify")},
                )
            )
            assert manager.recv(100) == b"READY=1"
        (tmp_path / "notify").unlink()
        assert (tmp_path / "on").exists()
        return running[-1], port

    yield start
    for process in running:
        process.kill()
        process.wait()


def ask(port: int) -> socket.socket:
    client = socket.create_connection(("127.0.0.1", port), 10)
    client.sendall(b"GET / HTTP/1.0\r\nHost: localhost\r\n\r\n")
    return client


def test_paused_client_requests_all_continue_when_the_pause_service_stops(holding, tmp_path):
    process, port = holding(60)
    clients = [ask(port) for _ in range(200)]
    time.sleep(0.5)
    clients[0].setblocking(False)
    with pytest.raises(BlockingIOError):
        clients[0].recv(100)
    clients[0].settimeout(10)
    process.send_signal(signal.SIGTERM)
    assert all(client.recv(100).startswith(b"HTTP/1.1 204 ") for client in clients)
    assert process.wait(10) == 0 and not (tmp_path / "on").exists()


def test_paused_client_request_continues_after_the_pause_timeout(holding):
    start = time.monotonic()
    process, port = holding(1)
    client = ask(port)
    assert client.recv(100).startswith(b"HTTP/1.1 204 ")
    assert process.wait(10) == 0 and time.monotonic() - start >= 1


def test_service_that_pauses_requests_can_be_restarted_after_being_killed(holding):
    process, port = holding(60)
    process.kill()
    process.wait()
    with pytest.raises(ConnectionRefusedError):
        ask(port)
    process, port = holding(60)
    client = ask(port)
    process.terminate()
    assert client.recv(100).startswith(b"HTTP/1.1 204 ")


def test_requests_are_not_paused_if_the_load_balancer_has_no_pause_service():
    settings = {"directory": "/nonexistent", "port": 9000, "addresses": {}, "groups": []}
    assert lb.held(settings) is False
    lb.hold(settings, False)


def test_systemctl_error_is_reported_if_pausing_requests_fails():
    with pytest.raises(OSError, match=r"systemctl restart minio-lb-none\.service: \S"):
        lb.hold({"hold": "minio-lb-none.service"}, True)
