# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the Deny statements of a bucket policy that bind accounts. Standard library only."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

# A server that enforces these statements sends this header with each response to GetBucketPolicy.
ENFORCED = "x-oracle1-deny"
_TYPE = "aws:principaltype"


def _listed(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [] if value is None else [value]


def _compared(statement: Mapping[str, Any], operator: str, key: str) -> list[str]:
    values = (statement.get("Condition") or {}).get(operator, {}).get(key)
    return [str(value) for value in _listed(values)]


def binding(document: Mapping[str, Any], tls: bool = False) -> list[dict[str, Any]]:
    """Return the Deny statements that can refuse a request of an account.

    tls: whether the cluster takes no request without TLS.
    """
    return [
        one
        for one in _listed(document.get("Statement"))
        if one["Effect"] == "Deny"
        and _compared(one, "StringEquals", _TYPE) != ["Anonymous"]
        and not (tls and _compared(one, "Bool", "aws:SecureTransport") in (["false"], ["False"]))
        # No valid key has such a segment. The option `access` denies them.
        and not all("/../" in f"{name}/" for name in _listed(one.get("Resource")) or [""])
    ]


def _remedy(statement: Mapping[str, Any]) -> str:
    principal = statement["Principal"]
    names = _listed(principal["AWS"] if isinstance(principal, Mapping) else principal)
    types = _compared(statement, "StringEquals", _TYPE) or ["Anonymous"]
    if all(name.strip("*") for name in names) or "Anonymous" not in types:
        return "It has had no effect so far. To keep that, remove it"
    condition = dict(statement.get("Condition") or {})
    condition["StringEquals"] = {**condition.get("StringEquals", {}), _TYPE: "Anonymous"}
    return f'To keep its meaning, give it "Condition": {json.dumps(condition)}'


def lockouts(policies: Mapping[str, Mapping[str, Any]], tls: bool) -> list[str]:
    """Describe each statement whose meaning changes once it is enforced. `policies`: by bucket."""
    return [
        f"bucket {bucket}: {json.dumps(statement)}. {_remedy(statement)}"
        for bucket, document in sorted(policies.items())
        for statement in binding(document, tls)
    ]
