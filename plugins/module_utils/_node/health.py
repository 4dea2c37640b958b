# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""HTTP client for one node's health checks and admin API. Never uses a proxy.

Health checks are anonymous, as MinIO requires. Admin API requests are signed with an
administrator's keys (AWS Signature Version 4). Standard library only.
"""

from __future__ import annotations

import http.client
import json
import ssl
import time
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlsplit

from .._api.errors import Problem, rejected
from .._api.signature import ADMINISTRATION, expected_region, sign, target
from . import inspection

# HTTP timeout in seconds. It is longer than MinIO's own 10 s deadline for the cluster health check
# (MINIO_API_CLUSTER_DEADLINE), so that MinIO's response arrives first.
TIMEOUT = 15
LIVE = "/minio/health/live"
HEALTH = "/minio/health/cluster"
INFO = "/minio/admin/v3/info"
HEAL = "/minio/admin/v3/heal/"


@dataclass
class Answer:
    """An HTTP response. If the request failed, `status` is 0 and `error` says why.

    Header names are lower case. `certificate_ends` is the Unix time when the server's certificate
    expires.
    """

    status: int = 0
    headers: dict[str, str] = field(default_factory=dict)
    body: bytes = b""
    error: str = ""
    certificate_ends: float | None = None

    @property
    def text(self) -> str:
        """The HTTP status or the connection error, for use in a message."""
        if not self.status:
            return self.error
        state = self.headers.get("x-minio-server-status")
        return f"HTTP {self.status}" + (f" ({state})" if state else "")

    def json(self) -> Any:
        """Parse the body of an HTTP 200 response. Raises Problem for any other result."""
        if not self.status:
            raise Problem(self.error)
        if self.status != 200:
            raise rejected(self.status, self.body)
        return json.loads(self.body)


class Node:
    """A client for one node's API endpoint."""

    def __init__(
        self,
        endpoint: str,
        ca_path: str | None = None,
        timeout: float = TIMEOUT,
        verify: bool = True,
    ) -> None:
        parts = urlsplit(endpoint)
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise ValueError(
                f"{endpoint!r} is not a valid URL; use for example https://minio1:9000"
            )
        self.endpoint = endpoint.rstrip("/")
        self.tls = parts.scheme == "https"
        self.host, self.port = parts.hostname, parts.port or (443 if self.tls else 80)
        self.netloc = parts.netloc
        self.ca_path, self.timeout, self._verify = ca_path, timeout, verify
        # The region for S3 signatures. If the server uses another region, its error response names
        # that region, and `s3` switches to it.
        self._region = "us-east-1"

    def get(self, path: str, headers: Mapping[str, str] | None = None) -> Answer:
        return self.send("GET", path, headers)

    def send(
        self, method: str, path: str, headers: Mapping[str, str] | None = None, body: bytes = b""
    ) -> Answer:
        """Send one HTTP request. A network error does not raise: the result then has status 0."""
        connection: http.client.HTTPConnection
        try:
            if self.tls:
                context = ssl.create_default_context(cafile=self.ca_path)
                # Python 3.13 and later reject a CA without a key usage, which MinIO accepts.
                context.verify_flags &= ~ssl.VERIFY_X509_STRICT
                # Skip the host name check on loopback: no other host can respond there, and CAs do
                # not issue certificates for it.
                context.check_hostname = self.host not in ("127.0.0.1", "::1", "localhost")
                if not self._verify:
                    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
                connection = http.client.HTTPSConnection(
                    self.host, self.port, timeout=self.timeout, context=context
                )
            else:
                connection = http.client.HTTPConnection(self.host, self.port, timeout=self.timeout)
        except OSError as error:
            return Answer(error=f"{self.ca_path}: {error}")
        ends = None
        try:
            connection.connect()
            if isinstance(connection.sock, ssl.SSLSocket) and self._verify:
                served = connection.sock.getpeercert() or {}
                ends = ssl.cert_time_to_seconds(str(served["notAfter"]))
            connection.request(method, path, body or None, dict(headers or {}))
            response = connection.getresponse()
            headers = {name.lower(): value for name, value in response.getheaders()}
            return Answer(response.status, headers, response.read(), certificate_ends=ends)
        except (OSError, http.client.HTTPException) as error:
            return Answer(error=f"{type(error).__name__}: {error}", certificate_ends=ends)
        finally:
            connection.close()

    def live(self) -> Answer:
        """GET /minio/health/live. With our patches, the response headers count pending repairs."""
        return self.get(LIVE)

    def cluster(self) -> Answer:
        """Query whether this node is serving and every erasure set has write quorum."""
        return self.get(HEALTH)

    def maintenance(self, ignore_repairs: bool = False) -> Answer:
        """Query whether every erasure set keeps write quorum without this node's drives.

        The patched server also requires that no repair is pending.
        """
        return self.get(f"{HEALTH}?maintenance=true" + "&repairs=ignore" * ignore_repairs)

    def knows(self, access_key: str, secret_key: str) -> bool:
        """Return False if the node rejects these credentials, True for any other result."""
        return self._signed("GET", INFO, access_key, secret_key).status not in (401, 403)

    def drives(
        self, access_key: str, secret_key: str, waiting: Collection[str] = ()
    ) -> tuple[list[str], str]:
        """Return (messages about offline nodes and failed drives, error of the request or "")."""
        info, error = self.info(access_key, secret_key)
        return find_problems(info, waiting), error

    def present(self, access_key: str, secret_key: str) -> tuple[set[str], str]:
        """Return (the cluster's drives in state "ok", error of the request or "").

        Each drive is `host:port/path`, or only the path in a single-node cluster.
        """
        info, error = self.info(access_key, secret_key)
        found = [
            drive
            for server in info.get("servers") or []
            for drive in server.get("drives") or []
            if drive.get("state") == "ok"
        ]
        return {str(drive.get("endpoint")).rpartition("://")[2] for drive in found}, error

    def members(self, access_key: str, secret_key: str) -> tuple[set[str], str]:
        """Return (the host names of all nodes that this node knows, error of the request or "")."""
        info, error = self.info(access_key, secret_key)
        return {_name(server) for server in info.get("servers") or []}, error

    def used(self, access_key: str, secret_key: str) -> tuple[set[str], Answer]:
        """Return the drives that this node is connected to, and the HTTP response.

        Drives are named as in `present`. Raises ValueError if the response has an unknown format.
        """
        answer = self._inspect(access_key, secret_key, "format.json")
        return inspection.drives(answer.body) if answer.status == 200 else set(), answer

    def inspect(
        self, access_key: str, secret_key: str, files: str
    ) -> tuple[dict[str, bytes], Answer]:
        """Download the files that match a pattern in MinIO's .minio.sys, from every drive."""
        answer = self._inspect(access_key, secret_key, files)
        return inspection.files(answer.body) if answer.status == 200 else {}, answer

    def _inspect(self, access_key: str, secret_key: str, files: str) -> Answer:
        sent = target(inspection.PATH, {"file": files, "volume": ".minio.sys"})
        return self._signed("GET", sent, access_key, secret_key)

    def s3(
        self,
        method: str,
        bucket: str,
        query: Mapping[str, str],
        account: tuple[str, str],
        body: bytes = b"",
    ) -> Answer:
        """Send one S3 request for a bucket. An empty bucket name addresses the service root."""
        sent = target(f"/{bucket}", query)
        signed = sign(method, self.netloc, sent, *account, time.gmtime(), body, region=self._region)
        answer = self.send(method, sent, signed | ADMINISTRATION, body)
        wanted = expected_region(answer.status, answer.headers, answer.body)
        if wanted in ("", self._region):
            return answer
        self._region = wanted
        return self.s3(method, bucket, query, account, body)

    def heal(
        self, access_key: str, secret_key: str, path: str, query: Mapping[str, str], body: Any
    ) -> Answer:
        """Call MinIO's admin heal API: with a `body` to start a heal, without to read results."""
        data = b"" if body is None else json.dumps(body).encode()
        sent = target(HEAL + path, query)
        return self._signed("POST", sent, access_key, secret_key, data)

    def admin(self, method: str, command: str, account: tuple[str, str]) -> Answer:
        """Send an admin API request that has no body."""
        return self._signed(method, f"/minio/admin/v3/{command}", *account)

    def _signed(
        self, method: str, sent: str, access_key: str, secret_key: str, body: bytes = b""
    ) -> Answer:
        """Send one admin API request, signed with AWS Signature Version 4."""
        now = time.gmtime()
        headers = sign(method, self.netloc, sent, access_key, secret_key, now, body)
        return self.send(method, sent, headers, body)

    def info(self, access_key: str, secret_key: str) -> tuple[dict[str, Any], str]:
        """Return the admin API's server info and "", or {} and an error message."""
        answer = self._signed("GET", INFO, access_key, secret_key)
        if answer.status != 200:
            return {}, f"{INFO}: {answer.text}"
        try:
            return json.loads(answer.body), ""
        except ValueError:
            return {}, f"{INFO}: the response is not JSON"


def find_problems(info: Mapping[str, Any], waiting: Collection[str] = ()) -> list[str]:
    """List the offline nodes, failed drives and version mismatches in the server info.

    A node that waits for peers with the same settings reports "initializing" and fails every health
    check, but the other nodes still use its drives. That state is accepted for nodes in `waiting`.
    """
    wrong: list[str] = []
    versions: dict[str, list[str]] = {}
    for server in info.get("servers") or []:
        name, state = server.get("endpoint", "?"), server.get("state")
        if state == "initializing" and _name(server) in waiting:
            continue
        if state != "online":
            wrong.append(f"node {name} is {state}")
            continue
        versions.setdefault(str(server.get("version")), []).append(name)
        for drive in server.get("drives") or []:
            if drive.get("state") != "ok":
                wrong.append(
                    f"drive {drive.get('endpoint') or drive.get('path')} is {drive.get('state')}"
                )
    if len(versions) > 1:
        wrong.append(
            "nodes run different versions: "
            + "; ".join(f"{k}: {', '.join(v)}" for k, v in sorted(versions.items()))
        )
    return wrong


def _name(server: Mapping[str, Any]) -> str:
    return str(server.get("endpoint", "?")).rpartition(":")[0].strip("[]")
