# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A receiver of the server's events."""

from __future__ import annotations

import base64
import http.server
import json
import threading
from collections.abc import Callable
from typing import Any

# The name of the only key in the test server's KMS, and the ARN of the server's only notification target.
KMS_KEY, NOTIFICATION_TARGET = "the-only-key", "arn:minio:sqs::PRIMARY:webhook"


class Receiver:
    """A webhook endpoint that stores the JSON events it receives.

    `equipment` has the environment variables that give a server a KMS key and this webhook target.
    `answer` chooses the status for an event.
    """

    def __init__(self, address: str = "127.0.0.1") -> None:
        self.events: list[dict[str, Any]] = []
        self.answer: Callable[[dict[str, Any]], int] = lambda _event: 200
        receiver = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                status = receiver.answer(json.loads(body)) if body else 200
                if body and status == 200:
                    receiver.events.append(json.loads(body))
                self.send_response(status)
                self.send_header("Content-Length", "0")
                self.end_headers()

            def log_message(self, *_arguments: Any) -> None:
                """Suppress the request log."""

        listener = http.server.ThreadingHTTPServer((address, 0), Handler)
        self.url = f"http://{address}:{listener.server_address[1]}/events"
        threading.Thread(target=listener.serve_forever, daemon=True).start()
        self.equipment = {
            "MINIO_KMS_SECRET_KEY": f"{KMS_KEY}:{base64.b64encode(bytes(range(32))).decode()}",
            "MINIO_NOTIFY_WEBHOOK_ENABLE_PRIMARY": "on",
            "MINIO_NOTIFY_WEBHOOK_ENDPOINT_PRIMARY": self.url,
        }

    def objects(self) -> set[str]:
        """Return /BUCKET/KEY of the bucket notifications."""
        return {f"/{event['Key']}" for event in self.events}
