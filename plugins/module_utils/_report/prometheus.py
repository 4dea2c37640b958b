# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A minimal client for the Prometheus HTTP API."""

from __future__ import annotations

import base64
import contextlib
import json
import urllib.parse
from dataclasses import dataclass
from typing import Any

from .._api.transport import pools

with contextlib.suppress(ImportError):
    import urllib3


class PrometheusError(Exception):
    """A Prometheus request failed or returned an unexpected response."""


@dataclass(frozen=True)
class Prometheus:
    """Connection to one Prometheus server.

    `ca` is the path of a CA bundle. `user` and `password` are for basic authentication. For
    `proxy_command`, see _api/transport.py.
    """

    url: str
    user: str = ""
    password: str = ""
    ca: str | None = None
    proxy_command: str | None = None
    timeout: float = 30

    def ask(self, path: str, **parameters: Any) -> Any:
        """Send an API request, and return the response's `data` or raise PrometheusError."""
        parts = urllib.parse.urlsplit(self.url)
        trust = (
            {"ca_certs": self.ca, "cert_reqs": "CERT_REQUIRED"} if parts.scheme == "https" else {}
        )
        pool = pools(self.proxy_command, send_timeout=self.timeout)[parts.scheme](
            parts.hostname, parts.port, timeout=self.timeout, **trust
        )
        account = base64.b64encode(f"{self.user}:{self.password}".encode()).decode()
        try:
            with pool:
                answer = pool.request_encode_body(
                    "POST" if path.startswith("query") else "GET",
                    f"{parts.path.rstrip('/')}/api/v1/{path}",
                    parameters,
                    {"Authorization": f"Basic {account}"} if self.user else {},
                    encode_multipart=False,
                    retries=False,
                )
            if answer.status != 200:
                raise PrometheusError(
                    f"{self.url} returned {answer.status}: {_error_text(answer.data)}"
                )
            return json.loads(answer.data)["data"]
        except urllib3.exceptions.ConnectTimeoutError as error:
            raise PrometheusError(
                f"the controller cannot connect to {self.url} ({error}); set minio_address of the "
                "monitor to an address that the controller can reach, or set "
                "minio_api_proxy_command. If the address is right, run site.yml, which starts "
                "Prometheus"
            ) from error
        except (urllib3.exceptions.HTTPError, ValueError, KeyError) as error:
            raise PrometheusError(
                f"{self.url} does not answer as Prometheus does: {error}"
            ) from error

    def query(self, query: str) -> list[dict[str, Any]]:
        """Run an instant query. Each result is {metric: labels, value: [time, text]}."""
        return self.ask("query", query=query)["result"]

    def range(self, query: str, start: float, end: float, step: float) -> list[dict[str, Any]]:
        """Run a range query between two Unix timestamps.

        Each result is {metric: labels, values: [[time, text], ...]}.
        """
        return self.ask("query_range", query=query, start=start, end=end, step=step)["result"]


def _error_text(body: bytes) -> str:
    try:
        return str(json.loads(body)["error"])
    except (ValueError, KeyError, TypeError):
        return body[:200].decode(errors="replace").strip()
