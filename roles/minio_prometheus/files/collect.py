# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write certificate, load balancer and MinIO metrics of this host to node_exporter's textfile directory.

    collect.py CONFIG OUTPUT

CONFIG is JSON: {"served": {endpoint: "host:port"}, "files": {endpoint: path}, "upstreams": {node: url}, "health": url or "",
"nginx": url of its stub_status or "", "minio": url of this host's server or "", "ca_file": path or "", "server_name": str, "unit": "minio.service" or "",
"healer": path of minio-healer's status or ""}. A load balancer with a virtual IP (VIP) also has "vip": "address:port", and "vrrp": true.
A node also has "timed", the arguments of response_times.measure. That file and vrrp.py are installed beside this one. Standard library only.
"""

from __future__ import annotations

import contextlib
import datetime
import hashlib
import ipaddress
import json
import os
import re
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.request
from urllib.parse import urlsplit

TIMEOUT = 3
# Seconds after which the service minio-healer counts as stopped if it has not updated its status file. Keep it equal to the value
# in module_utils/_node/redundancy.py.
STALE = 300
# Matches the validity period in a DER certificate: two times, each UTCTime (0x17) or GeneralizedTime (0x18). The groups capture their digits.
VALIDITY = re.compile(rb"\x30[\x1e-\x22]" + 2 * rb"(?:\x17\x0d|\x18\x0f)(\d{12}|\d{14})Z")
# Matches the names of MINIO_* variables that can contain secrets. They are left out of the checksum of MinIO's environment, which
# is published as a metric and could be brute-forced.
SECRET = re.compile(r"PASS|SECRET|KEY|TOKEN|ROOT_USER|MINIO_OPTS")
HELP = {
    "oracle1_minio_certificate_expiry_timestamp_seconds": "Expiry of the certificate, as a Unix timestamp.",
    "oracle1_minio_certificate_lifetime_seconds": "Length of the certificate's validity period.",
    "oracle1_minio_certificate_readable": "Whether the certificate could be read.",
    "oracle1_minio_balancer_upstream_up": "Whether the node passes a health check from this load balancer, over verified TLS.",
    "oracle1_minio_balancer_serving": "Whether the load balancer's health check reports that the cluster accepts writes.",
    "oracle1_minio_balancer_vip_held": "Whether this load balancer holds the virtual IP.",
    "oracle1_minio_balancer_vip_reachable": "Whether this load balancer holds the virtual IP, or gets a response from it.",
    "oracle1_minio_balancer_vip_ready": "Whether this load balancer's keepalived runs, with its interfaces and its VRRP socket.",
    "oracle1_minio_environment_info": "Checksum of the MINIO_* variables of the running server, excluding secrets.",
    "oracle1_minio_requests_limit": "The server's limit of concurrent S3 requests. Further requests get status 429.",
    "oracle1_minio_requests_free": "Number of further concurrent S3 requests that the server would accept.",
    "oracle1_minio_peer_response_microseconds": "Mean time in which the server of another node responds to this node.",
    "oracle1_minio_repair_pending": "Number of object repairs pending on this node. A MinIO build without this collection's patches reports at most 1.",
    "oracle1_minio_repair_pending_since_timestamp_seconds": "Unix timestamp of the oldest pending repair, or 0 if there is none.",
    "oracle1_minio_repair_failed": "Objects that this node cannot repair.",
    "oracle1_minio_set_aside": "Objects and buckets that this node keeps, although the other drives lack them and no deletion is recorded.",
    "oracle1_minio_leftovers": "Remains of deleted buckets and unreferenced data directories that this node still keeps.",
    "oracle1_minio_scrub_finished_timestamp_seconds": "End of the last deep scrub (a check of all objects for bit rot), as a Unix timestamp.",
    "oracle1_minio_scrub_deadline_timestamp_seconds": "Unix timestamp at which the deep scrub is overdue, or 0 on a node that runs none.",
    "nginx_up": "Whether nginx's stub_status page responds.",
    "nginx_connections_accepted_total": "Accepted client connections.",
    "nginx_connections_handled_total": "Handled client connections.",
    "nginx_http_requests_total": "Client requests.",
    "nginx_connections_active": "Open client connections.",
    "nginx_connections_reading": "Connections on which nginx is reading the request header.",
    "nginx_connections_writing": "Connections on which nginx is writing the response.",
    "nginx_connections_waiting": "Idle client connections.",
}
COUNTERS = (
    "nginx_connections_accepted_total",
    "nginx_connections_handled_total",
    "nginx_http_requests_total",
)
# The metrics in the order of nginx's stub_status output.
COUNTED = (
    "nginx_connections_active",
    *COUNTERS,
    "nginx_connections_reading",
    "nginx_connections_writing",
    "nginx_connections_waiting",
)


def validity(der: bytes) -> tuple[float, float]:
    """The certificate's start and expiry as Unix timestamps. Raises ValueError if it has no validity field."""
    found = VALIDITY.search(der)
    if not found:
        raise ValueError("no validity")
    return timestamp(found[1].decode()), timestamp(found[2].decode())


def timestamp(digits: str) -> float:
    if len(digits) == 12:
        # Two-digit years from 50 to 99 mean 19xx (RFC 5280).
        digits = ("19" if digits[:2] >= "50" else "20") + digits
    return (
        datetime.datetime.strptime(digits, "%Y%m%d%H%M%S")
        .replace(tzinfo=datetime.timezone.utc)
        .timestamp()
    )


def served(address: str) -> bytes:
    """The certificate served at an address. It is not verified, so that an expired one can be read too."""
    host, dummy, port = address.rpartition(":")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with (
        socket.create_connection((host.strip("[]"), int(port)), timeout=TIMEOUT) as link,
        context.wrap_socket(link) as secured,
    ):
        return secured.getpeercert(binary_form=True) or b""


def in_file(path: str) -> bytes:
    """The first certificate of a PEM file. Text around it may have any encoding."""
    with open(path, encoding="latin-1") as file:
        text = file.read()
    begin, end = (f"-----{word} CERTIFICATE-----" for word in ("BEGIN", "END"))
    return ssl.PEM_cert_to_DER_cert(text[text.index(begin) : text.index(end) + len(end)])


def fetch(url: str, ca_file: str, name: str) -> str:
    """The first 4 KiB of the response to a GET. `name` is the expected certificate name; "" skips verification."""
    parts = urlsplit(url)
    try:
        with socket.create_connection(
            (parts.hostname or "", parts.port or 80), timeout=TIMEOUT
        ) as link:
            if parts.scheme == "https":
                # Loading the system's CAs is slow, so only a verified connection does that.
                if name:
                    context = ssl.create_default_context(cafile=ca_file or None)
                    # Python 3.13 and later reject a CA without a key usage, which MinIO and its clients accept.
                    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
                else:
                    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
                    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
                link = context.wrap_socket(link, server_hostname=name or None)
            link.sendall(f"GET {parts.path} HTTP/1.0\r\nHost: {parts.netloc}\r\n\r\n".encode())
            return link.recv(4096).decode("latin-1")
    except (OSError, ValueError):
        return ""


def status(url: str, ca_file: str, name: str) -> int:
    """The HTTP status of a GET, or 0 without a response."""
    found = re.match(r"HTTP/\S+ (\d{3})", fetch(url, ca_file, name))
    return int(found[1]) if found else 0


def places(config: dict) -> list[tuple[str, dict, float]]:
    """The server's concurrent request limit and free slots, from the X-RateLimit headers of any S3 response."""
    answer = fetch(config["minio"], config["ca_file"], config["server_name"])
    found = {
        name.lower(): float(value)
        for name, value in re.findall(r"(?im)^X-RateLimit-(Limit|Remaining): (\d+)", answer)
    }
    return [
        (f"oracle1_minio_requests_{ours}", {}, found[theirs])
        for ours, theirs in (("limit", "limit"), ("free", "remaining"))
        if theirs in found
    ]


def repairs(config: dict) -> list[tuple[str, dict, float]]:
    """Metrics of pending and failed object repairs: from the response headers of a patched MinIO, or else from the status file of the service minio-healer."""
    answer = fetch(config["minio"] + "minio/health/live", config["ca_file"], config["server_name"])
    found = {
        name.lower(): float(value)
        for name, value in re.findall(r"(?im)^X-Minio-Repair-(Pending|Since|Failed): (\d+)", answer)
    }
    try:
        with open(config.get("healer", ""), encoding="utf-8") as file:
            healer = json.load(file)
    except (OSError, ValueError):
        healer = {}
    if healer and not found:
        # If minio-healer has stopped, report a pending repair: the healer may have missed an outage.
        since = healer["since"] or (
            healer["checked"] if time.time() - healer["checked"] > STALE else 0
        )
        found = {"pending": float(bool(since)), "since": since}
    if not found:
        return []
    values = {
        "repair_pending": found["pending"],
        "repair_pending_since_timestamp_seconds": found.get("since", 0),
        "repair_failed": found.get("failed", 0) + len(healer.get("failed", [])),
        "scrub_deadline_timestamp_seconds": healer.get("scrub_deadline", 0),
    }
    for name, value in re.findall(r"(?im)^X-Minio-(Set-Aside|Leftovers): (\d+)", answer):
        values[name.lower().replace("-", "_")] = float(value)
    if healer.get("scrubbed"):
        values["scrub_finished_timestamp_seconds"] = healer["scrubbed"]
    return [(f"oracle1_minio_{name}", {}, value) for name, value in values.items()]


def peer_responses(timed: dict) -> list[tuple[str, dict, float]]:
    import response_times

    return [
        ("oracle1_minio_peer_response_microseconds", {"peer": peer}, seconds * 1e6)
        for peer, seconds in response_times.measure(**timed).items()
    ]


def nginx_counters(url: str) -> list[tuple[str, dict, float]]:
    """Connection and request counters from nginx's stub_status page."""
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
            url, timeout=TIMEOUT
        ) as answer:
            numbers = re.findall(r"\d+", answer.read().decode("ascii"))
    except (OSError, ValueError):
        numbers = []
    up = len(numbers) == len(COUNTED)
    return [
        ("nginx_up", {}, int(up)),
        *((name, {}, float(number)) for name, number in zip(COUNTED, numbers) if up),
    ]


def virtual_ip(address: str) -> list[tuple[str, dict, float]]:
    """Whether this host holds the VIP, and whether any host does. `address` includes a port."""
    host, dummy, port = address.rpartition(":")
    vip, held = ipaddress.ip_address(host.strip("[]")), False
    family = socket.AF_INET6 if vip.version == 6 else socket.AF_INET
    # This sends no packet. The kernel chooses the VIP as the source only if the host has it.
    with contextlib.suppress(OSError), socket.socket(family, socket.SOCK_DGRAM) as probe:
        probe.connect((str(vip), int(port)))
        held = ipaddress.ip_address(probe.getsockname()[0]) == vip
    reachable = True
    try:
        if not held:
            socket.create_connection((str(vip), int(port)), timeout=TIMEOUT).close()
    except OSError as error:
        # A reset comes from a holder, too.
        reachable = isinstance(error, ConnectionRefusedError)
    return [
        ("oracle1_minio_balancer_vip_held", {}, int(held)),
        ("oracle1_minio_balancer_vip_reachable", {}, int(reachable)),
    ]


def failover() -> list[tuple[str, dict, float]]:
    import vrrp

    return [("oracle1_minio_balancer_vip_ready", {}, int(not vrrp.fault()))]


def main_pid(unit: str) -> str:
    return subprocess.run(
        ["/usr/bin/systemctl", "show", unit, "-p", "MainPID", "--value"],
        stdout=subprocess.PIPE,
        text=True,
        check=False,
    ).stdout.strip()


def environment(unit: str) -> str:
    """Checksum of the MinIO process's MINIO_* variables. Empty if MinIO is not running."""
    pid = main_pid(unit)
    try:
        with open(f"/proc/{pid}/environ", encoding="utf-8", errors="replace") as file:
            lines = file.read().split("\0")
    except OSError:
        return ""
    kept = sorted(
        line
        for line in lines
        if line.startswith("MINIO_") and not SECRET.search(line.partition("=")[0])
    )
    return hashlib.sha256("\n".join(kept).encode()).hexdigest()[:16] if pid not in ("", "0") else ""


def samples(config: dict) -> list[tuple[str, dict, float]]:
    """Collect all metrics that the configuration file enables, as (metric, labels, value)."""
    found: list[tuple[str, dict, float]] = []
    for reader, wanted in ((served, config["served"]), (in_file, config["files"])):
        for endpoint, place in wanted.items():
            try:
                start, end = validity(reader(place))
                values = {
                    "expiry_timestamp_seconds": end,
                    "lifetime_seconds": end - start,
                    "readable": 1,
                }
            except (OSError, ValueError):
                values = {"readable": 0}
            found += [
                (f"oracle1_minio_certificate_{name}", {"endpoint": endpoint}, value)
                for name, value in values.items()
            ]
    for node, url in config["upstreams"].items():
        healthy = status(url, config["ca_file"], config["server_name"]) == 200
        found.append(("oracle1_minio_balancer_upstream_up", {"upstream": node}, int(healthy)))
    if config["health"]:
        found.append(
            ("oracle1_minio_balancer_serving", {}, int(status(config["health"], "", "") == 200))
        )
    if config.get("vip"):
        found += virtual_ip(config["vip"])
    if config.get("vrrp"):
        found += failover()
    if config["nginx"]:
        found += nginx_counters(config["nginx"])
    if config["minio"]:
        found += places(config) + repairs(config)
    if config.get("timed"):
        found += peer_responses(config["timed"])
    if config["unit"]:
        checksum = environment(config["unit"])
        if checksum:
            found.append(("oracle1_minio_environment_info", {"checksum": checksum}, 1))
    return found


def exposition(found: list[tuple[str, dict, float]]) -> str:
    """Render samples in the Prometheus text format, grouped under their HELP and TYPE lines."""
    lines: list[str] = []
    for name, text in HELP.items():
        of_it = [(labels, value) for metric, labels, value in found if metric == name]
        lines += (
            [f"# HELP {name} {text}", f"# TYPE {name} {'counter' if name in COUNTERS else 'gauge'}"]
            if of_it
            else []
        )
        for labels, value in of_it:
            inside = ",".join(f"{key}={json.dumps(label)}" for key, label in labels.items())
            lines.append(f"{name}{{{inside}}} {value:.0f}" if inside else f"{name} {value:.0f}")
    return "\n".join(lines) + "\n"


def write(path: str, text: str) -> None:
    """Write atomically, so that node_exporter never reads a partial file."""
    handle, draft = tempfile.mkstemp(dir=os.path.dirname(path), suffix=".part")
    with os.fdopen(handle, "w", encoding="utf-8") as file:
        file.write(text)
    os.chmod(draft, 0o644)
    os.replace(draft, path)


def main(arguments: list[str]) -> int:
    with open(arguments[0], encoding="utf-8") as file:
        config = json.load(file)
    write(arguments[1], exposition(samples(config)))
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
