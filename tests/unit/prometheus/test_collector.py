# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test the metrics collector against real certificates and a real TLS listener."""

from __future__ import annotations

import datetime
import importlib.util
import json
import socket
import ssl
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from tests.support.network import black_hole
from tests.unit.prometheus import rendered

SPEC = importlib.util.spec_from_file_location("collect", rendered.ROLE / "files" / "collect.py")
collect = importlib.util.module_from_spec(SPEC)
SPEC.loader.exec_module(collect)
NOTHING = {
    "served": {},
    "files": {},
    "upstreams": {},
    "health": "",
    "nginx": "",
    "minio": "",
    "ca_file": "",
    "server_name": "",
    "unit": "",
}


def certificate(folder, end: datetime.datetime) -> str:
    """A certificate for localhost with its key in one file."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "localhost")])
    made = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(name)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(datetime.datetime(2020, 1, 1, tzinfo=datetime.timezone.utc))
        .not_valid_after(end)
        .add_extension(x509.SubjectAlternativeName([x509.DNSName("localhost")]), critical=False)
        .sign(key, hashes.SHA256())
    )
    path = folder / f"{end:%Y%m%d}.pem"
    path.write_bytes(
        made.public_bytes(serialization.Encoding.PEM)
        + key.private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption(),
        )
    )
    return str(path)


# Expiry dates of the test certificates: one in the past, and some around 2050, when X.509 changes from two-digit to four-digit years.
ENDS = [
    datetime.datetime(year, 5, 4, 3, 2, 1, tzinfo=datetime.timezone.utc)
    for year in (2021, 2049, 2050, 2120)
]


@pytest.mark.parametrize("end", ENDS, ids=lambda end: str(end.year))
def test_certificate_expiry_is_read_from_a_file(end, tmp_path):
    path = Path(certificate(tmp_path, end))
    path.write_bytes("A note for Zoë\n".encode("latin-1") + path.read_bytes())
    found = dict(
        (name, value) for name, _, value in collect.samples({**NOTHING, "files": {"ca": str(path)}})
    )
    assert found["oracle1_minio_certificate_expiry_timestamp_seconds"] == end.timestamp()
    assert found["oracle1_minio_certificate_readable"] == 1
    start = datetime.datetime(2020, 1, 1, tzinfo=datetime.timezone.utc)
    assert found["oracle1_minio_certificate_lifetime_seconds"] == (end - start).total_seconds()


def vip_metrics(address: str) -> list[str]:
    text = collect.exposition(collect.samples({**NOTHING, "vip": address}))
    return [line.removeprefix("oracle1_minio_balancer_vip_") for line in text.splitlines()[2::3]]


# Linux answers for all of 127.0.0.0/8, but the host's own address is 127.0.0.1.
@pytest.mark.parametrize(("vip", "held"), [("127.0.0.1", 1), ("127.0.0.2", 0)])
@pytest.mark.parametrize("listens", [True, False])
def test_vip_is_reachable_if_any_host_holds_it(vip, held, listens):
    with socket.socket() as holder:
        holder.bind((vip, 0))
        if listens:
            holder.listen()
        assert vip_metrics(f"{vip}:{holder.getsockname()[1]}") == [f"held {held}", "reachable 1"]


def test_vip_that_does_not_respond_is_unreachable(monkeypatch):
    monkeypatch.setattr(collect, "TIMEOUT", 0.2)
    with black_hole("127.0.0.2") as address:
        assert vip_metrics(address) == ["held 0", "reachable 0"]


class Answer(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200 if self.path == "/good" else 503)
        if self.path == "/":
            self.send_header("X-Ratelimit-Limit", "800")
            self.send_header("X-Ratelimit-Remaining", "0")
        if self.path == "/patched/minio/health/live":
            for name, value in {"Pending": "7", "Since": "1800000000", "Failed": "2"}.items():
                self.send_header(f"X-Minio-Repair-{name}", value)
        self.end_headers()

    def log_message(self, *_words) -> None:
        pass


@pytest.fixture
def listener(tmp_path):
    path = certificate(tmp_path, ENDS[2])
    server = ThreadingHTTPServer(("127.0.0.1", 0), Answer)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(path)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield server.server_address[1], path
    server.shutdown()
    server.server_close()


def test_expiry_of_a_servers_certificate_is_read_even_if_it_is_untrusted(listener):
    found = collect.samples({**NOTHING, "served": {"minio": f"127.0.0.1:{listener[0]}"}})
    assert found[0][2] == ENDS[2].timestamp()


@pytest.mark.parametrize(
    ("path", "name", "trusted", "up"),
    [
        ("/good", "localhost", True, 1),
        ("/bad", "localhost", True, 0),
        ("/good", "another", True, 0),
        ("/good", "localhost", False, 0),
    ],
    ids=["healthy", "unhealthy", "another name", "another CA"],
)
def test_node_is_reported_up_only_if_its_health_check_passes_over_verified_tls(
    listener, path, name, trusted, up
):
    found = collect.samples(
        {
            **NOTHING,
            "upstreams": {"minio1": f"https://127.0.0.1:{listener[0]}{path}"},
            "ca_file": listener[1] if trusted else "",
            "server_name": name,
        }
    )
    assert found == [("oracle1_minio_balancer_upstream_up", {"upstream": "minio1"}, up)]


def test_set_aside_metrics_are_read_from_the_liveness_check(monkeypatch):
    headers = "X-Minio-Repair-Pending: 0\r\nX-Minio-Set-Aside: 3\r\nX-Minio-Leftovers: 4\r\n"
    monkeypatch.setattr(collect, "fetch", lambda *_arguments: headers)
    found = collect.repairs({"minio": "", "ca_file": "", "server_name": ""})
    assert found[-2:] == [("oracle1_minio_set_aside", {}, 3), ("oracle1_minio_leftovers", {}, 4)]


def test_minio_request_limit_metric_is_read_from_http_response_headers(listener):
    config = {
        **NOTHING,
        "minio": f"https://127.0.0.1:{listener[0]}/",
        "ca_file": listener[1],
        "server_name": "localhost",
    }
    assert collect.samples(config) == [
        ("oracle1_minio_requests_limit", {}, 800),
        ("oracle1_minio_requests_free", {}, 0),
    ]
    assert collect.samples({**config, "minio": "https://127.0.0.1:1/"}) == []


@pytest.mark.parametrize(
    ("path", "healer", "values"),
    [
        ("/patched/", None, [7, 1800000000, 2, 0]),
        (
            "/patched/",
            {"since": 5, "failed": ["b/k"], "scrubbed": 9, "scrub_deadline": 20},
            [7, 1800000000, 3, 20, 9],
        ),
        ("/", {}, [0, 0, 0, 0]),
        ("/", {"since": 5}, [1, 5, 0, 0]),
        ("/", {"checked": 60}, [1, 60, 0, 0]),
        ("/", None, []),
    ],
    ids=["patched", "patched and scrubbed", "idle", "outage", "healer stopped", "no healer"],
)
def test_pending_repair_metrics_come_from_minio_or_the_healing_services_status_file(
    listener, tmp_path, path, healer, values
):
    status = tmp_path / "status.json"
    if healer is not None:
        status.write_text(json.dumps({"since": 0, "failed": [], "checked": time.time(), **healer}))
    found = collect.repairs(
        {
            "minio": f"https://127.0.0.1:{listener[0]}{path}",
            "ca_file": listener[1],
            "server_name": "localhost",
            "healer": str(status),
        }
    )
    assert [value for _name, _labels, value in found] == values
    assert {name for name, _labels, _value in found} <= set(collect.HELP)


def test_unreadable_certificate_does_not_stop_the_collection_of_other_metrics(tmp_path):
    found = collect.samples(
        {
            **NOTHING,
            "served": {"minio": "127.0.0.1:1"},
            "files": {"ca": str(tmp_path / "none")},
            "health": "https://127.0.0.1:1/health",
        }
    )
    assert [(name, value) for name, _, value in found] == [
        ("oracle1_minio_certificate_readable", 0),
        ("oracle1_minio_certificate_readable", 0),
        ("oracle1_minio_balancer_serving", 0),
    ]


def test_nginx_connection_metrics_are_read_without_using_http_proxy(
    monkeypatch,
):
    class Nginx(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(
                b"Active connections: 5 \nserver accepts handled requests\n 11 10 31 \nReading: 1 Writing: 3 Waiting: 1 \n"
            )

    monkeypatch.setenv("http_proxy", "http://127.0.0.1:1")
    with ThreadingHTTPServer(("127.0.0.1", 0), Nginx) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        told = collect.samples(
            {**NOTHING, "nginx": f"http://127.0.0.1:{server.server_port}/status"}
        )
    assert {name: value for name, _, value in told} == {
        "nginx_up": 1,
        "nginx_connections_active": 5,
        "nginx_connections_accepted_total": 11,
        "nginx_connections_handled_total": 10,
        "nginx_http_requests_total": 31,
        "nginx_connections_reading": 1,
        "nginx_connections_writing": 3,
        "nginx_connections_waiting": 1,
    }
    assert collect.samples({**NOTHING, "nginx": "http://127.0.0.1:1/status"}) == [
        ("nginx_up", {}, 0)
    ]


def test_secret_variables_are_excluded_from_the_minio_environment_checksum():
    assert all(
        collect.SECRET.search(name)
        for name in (
            "MINIO_ROOT_PASSWORD",
            "MINIO_KMS_SECRET_KEY",
            "MINIO_ROOT_USER",
            "MINIO_NOTIFY_WEBHOOK_AUTH_TOKEN_A",
        )
    )
    assert not collect.SECRET.search("MINIO_SITE_REGION")


def test_collector_output_is_valid_prometheus_text_format(tmp_path):
    config, output = tmp_path / "config.json", tmp_path / "out.prom"
    config.write_text(
        json.dumps(
            {
                **NOTHING,
                "files": {"ca": certificate(tmp_path, ENDS[1]), "none": "/nowhere"},
                "upstreams": {"m": "http://127.0.0.1:1/"},
            }
        )
    )
    assert collect.main([str(config), str(output)]) == 0
    done = subprocess.run(
        ["promtool", "check", "metrics"],
        input=output.read_text(),
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    assert 'oracle1_minio_balancer_upstream_up{upstream="m"} 0' in output.read_text()
