# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Error types. A message names the resource, the attempted operation and the reason."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator, Mapping
from xml.etree import ElementTree


class Problem(Exception):
    """Base class for errors shown to the user. The message must never contain a secret.

    subject: the object, for example "bucket logs".
    attempt: a phrase that follows "cannot", for example "set the lifecycle".
    changed: whether a part of the work has taken effect.
    """

    changed = False

    def __init__(self, reason: str, subject: str = "", attempt: str = "") -> None:
        super().__init__(reason)
        self.reason = reason
        self.subject = subject
        self.attempt = attempt

    def __str__(self) -> str:
        what = f"cannot {self.attempt}" if self.attempt else ""
        return ": ".join(part for part in (self.subject, what, self.reason) if part)


class NotPossible(Problem):
    """The user's options are invalid or unsupported. Nothing was written to the server."""


class Unreachable(Problem):
    """The endpoint did not respond."""


class Untrusted(Problem):
    """The endpoint's TLS certificate could not be verified."""


class NotMinIO(Problem):
    """The response did not come from a MinIO API: a proxy's login page, for example."""


class NotKept(Problem):
    """MinIO accepted a configuration change, but still returns a different value afterwards."""


class Unfinished(Problem):
    """The wait for a long operation, such as a heal, timed out. MinIO continues the operation."""


class WriteInCheckMode(Problem):
    """A write request was attempted in check mode. This is a bug in the caller."""


class Rejected(Problem):
    """The server returned an error. code is the server's error code, such as NoSuchBucket."""

    def __init__(self, reason: str, code: str, status: int, attempt: str = "") -> None:
        super().__init__(reason, attempt=attempt)
        self.code = code
        self.status = status
        self.headers: Mapping[str, str] = {}

    def __str__(self) -> str:
        return f"{super().__str__()} ({self.code}, HTTP {self.status})"


def rejected(status: int, body: bytes, attempt: str = "") -> Rejected:
    """Parse an error response: XML from S3, JSON from the admin API, or empty after HEAD."""
    code, message = f"HTTP{status}", "the server gave no reason"
    try:
        if body.lstrip()[:1] == b"{":
            answer = json.loads(body)
            code, message = answer.get("Code") or code, answer.get("Message") or message
        elif body.strip():
            root = ElementTree.fromstring(body)
            code, message = root.findtext("Code") or code, root.findtext("Message") or message
    except (ValueError, ElementTree.ParseError):
        message = body[:200].decode("utf-8", "replace")
    return Rejected(message, code, status, attempt)


@contextlib.contextmanager
def about(subject: str) -> Iterator[None]:
    """Prefix errors raised in this `with` block with a resource name, such as "bucket logs".

    Applies only to a Problem that has no subject yet.
    """
    try:
        yield
    except Problem as problem:
        problem.subject = problem.subject or subject
        raise
