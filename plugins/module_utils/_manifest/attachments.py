# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An account's own entry and its entry in policy_attachments make one list of policies.

Applied one after the other, each would detach the policies of the other.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from .._engine.canonical import stored_name
from .._engine.model import Wanted
from .._resources.group import GROUP
from .._resources.policy_attachment import POLICY_ATTACHMENT
from .._resources.user import USER


def joined(desired: Sequence[Wanted]) -> tuple[list[Wanted], list[str]]:
    """Move attachments into the entries that list the same account's policies. Add the errors."""
    result = dict(enumerate(desired))
    holders = {
        (wanted.resource.kind, wanted.name): place
        for place, wanted in result.items()
        if wanted.resource in (USER, GROUP) and wanted.present and "policies" in wanted.values
    }
    problems = []
    for place, attachment in enumerate(desired):
        kind, _colon, name = attachment.name.partition(":")
        home = holders.get((kind, stored_name(name)))
        if attachment.resource is not POLICY_ATTACHMENT or home is None:
            continue
        holder = result[home]
        own = set(map(stored_name, holder.values["policies"]))
        named = set(map(stored_name, attachment.values.get("policies", own)))
        if not attachment.present and own & named:
            problems.append(
                f"{attachment.subject}: state: absent detaches {', '.join(sorted(own & named))}, "
                f"which {holder.subject} lists: remove the policy there, or remove this entry"
            )
        elif attachment.present and "policies" in attachment.values:
            values = {**holder.values, "policies": sorted(own | named)}
            result[home] = replace(holder, values=values)
            del result[place]
    return list(result.values()), problems
