#!/usr/bin/python3
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A mock Grafana for tests without internet access. It reads Grafana's configuration files, and runs as the user grafana.

    grafana server
    grafana cli admin reset-admin-password --password-from-stdin

Like Grafana, it exits if it cannot read its settings, its certificate or a data source, or if there are two
default data sources. GET /api/health needs no login. /api/search, /api/dashboards/home and
/api/datasources/uid/UID/health need the admin password. The last one queries the data source and returns 400 on
failure.
"""

from __future__ import annotations

import base64
import configparser
import hashlib
import http.server
import json
import re
import ssl
import sys
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any

import yaml

CONFIG, PROVISIONING = Path("/etc/grafana/grafana.ini"), Path("/etc/grafana/provisioning")
# The file that stores the admin password. Like Grafana's database, it overrides later changes to
# the password in grafana.ini.
PASSWORD = Path("/var/lib/grafana/password")


def settings() -> configparser.ConfigParser:
    """Read grafana.ini and expand its $__file{...} references."""
    text = re.sub(
        r"\$__file\{(.*)\}", lambda match: Path(match[1]).read_text().strip(), CONFIG.read_text()
    )
    found = configparser.ConfigParser(interpolation=None)
    found.read_string("[DEFAULT]\n" + text)
    return found


def digest(password: str) -> str:
    return hashlib.sha256(password.encode()).hexdigest()


def provisioned(kind: str, key: str) -> list[dict[str, Any]]:
    """Return the entries of all provisioning files of one kind. `$$` is an escaped dollar sign."""
    files = sorted((PROVISIONING / kind).glob("*.y*ml"))
    return [
        entry
        for path in files
        for entry in yaml.safe_load(path.read_text().replace("$$", "$")).get(key) or []
    ]


def search(kind: str) -> list[dict[str, Any]]:
    """Return the folders and the readable dashboards. Unreadable files are logged and skipped."""
    found = []
    for provider in provisioned("dashboards", "providers"):
        found.append({"type": "dash-folder", "title": provider["folder"]})
        for path in Path(provider["options"]["path"]).glob("*.json"):
            try:
                board = json.loads(path.read_text())
            except PermissionError as error:
                print(error, flush=True)
            else:
                named = {key: board[key] for key in ("uid", "title")}
                found.append({"type": "dash-db", "folderTitle": provider["folder"], **named})
    return [entry for entry in found if kind in ("", entry["type"])]


def ask(source: dict[str, Any]) -> dict[str, str]:
    """Query the data source with its own password and CA, like Grafana's `Save & test` button."""
    secrets = source["secureJsonData"]
    given = base64.b64encode(
        f"{source['basicAuthUser']}:{secrets['basicAuthPassword']}".encode()
    ).decode()
    request = urllib.request.Request(
        f"{source['url']}/api/v1/query",
        urllib.parse.urlencode({"query": "up"}).encode(),
        {"Authorization": f"Basic {given}"},
    )
    context = ssl.create_default_context(cadata=secrets.get("tlsCACert"))
    # Relax Python 3.13's strict certificate checks, to match those of the real Grafana, which is
    # written in Go.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    try:
        with urllib.request.urlopen(request, timeout=10, context=context) as answer:
            return {"status": "OK", "message": f"{len(json.load(answer)['data']['result'])} series"}
    except OSError as error:
        return {"status": "ERROR", "message": str(error)}


def serve() -> None:
    ini, sources = (
        settings(),
        {source["uid"]: source for source in provisioned("datasources", "datasources")},
    )
    if sum(source["isDefault"] for source in sources.values()) > 1:
        sys.exit("Only one datasource per organization can be marked as default")
    if not PASSWORD.exists():
        PASSWORD.write_text(digest(ini["security"]["admin_password"]))

    class Handler(http.server.BaseHTTPRequestHandler):
        def answer(self) -> tuple[int, Any]:
            url = urllib.parse.urlsplit(self.path)
            if url.path == "/api/health":
                return 200, {"commit": "stand-in", "database": "ok", "version": "12.1.0"}
            user, _, password = (
                base64.b64decode(self.headers.get("Authorization", "").partition(" ")[2])
                .decode()
                .partition(":")
            )
            if (user, digest(password)) != (ini["security"]["admin_user"], PASSWORD.read_text()):
                return 401, {"message": "Invalid username or password"}
            if url.path == "/api/search":
                return 200, search(dict(urllib.parse.parse_qsl(url.query)).get("type", ""))
            if url.path == "/api/dashboards/home":
                home = Path(ini["dashboards"]["default_home_dashboard_path"]).read_text()
                return 200, {"dashboard": json.loads(home), "meta": {"canSave": False}}
            asked = re.fullmatch(r"/api/datasources/uid/([^/]+)/health", url.path)
            if not asked or asked[1] not in sources:
                return 404, {"message": "Not found"}
            health = ask(sources[asked[1]])
            return 200 if health["status"] == "OK" else 400, health

        def do_GET(self) -> None:  # noqa: N802 the name that http.server calls
            status, said = self.answer()
            body = json.dumps(said).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    server = http.server.ThreadingHTTPServer(
        (ini["server"]["http_addr"], int(ini["server"]["http_port"])), Handler
    )
    if ini["server"]["protocol"] == "https":
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(ini["server"]["cert_file"], ini["server"]["cert_key"])
        server.socket = context.wrap_socket(server.socket, server_side=True)
    server.serve_forever()


if __name__ == "__main__":
    # Like Grafana, fail in a working directory that this user cannot enter.
    Path().stat()
    if sys.argv[1:] == ["server"]:
        serve()
    elif sys.argv[1:] == ["cli", "admin", "reset-admin-password", "--password-from-stdin"]:
        PASSWORD.write_text(digest(sys.stdin.readline().rstrip("\n")))
        print("Admin password changed successfully")
    else:
        sys.exit(__doc__)
