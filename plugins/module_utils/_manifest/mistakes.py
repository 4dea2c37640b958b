# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Explain why Ansible's argument validation rejects a manifest entry: one message per mistake.

Ansible reports a misspelt required key twice, and names neither the list entry nor a fix.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from difflib import get_close_matches
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from .._engine.validation import MAX_NAME


def mistakes(spec: Mapping[str, Any], entry: Mapping[str, Any]) -> Iterator[str]:
    """Yield the errors of an entry whose structure `validation.understood` has accepted."""
    aliases = {name for option in spec.values() for name in option.get("aliases", ())}
    unknown = [str(key) for key in entry if key not in spec and key not in aliases]
    for key in unknown:
        # YAML reads {secret_key:abc} as one key, so hide what follows the option's name.
        shown = re.sub(r"(?s)([:= ]).+", r"\1...", key[:MAX_NAME])
        yield f"unknown key {shown}: {_advice(shown, spec)}"
    for name, option in spec.items():
        if name in entry:
            yield from (f"{name}: {found}" for found in _of_value(name, option, entry[name]))
        elif option.get("required") and not unknown:
            # An unknown key may be this one, misspelt.
            yield f"{name} is missing: add it"


def _of_value(name: str, option: Mapping[str, Any], value: Any) -> Iterator[str]:
    errors = ArgumentSpecValidator({name: option}).validate({name: value}).error_messages
    if not errors:
        return
    inner, choices = option.get("options"), option.get("choices")
    items = value if isinstance(value, list) else [value]
    if inner:
        for number, item in enumerate(items, start=1):
            place = f"entry {number}: " if items is value else ""
            yield from (place + found for found in mistakes(inner, item))
    elif option.get("no_log"):
        yield "the value is not valid: use a string in quotes"
    elif choices:
        for item in (item for item in items if item not in choices):
            yield f"{item!r} is not valid: {_advice(str(item), choices)}"
    elif option.get("type") == "bool":
        yield f"{value!r} is not valid: use true or false"
    else:
        yield errors[0]


def _advice(written: str, valid: Iterable[Any]) -> str:
    names = [str(name) for name in valid]
    close = get_close_matches(written, names, n=1, cutoff=0.75)
    # `disabled` is close to `enabled`, but no typo of it.
    if close and close[0][0].lower() == written[0].lower():
        return f"did you mean {close[0]}?"
    return f"use one of {', '.join(names)}"
