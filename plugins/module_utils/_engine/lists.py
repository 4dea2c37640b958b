# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A list that is given is the whole list, unless its `*_authoritative` option is false."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from .._common import denies
from .state import Plan

AUTHORITATIVE = {"type": "bool", "default": True}


def is_whole(options: Mapping[str, Any], authoritative: str) -> bool:
    """Whether unlisted entries are removed. Internal callers pass no defaults, so None is true."""
    return options.get(authoritative) is not False


def removed_entries(plan: Plan) -> dict[str, list[str]]:
    """Name the entries that a plan removes from an object that stays, by option."""
    found = {}
    for option, after in plan.after.items():
        before = plan.before.get(option)
        if before != after and (isinstance(before, list) or option == "tags"):
            staying = set(map(_label, after or ()))
            found[option] = [name for name in map(_label, before or ()) if name not in staying]
        elif before != after and option == "policy":
            kept = _denials(after)
            found[option] = [name for name in _denials(before) if name not in kept]
    return {option: names for option, names in found.items() if names}


def _denials(policy: Any) -> list[str]:
    """Name the Deny statements of a bucket policy, because their removal opens the bucket."""
    statements = denies.binding(policy) if isinstance(policy, Mapping) else []
    return [json.dumps(one, sort_keys=True) for one in statements if "Principal" in one]


def _label(entry: Any) -> str:
    """Return an entry's name. A rule without an id is known by its content."""
    if not isinstance(entry, Mapping):
        return str(entry)
    content = {name: value for name, value in entry.items() if name not in ("id", "target")}
    return entry.get("id") or entry.get("name") or json.dumps(content, sort_keys=True)
