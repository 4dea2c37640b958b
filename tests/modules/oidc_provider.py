# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An OpenID Connect provider on loopback: Canaille, with users and groups in memory.

Start it with `uv run`, which installs its dependencies. It reads its settings as one line of JSON
from stdin, prints "ready", and exits when stdin closes.
"""

# /// script
# # Canaille needs zxcvbn-rs-py, which does not build for Python 3.15.
# requires-python = ">=3.11,<3.15"
# dependencies = ["canaille[front,oidc,server]==0.3.6"]
#
# [tool.uv]
# exclude-newer = "2026-12-15T00:00:00Z"
# ///

from __future__ import annotations

import json
import os
import sys
import threading
import wsgiref.simple_server

from canaille import create_app
from canaille.app import models
from canaille.backends import Backend
from joserfc.jwk import RSAKey

told = json.loads(sys.stdin.readline())
# Allow plain HTTP: the provider listens on loopback only.
os.environ["AUTHLIB_INSECURE_TRANSPORT"] = "1"
key = RSAKey.generate_key(2048)
key.ensure_kid()
app = create_app(
    config={
        "SECRET_KEY": os.urandom(32).hex(),
        "SERVER_NAME": f"localhost:{told['port']}",
        "PREFERRED_URL_SCHEME": "http",
        "WTF_CSRF_ENABLED": False,
        "CANAILLE": {"DATABASE": "memory", "JAVASCRIPT": False},
        "CANAILLE_OIDC": {"ACTIVE_JWKS": [key.as_dict(private=True)], "REQUIRE_NONCE": False},
    },
    env_file=None,
)
with app.app_context():
    people = {
        name: models.User(
            user_name=name,
            family_name=name,
            formatted_name=name,
            emails=[f"{name}@example.com"],
            password=told["password"],
        )
        for name in sorted({name for members in told["groups"].values() for name in members})
    }
    for person in people.values():
        Backend.instance.save(person)
    for group, members in told["groups"].items():
        Backend.instance.save(
            models.Group(display_name=group, members=[people[name] for name in members])
        )
    client = models.Client(
        client_id=told["client_id"],
        client_secret=told["client_secret"],
        client_name="MinIO",
        # Register the client with a loopback URI, because Canaille, the OIDC provider, then skips its consent screen.
        client_uri="http://127.0.0.1",
        redirect_uris=told["redirect_uris"],
        grant_types=["authorization_code"],
        response_types=["code"],
        scope=["openid", "profile", "email", "groups"],
        token_endpoint_auth_method="client_secret_basic",
    )
    Backend.instance.save(client)
    client.audience = [client]
    Backend.instance.save(client)


class Quiet(wsgiref.simple_server.WSGIRequestHandler):
    def log_message(self, *_arguments: object) -> None:
        """Suppress the request log."""


server = wsgiref.simple_server.make_server("127.0.0.1", told["port"], app, handler_class=Quiet)
threading.Thread(target=server.serve_forever, daemon=True).start()
print("ready", flush=True)
sys.stdin.read()
