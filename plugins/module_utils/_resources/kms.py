# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keys in the key management service (KMS) that the server uses for encryption at rest."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Rejected
from .._engine.model import Observed, Plan, Wanted
from .._engine.resource import Resource
from .._engine.source import Source

# Error texts of the KMS for a missing key and for an existing key. They are matched by text because
# MinIO passes them on without an error code.
_ABSENT = "key with given key ID does not exist"
_PRESENT = "(key with given key ID already exits)"


class KmsKey(Resource):
    """A KMS key. Its name is its only property."""

    kind = "kms_key"

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        query = {"key-id": wanted.name}
        answer = source.admin("GET", "kms/key/status", query, attempt="test the key").json()
        for field, attempt in (
            ("encryption-error", "encrypt with it"),
            ("decryption-error", "decrypt with it"),
        ):
            problem = answer.get(field)
            if problem == _ABSENT:
                return None
            if problem:
                reason = f"the KMS returned: {problem}"
                raise NotPossible(reason, attempt=attempt)
        return Observed({})

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        if not after:
            return (
                "the server cannot delete KMS keys. Delete the key in the KMS itself, but note "
                "that all data encrypted with it will be lost"
            )
        return None if wanted.name.strip() else "the key name must not be empty"

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        try:
            client.admin("POST", "kms/key/create", {"key-id": wanted.name}, attempt="create it")
        except Rejected as error:
            # Ignore "key already exists": a parallel task created the key, or a retried request had
            # already succeeded.
            if not error.reason.endswith(_PRESENT):
                raise

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        """Never called: MinIO cannot delete KMS keys, so `state: absent` fails earlier."""

    def names(self, source: Source) -> list[str]:
        try:
            listed = source.kms("key/list", {"pattern": ""}, attempt="list the KMS keys")
        except Rejected as error:
            # NotImplemented means that no KMS is configured, so there are no keys.
            if error.code == "NotImplemented":
                return []
            raise
        return sorted(key["name"] for key in listed.json() or [])


KMS_KEY = KmsKey()
