# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The read-only interface for querying MinIO, either live or from a downloaded export."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Protocol

from .._api.client import Answer, Client


class Source(Protocol):
    """Interface for read requests to MinIO.

    Client sends them to the server. Snapshot answers them from a downloaded export.
    """

    def s3(
        self,
        method: str,
        bucket: str = "",
        query: Mapping[str, str] | None = None,
        *,
        attempt: str = "",
    ) -> Answer:
        """Send an S3 request. Takes the arguments of Client.s3."""

    def admin(
        self,
        method: str,
        command: str,
        query: Mapping[str, str] | None = None,
        *,
        decrypted: bool = False,
        attempt: str = "",
    ) -> Answer:
        """Send an admin API request. Takes the arguments of Client.admin."""

    def kms(
        self, command: str, query: Mapping[str, str] | None = None, *, attempt: str = ""
    ) -> Answer:
        """Send a GET request to the KMS API. Takes the arguments of Client.kms."""

    def like(self, **changes: Any) -> Client:
        """Return an API client with some connection options changed, such as the credentials."""
