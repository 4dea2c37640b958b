# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No route of the server or the console holds a large, deep or wide body in memory."""

from __future__ import annotations

import functools
import re
from dataclasses import replace
from urllib.parse import urlencode

import pytest

from tests.server.regression.floods import MIB, Body, Meter, signed
from tests.server.regression.routes import Route, routes
from tests.server.regression.test_console_api import Console
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must

pytestmark = pytest.mark.nightly

ALL_APIS = {"ORACLE1_OPTIONAL_APIS": "select,fanout,zip"}
FORM = "multipart/form-data; boundary=b"
FIELD = b'\r\n--b\r\nContent-Disposition: form-data; name="%s"\r\n\r\n'
# One value, for the parsers of JSON, XML, YAML and forms alike.
LARGE = Body("one value", 256 * MIB, b'"', b"a")
LARGE_BODIES = [LARGE, replace(LARGE, name="one value, chunked", chunked=True)]
# Each size is just below one of the limits.
PARSED_BODIES = [
    *(
        Body(f"{name} of {size} MiB", size * MIB, start, unit)
        for size in (1, 8, 16)
        for name, start, unit in (
            ("deep XML", b"", b"<a>"),
            ("wide XML", b"<a>", b"<Object/><Part/><Rule/>"),
            ("XML attributes", b"<a ", b'a=""'),
            ("deep JSON", b"", b"["),
        )
    ),
    Body("form fields", 256 * MIB, b"", FIELD % b"a" + b"a" * 1_000_000, FORM),
    Body("fan-out list", 4 * MIB, FIELD % b"x-minio-fanout-list", b"{}", FORM),
]
# For root these restart or update the node, load it, or respond without end.
DISRUPTIVE = re.compile(
    r"Service(V2)?$|ServerUpdate|Profil|[sS]peed[tT]est|[pP]erf$|DevNull|^Trace|ConsoleLog|HealthInfo"
    r"|ListenNotification|^Metrics$"
)
# These take hundreds of MiB from a caller who has their permission.
TRUSTING = re.compile(r"^Import|SRPeerAccounts|^Retrieve(Denied)?$")
BETWEEN_NODES = ("/minio/peer", "/minio/storage")
NOBODY = ("nobody", "may-do-nothing")


def target_of(route: Route, **known: str) -> str:
    def filled(text: str) -> str:
        return re.sub(r"\{(\w+).*?\}", lambda name: known.get(name[1], "1"), text)

    query = urlencode(sorted((name, filled(value)) for name, value in route.query))
    return filled(route.path) + (f"?{query}" if query else "")


def flood(
    meter: Meter, route: Route, target: str, callers: dict[str, tuple[str, str] | None]
) -> None:
    """Send each body as each caller, up to the route's first fault."""
    nodes = meter.nodes
    for body in LARGE_BODIES + PARSED_BODIES * (route.method in ("PUT", "POST")):
        for caller, keys in callers.items():
            headers = {"Content-Type": body.content_type, "Content-MD5": "A" * 22 + "=="}
            headers |= {
                name: "true" if text == "true" else "walk/1" for name, text in route.headers
            }
            if keys:
                headers = signed(route.method, nodes.url(1) + target, headers, keys)
            send = functools.partial(
                meter.send, nodes.address(1), route.method, target, headers, body
            )
            if not meter.holds(f"{route}, {caller}, {body.name}", send):
                return


@fixed_by("bounded-requests", fails_on="2.0.0", count=1, drives=4, environment=ALL_APIS)
def test_no_route_holds_a_body_in_memory(nodes: Nodes) -> None:
    nodes.mc(1, "admin", "user", "add", "s3", *NOBODY)
    meter = Meter(nodes)
    for route in routes()[0]:
        if route.path.startswith(BETWEEN_NODES):
            continue
        upload = "1"
        if route.path.startswith("/{bucket}"):
            must(nodes.put(1, "/walk", b"", x_amz_bucket_object_lock_enabled="true"), 200, 409)
            must(nodes.put(1, "/walk/1", b"1"))
            upload = nodes.begin_upload(1, "/walk/1")
        restricted = DISRUPTIVE.search(route.handler) or TRUSTING.search(route.handler)
        caller = {"without permission": NOBODY} if restricted else {"root": ROOT_USER}
        target = target_of(route, bucket="walk", uploadId=upload)
        flood(meter, route, target, {"anonymous": None, **caller})
    assert not meter.faults, "\n".join(meter.faults)


@fixed_by("bounded-requests", passes_unpatched=True)
def test_no_route_between_nodes_reads_an_anonymous_body(nodes: Nodes) -> None:
    meter = Meter(nodes)
    for route in routes()[0]:
        if route.path.startswith(BETWEEN_NODES):
            flood(meter, route, target_of(route, drive=str(nodes.drive(1))), {"anonymous": None})
    assert not meter.faults, "\n".join(meter.faults)


@fixed_by("bounded-requests", fails_on="2.0.0", count=1, drives=4, consoles=True)
def test_no_route_of_the_console_holds_a_body_in_memory(nodes: Nodes) -> None:
    meter, console = Meter(nodes), Console(nodes)
    callers = {"anonymous": {}, "root": {"Cookie": f"token={console.web.cookies['token']}"}}
    for route in routes()[1]:
        cases = [(caller, body) for caller in callers for body in LARGE_BODIES]
        for caller, body in cases:
            headers = {"Content-Type": "application/json", **callers[caller]}
            send = functools.partial(
                meter.send, console.address, route.method, target_of(route), headers, body
            )
            if not meter.holds(f"{route}, {caller}, {body.name}", send):
                Console(nodes)  # Waits for the console of the new process.
                break
    assert not meter.faults, "\n".join(meter.faults)
