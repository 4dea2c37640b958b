# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of an OIDC provider that MinIO reads at its start."""

from __future__ import annotations

import http.server
import json
from typing import Any


class Discovery(http.server.BaseHTTPRequestHandler):
    """A minimal OIDC provider: only the discovery document and the keys, which MinIO validates."""

    keys: list[dict[str, str]] = []

    def do_GET(self) -> None:
        base = f"http://127.0.0.1:{self.server.server_port}"
        document = {
            "/.well-known/openid-configuration": {
                "issuer": base,
                "authorization_endpoint": f"{base}/auth",
                "token_endpoint": f"{base}/token",
                "jwks_uri": f"{base}/keys",
                "userinfo_endpoint": f"{base}/userinfo",
                "scopes_supported": ["openid"],
                "response_types_supported": ["code"],
            },
            "/keys": {"keys": self.keys},
        }.get(self.path)
        self.send_response(200 if document else 404)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(document).encode())

    def log_message(self, *_arguments: Any) -> None:
        """Suppress the request log."""
