# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What users and service accounts share: a secret key that can be compared."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._api.errors import Rejected
from .._engine.model import Observed, Wanted
from .._engine.resource import Resource
from .._engine.source import Source
from . import exports

# The fact of an account's current state that holds the result of differs().
DIFFERS = "secret_differs"


class Account(Resource):
    """Base class for users and service accounts."""

    secret = "secret_key"

    def secret_due(self, wanted: Wanted, observed: Observed) -> bool:
        return wanted.compares_secret and observed.facts.get(DIFFERS, False) is not False


def differs(source: Source, wanted: Wanted, answer: Mapping[str, Any]) -> bool | None:
    """Whether an account has another secret key than the desired one. None means unknown.

    answer: the server's description of the account. A Snapshot adds the key's fingerprint.
    """
    if wanted.secret is None:
        return None
    if "fingerprint" in answer:
        return bool(answer["fingerprint"] != exports.fingerprint(wanted.secret))
    if wanted.earlier:
        return wanted.earlier.facts.get(DIFFERS)
    if not wanted.compares_secret:
        return None
    code = log_in(source, wanted.name, wanted.secret)
    if code in ("", "SignatureDoesNotMatch"):
        return bool(code)
    # The server refuses a disabled or expired account before it checks the signature.
    stored = (exports.accounts(source) or {}).get(wanted.name)
    return None if stored is None else stored["secretKey"] != wanted.secret


def log_in(source: Source, access_key: str, secret_key: str) -> str:
    """Sign a request. Return "" if the server takes the keys, or else its error code."""
    account = source.like(access_key=access_key, secret_key=secret_key, session_token=None)
    try:
        account.s3("GET", attempt="log in with its secret key")
    except Rejected as error:
        return "" if error.code == "AccessDenied" else error.code or str(error.status)
    return ""
