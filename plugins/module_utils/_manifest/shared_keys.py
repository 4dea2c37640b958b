# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Share the list of policies of a user that LDAP turns into an access key.

A key has only one document. So each statement has a Sid that stands for its policy, and an entry
replaces only the statements of the policies that it lists.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from .._engine import canonical
from .._resources.iam import BEYOND, REPLICAS, guarded

# Deny-all statement for the access key of a user without policies. An access key without a policy
# would inherit all permissions of its owner, the administrator.
NOTHING = {"Effect": "Deny", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]}


def _sid(policy: str) -> str:
    return "P" + hashlib.sha256(policy.encode()).hexdigest()[:8]


def marked(statement: Mapping[str, Any], policy: str) -> Mapping[str, Any]:
    """The guard statements are recognized by their exact form."""
    return statement if statement in (BEYOND, REPLICAS) else {**statement, "Sid": _sid(policy)}


def joined(
    names: Collection[str],
    earlier: Sequence[Mapping[str, Any]],
    stored: Mapping[str, Any],
    values: Mapping[str, Any],
) -> Mapping[str, Any]:
    """Add the statements of other policies to an entry's values.

    names: the entry's policies. earlier: their stored statements, which a whole list has put into
    the key without a mark.
    """
    if not stored["policy"]:
        return values
    if not names:
        return {**values, "policy": stored["policy"], "guard": stored["guard"]}
    guard = stored["guard"] and values["guard"]
    there, own = (one["policy"] if guard else guarded(one, alone=True) for one in (stored, values))
    sids = set(map(_sid, names))
    replaced = canonical.policy({"Statement": [NOTHING, *earlier]}, principals=False)["Statement"]
    others = [
        one for one in there["Statement"] if one.get("Sid") not in sids and one not in replaced
    ]
    document = canonical.policy({"Statement": [*others, *own["Statement"]]}, principals=False)
    return {**values, "policy": document, "guard": guard}
