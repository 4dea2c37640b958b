# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client for MinIO's S3 API, admin API (version 3) and KMS API.

urllib3 provides connection pooling and TLS. Thread-safe.
"""

from __future__ import annotations

import base64
import hashlib
import json
import os
import random
import re
import ssl
import threading
import time
import traceback
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any
from urllib.parse import SplitResult, urlsplit
from xml.etree import ElementTree

from . import prometheus_token
from .crypto import decrypt, encrypt
from .errors import (
    NotMinIO,
    NotPossible,
    Problem,
    Rejected,
    Unreachable,
    Untrusted,
    WriteInCheckMode,
    rejected,
)
from .signature import ADMINISTRATION, expected_region, sign, target
from .transport import pools

try:
    import urllib3
except ImportError:
    LIBRARY_ERROR: str | None = traceback.format_exc()
else:
    LIBRARY_ERROR = None

ADMIN = "/minio/admin/v3/"
KMS = "/minio/kms/v1/"
NO_PROXY = "x-minio-source-proxy-request"
READING = ("GET", "HEAD")
# Prefixes that identify an HTML response body.
PAGES = (b"<!doctype html", b"<html")
# Timestamp that MinIO returns for a time that is not set (Go's zero time).
NEVER = "0001-01-01T00:00:00Z"
CLOSED = (ssl.SSLEOFError, ssl.SSLZeroReturnError, ssl.SSLSyscallError)
# The role minio_server sets this environment variable on the servers of a drill.
DRILL = "MINIO_DRILL"


def as_json(value: Any) -> bytes:
    """Serialize a value as compact JSON, because the server limits the size of documents."""
    return json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode()


def is_drill(info: Mapping[str, Any]) -> bool:
    """Whether the admin API's `info` describes the test cluster of a drill."""
    return any(DRILL in (one.get("minio_env_vars") or {}) for one in info.get("servers") or ())


@dataclass(frozen=True)
class Connection:
    """Connection options of a module: endpoint URLs, credentials, TLS settings and retries."""

    endpoint: Sequence[str]
    access_key: str
    secret_key: str = field(repr=False)
    session_token: str | None = field(default=None, repr=False)
    ca_path: str | None = None
    proxy_command: str | None = field(default=None, repr=False)
    validate_certs: bool = True
    timeout: float = 30
    retries: int = 4
    ca_content: str | None = None
    drill: bool = False


@dataclass(frozen=True)
class Endpoint:
    """One MinIO URL from the `endpoint` option, with its connection pool and Host header."""

    written: str
    pool: Any = field(repr=False)
    host: str


@dataclass(frozen=True)
class Answer:
    """A successful HTTP response. `endpoint` and `attempt` name the request in error messages."""

    status: int
    headers: Mapping[str, str]
    body: bytes
    endpoint: str = ""
    attempt: str = ""

    def json(self) -> Any:
        """Parse the body as JSON. Raises NotMinIO if it is not valid JSON."""
        try:
            return json.loads(self.body or b"null")
        except ValueError:
            raise self.foreign() from None

    def xml(self, root: str) -> ElementTree.Element:
        """Parse the body as XML with this root element, without S3's namespace.

        Raises Rejected for an error that was sent with status 200, else NotMinIO.
        """
        try:
            found = ElementTree.fromstring(re.sub(rb' xmlns="[^"]*"', b"", self.body.lstrip()))
        except ElementTree.ParseError:
            raise self.foreign() from None
        if found.tag == "Error":
            raise rejected(self.status, self.body.lstrip(), self.attempt)
        if found.tag != root:
            raise self.foreign()
        return found

    @property
    def is_page(self) -> bool:
        """Whether the response is an HTML page. MinIO's APIs never return HTML."""
        begins = self.body[:100].lstrip().lower()
        return "html" in self.headers.get("Content-Type", "") or begins.startswith(PAGES)

    def foreign(self) -> NotMinIO:
        """Build the error for a response that did not come from a MinIO API."""
        leads = self.headers.get("Location", "").partition("?")[0]
        came = f"a redirect to {leads}" if leads else f"{beginning(self.body)!r}"
        return NotMinIO(
            f"{self.endpoint} returned HTTP {self.status}, but not a MinIO API response: got "
            f"{came}. Check that the endpoint is MinIO's S3 API (port 9000 by default), not its "
            "console, and that no proxy requires a login",
            attempt=self.attempt,
        )


class Client:
    """MinIO API client. If an endpoint does not respond, it fails over to the next endpoint.

    Raises NotPossible for invalid connection options.
    """

    def __init__(
        self, connection: Connection, check_mode: bool = False, connections: int = 8
    ) -> None:
        if not connection.endpoint:
            raise NotPossible(
                "the list is empty: set at least one URL of a MinIO server", subject="endpoint"
            )
        if connection.timeout <= 0:
            raise NotPossible("must be greater than 0 seconds", subject="timeout")
        self.connection = connection
        self._check_mode = check_mode
        self._endpoints = [
            _endpoint(written, connection, connections) for written in connection.endpoint
        ]
        self._at = 0
        # Region for signing requests. If MinIO uses another region, its error response names that
        # region, and the client switches to it.
        self.region = "us-east-1"
        self._lock = threading.Lock()
        self._sent = {"reads": 0, "writes": 0}
        # The endpoints that have shown the mark of a drill.
        self._marked: set[str] = set()

    @property
    def requests(self) -> dict[str, int]:
        """Number of read and write requests sent so far, including retries."""
        return dict(self._sent)

    @property
    def is_read_only(self) -> bool:
        """Whether writes are refused, as they are in check mode."""
        return self._check_mode

    @property
    def access_key(self) -> str:
        return self.connection.access_key

    @property
    def secret_key(self) -> str:
        return self.connection.secret_key

    def s3(
        self,
        method: str,
        bucket: str = "",
        query: Mapping[str, str] | None = None,
        body: bytes = b"",
        headers: Mapping[str, str] | None = None,
        attempt: str = "",
    ) -> Answer:
        """Send an S3 request.

        attempt: completes the error message "cannot ...", for example "set the tags".
        Raises Rejected, Unreachable, NotMinIO, WriteInCheckMode.
        """
        sent = dict(headers or {})
        if body:
            digest = hashlib.md5(body, usedforsecurity=False).digest()
            sent["Content-MD5"] = base64.b64encode(digest).decode()
        reading = method in READING
        answer = self._send(method, f"/{bucket}", query, body, sent, attempt, reading=reading)
        if method == "GET":
            _check_document(answer)
        return answer

    def object(
        self,
        method: str,
        bucket: str,
        key: str,
        query: Mapping[str, str] | None = None,
        headers: Mapping[str, str] | None = None,
        body: bytes = b"",
        attempt: str = "",
    ) -> Answer:
        """Send an S3 request for an object. The response may have any content, and is not decoded.

        The server is told not to fetch a missing object from a replication target.
        """
        # A listing is never fetched there, and the header doubles its policy checks for each key.
        sent = {**(headers or {}), **({NO_PROXY: "false"} if key else {})}
        path, reading = f"/{bucket}/{key}", method in READING
        return self._send(method, path, query, body, sent, attempt, reading=reading, raw=True)

    def admin(
        self,
        method: str,
        command: str,
        query: Mapping[str, str] | None = None,
        body: Any = None,
        encrypted: bool = False,
        decrypted: bool = False,
        repeatable: bool = True,
        looks: bool = False,
        attempt: str = "",
    ) -> Answer:
        """Send an admin API request. A bytes body is sent unchanged, any other body as JSON.

        encrypted: encrypt the request body with the caller's secret key.
        decrypted: decrypt the response body with the caller's secret key.
        repeatable: false if the request is not idempotent, so a retry could fail.
        looks: true for a read-only POST, such as a status query.
        """
        data = body if isinstance(body, bytes) else b"" if body is None else as_json(body)
        reading = looks or method in READING
        if encrypted:
            self._guard(reading, method, attempt)
            data = encrypt(data, self.connection.secret_key)
        headers = {"Content-Type": "application/octet-stream"}
        answer = self._send(
            method, ADMIN + command, query, data, headers, attempt, repeatable, reading
        )
        if not decrypted:
            return answer
        try:
            return replace(answer, body=decrypt(answer.body, self.connection.secret_key))
        except (ValueError, OSError):
            raise answer.foreign() from None

    def kms(
        self, command: str, query: Mapping[str, str] | None = None, attempt: str = ""
    ) -> Answer:
        """Send a GET request to the KMS API."""
        return self._send("GET", KMS + command, query, b"", {}, attempt, reading=True)

    def metrics(self) -> str:
        """Return the cluster's metrics in Prometheus' text format, or "" without the permission."""
        path = "/minio/v2/metrics/cluster"
        bearer = prometheus_token.header(self.access_key, self.secret_key)
        try:
            answer = self._send("GET", path, None, b"", bearer, "read the metrics", reading=True)
        except Rejected as error:
            if error.status in (401, 403):
                return ""
            raise
        return answer.body.decode()

    def like(self, **changes: Any) -> Client:
        """Return a copy of this client with some connection options changed.

        Unless the endpoint is changed, the copy shares this client's request counters and starts
        at the endpoint that responded last. In a drill, a copy for another endpoint only reads.
        """
        leaves = self.connection.drill and "endpoint" in changes
        connection = replace(self.connection, **changes, drill=self.connection.drill and not leaves)
        other = Client(connection, self._check_mode or leaves)
        other.region = self.region
        if "endpoint" not in changes:
            other._lock, other._sent, other._at = self._lock, self._sent, self._at
            other._marked = self._marked
        return other

    def read_only(self) -> Client:
        """Return a copy that refuses every write, as do the copies that `like` makes of it."""
        other = self.like()
        other._check_mode = True
        return other

    def probe(self) -> None:
        """Send an anonymous health check to each endpoint in turn until one responds.

        Raises Unreachable or Untrusted.
        """
        for endpoint in self._endpoints:
            self._count(reading=True)
            try:
                _open(endpoint, "GET", "/minio/health/live", b"", {"Host": endpoint.host})
                return
            except urllib3.exceptions.HTTPError as error:
                problem = _no_answer(endpoint, error, "reach the server")
            if isinstance(problem, Untrusted):
                break
            self._leave(endpoint)
        raise problem

    def _send(
        self,
        method: str,
        path: str,
        query: Mapping[str, str] | None,
        body: bytes,
        headers: dict[str, str],
        attempt: str,
        repeatable: bool = True,
        reading: bool = False,
        raw: bool = False,
    ) -> Answer:
        self._guard(reading, method, attempt)
        sent = target(path, query)
        tries = max(self.connection.retries + 1, len(self._endpoints))
        for attempted in range(1, tries + 1):
            self._count(reading)
            endpoint, region = self._endpoints[self._at], self.region
            try:
                self._require_drill(endpoint)
                response = _open(
                    endpoint,
                    method,
                    sent,
                    body,
                    self._signed(endpoint, method, sent, body, headers),
                    raw,
                )
            except (Unreachable, Rejected) as unchecked:
                problem: Problem = unchecked
                again = not isinstance(unchecked, Rejected) or unchecked.status >= 429
            except urllib3.exceptions.HTTPError as error:
                problem = _no_answer(endpoint, error, attempt)
                never_sent = isinstance(
                    error,
                    (urllib3.exceptions.NewConnectionError, urllib3.exceptions.ConnectTimeoutError),
                )
                again = not isinstance(problem, Untrusted) and (repeatable or never_sent)
            else:
                answer = Answer(
                    response.status, response.headers, response.data, endpoint.written, attempt
                )
                # MinIO's APIs never return HTML, so reject an HTML page that has no error status.
                # An HTML error page is instead quoted in the error, because it often shows why a
                # proxy failed.
                if answer.status < 400 and not raw and answer.is_page:
                    raise answer.foreign()
                if answer.status < 300:
                    return answer
                problem = refusal = rejected(response.status, response.data, attempt)
                refusal.headers = response.headers
                wanted = expected_region(response.status, response.headers, response.data)
                if wanted not in ("", region):
                    # The request was signed for the wrong region: retry with the region that the
                    # server named.
                    self.region = wanted
                    return self._send(
                        method, path, query, body, headers, attempt, repeatable, reading, raw
                    )
                # 429 means that the node is at its request limit. After 429 or 503 the request was
                # not processed, so a retry is always safe. After the other statuses it may have
                # been. MinIO returns 500 for any error without its own code, even a transient one.
                again = response.status in (429, 503) or (
                    repeatable and response.status in (500, 502, 504)
                )
            if not again or attempted == tries:
                break
            self._leave(endpoint)
            if attempted % len(self._endpoints) == 0:
                time.sleep(
                    min(0.2 * 2 ** (attempted // len(self._endpoints)), 5) * random.uniform(0.5, 1)
                )
        raise problem

    def _require_drill(self, endpoint: Endpoint) -> None:
        """A drill has the real cluster's credentials, so only the mark tells the two apart."""
        if not self.connection.drill or endpoint.written in self._marked:
            return
        alone = self.like(endpoint=[endpoint.written], retries=0)
        if not is_drill(alone.admin("GET", "info", attempt="check for a test cluster").json()):
            raise NotPossible(
                f"minio_drill is true, but {endpoint.written} is no test cluster that a drill has "
                "installed, so nothing was sent to it. Remove the real cluster's address from "
                "minio_api_endpoint and the hosts (docs/restore.md#practise-on-a-test-cluster)"
            )
        self._marked.add(endpoint.written)

    def _leave(self, endpoint: Endpoint) -> None:
        """Fail over to the next endpoint, unless another thread has already done so."""
        with self._lock:
            if self._endpoints[self._at] is endpoint:
                self._at = (self._at + 1) % len(self._endpoints)

    def _guard(self, reading: bool, method: str, attempt: str) -> None:
        if self._check_mode and not reading:
            raise WriteInCheckMode(
                f"a {method} request was about to be sent in check mode, which must not write; "
                "this is a bug in the collection",
                attempt=attempt,
            )

    def _count(self, reading: bool) -> None:
        with self._lock:
            self._sent["reads" if reading else "writes"] += 1

    def _signed(
        self, endpoint: Endpoint, method: str, sent: str, body: bytes, headers: Mapping[str, str]
    ) -> dict[str, str]:
        if "Authorization" in headers:
            return {"Host": endpoint.host, **headers}
        who = self.connection
        return ADMINISTRATION | sign(
            method,
            endpoint.host,
            sent,
            who.access_key,
            who.secret_key,
            time.gmtime(),
            body,
            headers,
            self.region,
            who.session_token,
        )


def _open(
    endpoint: Endpoint,
    method: str,
    sent: str,
    body: bytes,
    headers: Mapping[str, str],
    raw: bool = False,
) -> Any:
    return endpoint.pool.request(
        method,
        sent,
        body=body or None,
        headers=headers,
        retries=False,
        redirect=False,
        decode_content=not raw,
    )


def _check_document(answer: Answer) -> None:
    """Raise NotMinIO if an S3 response is neither XML nor JSON."""
    if answer.body.startswith((b"{", b"[")):
        answer.json()
    elif answer.body:
        try:
            ElementTree.fromstring(answer.body)
        except ElementTree.ParseError:
            raise answer.foreign() from None


def beginning(body: bytes) -> str:
    """Return a short excerpt of a response body: the HTML title, or else the first words."""
    title = re.search(rb"<title[^>]*>(.*?)</title>", body, re.DOTALL | re.IGNORECASE)
    words = " ".join((title[1] if title else body[:200]).decode("utf-8", "replace").split())
    return "".join(character for character in words if character.isprintable())[:100]


def _no_answer(endpoint: Endpoint, error: Exception, attempt: str) -> Unreachable | Untrusted:
    where = f"{endpoint.written}: {type(error).__name__}: {error}"
    if "PEM lib" in str(error):
        return Untrusted(
            "the CA certificates are not valid PEM: check that a line break follows each "
            "-----END CERTIFICATE----- in ca_path or ca_content",
            attempt=attempt,
        )
    # A closed connection is no fault of the certificate: a server has rejected an upload, or has
    # died behind a relay.
    closed = any(isinstance(cause, CLOSED) for cause in error.args)
    if isinstance(error, urllib3.exceptions.SSLError) and not closed:
        return Untrusted(
            "TLS certificate verification failed (set ca_path to the CA that signed the "
            f"certificate): {where}",
            attempt=attempt,
        )
    return Unreachable(f"no answer from {where}", attempt=attempt)


def _parts(written: str) -> SplitResult | None:
    """Split an endpoint URL. Return None if it is not a valid endpoint."""
    try:
        parts = urlsplit(written)
        leads_to_server = parts.scheme in ("http", "https") and parts.hostname and parts.port != 0
    except ValueError:  # non-numeric port, or unclosed IPv6 bracket
        return None
    return parts if leads_to_server and not parts.path.strip("/") and not parts.query else None


def _endpoint(written: str, connection: Connection, connections: int) -> Endpoint:
    if "@" in written:
        # Do not quote the URL in the error: the part before the @ is a secret.
        raise NotPossible(
            "the URL must not contain a user or password before an @: use access_key and "
            "secret_key instead",
            subject="endpoint",
        )
    parts = _parts(written)
    if parts is None:
        raise NotPossible(
            "endpoint must be http://host:port or https://host:port without a path, because the "
            "path is part of the request signature",
            subject=f"endpoint {written}",
        )
    name, default_port = parts.hostname or "", {"http": 80, "https": 443}[parts.scheme]
    port = parts.port or default_port
    host = f"[{name}]" if ":" in name else name
    netloc = host if port == default_port else f"{host}:{port}"
    options: dict[str, Any] = {
        "maxsize": connections,
        "block": True,
        "timeout": urllib3.Timeout(connect=min(connection.timeout, 10), read=connection.timeout),
    }
    pool = pools(connection.proxy_command, connection.timeout)[parts.scheme]
    if parts.scheme == "http":
        return Endpoint(written, pool(name, port, **options), netloc)
    if not connection.validate_certs:
        urllib3.disable_warnings(urllib3.exceptions.InsecureRequestWarning)
        options["cert_reqs"] = "CERT_NONE"
    else:
        options["cert_reqs"] = "CERT_REQUIRED"
        if connection.ca_path and not os.path.exists(connection.ca_path):
            raise Unreachable(
                f"ca_path {connection.ca_path} does not exist",
                attempt="verify the server's certificate",
            )
        if connection.ca_content:
            options["ca_cert_data"] = connection.ca_content.encode("ascii", "ignore").decode()
        if connection.ca_path:
            option = "ca_cert_dir" if os.path.isdir(connection.ca_path) else "ca_certs"
            options[option] = connection.ca_path
    return Endpoint(written, pool(name, port, **options), netloc)
