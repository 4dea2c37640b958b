# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bodies and responses of raw S3 requests."""

from __future__ import annotations

import http.client
import re
import socket
from collections.abc import Mapping
from dataclasses import dataclass

from tests.support.waiting import SetupError

Texts = Mapping[str, str]
VERSIONING = b"<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>"
TAGS = b"<Tagging><TagSet><Tag><Key>tag</Key><Value>%s</Value></Tag></TagSet></Tagging>"
LEGAL_HOLD = b"<LegalHold><Status>ON</Status></LegalHold>"
DEFAULT_RETENTION = (
    b"<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
    b"<Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>"
)


@dataclass(frozen=True)
class Response:
    """An HTTP response, with lower-case header names. The status is 0 if no complete response arrived."""

    status: int
    headers: Texts
    body: bytes

    def all(self, tag: str) -> list[str]:
        """Return the text of each XML element with this tag."""
        return re.findall(f"<{tag}>(.*?)</{tag}>", self.body.decode(errors="replace"), re.DOTALL)

    def one(self, tag: str) -> str:
        return next(iter(self.all(tag)), "")

    @property
    def etag(self) -> str:
        return self.headers.get("etag", "")

    @property
    def version(self) -> str:
        return self.headers.get("x-amz-version-id", "")

    def __repr__(self) -> str:
        return f"<{self.status} {self.one('Code') or self.body[:40]!r}>"


def must(response: Response, *statuses: int) -> Response:
    """Return the response to a setup request. Raise SetupError unless its status is expected.

    The default statuses are 200 and 204.
    """
    if response.status not in (statuses or (200, 204)):
        raise SetupError(f"unexpected response: {response.status} {response.body[:400]!r}")
    return response


def receive(connection: socket.socket, method: str = "GET") -> Response:
    """Read the response to Nodes.send, and close the connection."""
    with connection:
        try:
            response = http.client.HTTPResponse(connection, method=method)
            response.begin()
            headers = {name.lower(): value for name, value in response.getheaders()}
            return Response(response.status, headers, response.read())
        except (OSError, http.client.HTTPException) as error:
            return Response(0, {}, type(error).__name__.encode())
