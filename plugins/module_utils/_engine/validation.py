# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate raw options before Ansible's type coercion hides mistakes.

Ansible would turn an unquoted no into "False", and an empty list item into "None".
"""

from __future__ import annotations

import contextlib
import json
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from ansible.module_utils.common.validation import check_type_dict

from .._api.errors import NotPossible
from .canonical import Digits, located, only_keys, words
from .resource import Resource


class Loose(str):
    """Marks an option of type "str" that also accepts an unquoted number or date."""


VALUE = Loose("str")


def understood(
    resource: Resource, written: Mapping[str, Any], renamed: bool = False
) -> tuple[dict[str, Any], list[str]]:
    """Validate a resource's options before Ansible converts their types.

    Return the cleaned options and a list of errors.

    Each error names the object. renamed: the options use the module's names, not the manifest's.
    """
    names = resource.renamed if renamed else {}
    key = names.get(resource.key, resource.key)
    translate = {names.get(item.name, item.name): item.translate for item in resource.fields}
    found, problems = dict(written), []
    subject = f"{resource.kind} {written.get(key) or 'without a name'}"
    for name, option in _given(resource.spec(renamed), found):
        try:
            if name in translate:
                found[name] = located(name, translate[name], found[name])
            found[name] = located(name, _option, found[name], option, name == key)
        except NotPossible as problem:
            problems.append(f"{subject}: {problem.reason}")
    return found, problems


def _given(spec: Mapping[str, Any], found: dict[str, Any]) -> list[tuple[str, Any]]:
    """Return the name and argument spec of each option that the user set in `found`.

    Optional options that are null are deleted from `found`.
    """
    others = {name: option for option in spec.values() for name in option.get("aliases", ())}
    options = [(name, option) for name, option in {**spec, **others}.items() if name in found]
    for name, option in options:
        if found[name] is None and not option.get("required"):
            del found[name]
    return [(name, option) for name, option in options if name in found]


def _option(value: Any, option: Mapping[str, Any], exact: bool = False) -> Any:
    """Validate one option value against its argument spec.

    exact: reject unquoted numbers, because the value is a name that must keep all its digits.
    """
    kind, inner = option.get("type", "str"), option.get("options")
    exact = exact or bool(option.get("no_log"))
    if value is None:
        return words(value)
    if kind == "dict":
        return _dictionary(value, inner, exact)
    if kind == "list" and inner is not None:
        return [
            located(f"entry {number}", _dictionary, entry, inner, False)
            for number, entry in enumerate(_entries(value), start=1)
        ]
    if kind == "list" and option.get("elements") == "str":
        return [_word(item, exact) for item in listed(value)]
    if kind == "raw" or (kind == "jsonarg" and isinstance(value, Mapping)):
        return value
    if isinstance(value, (Mapping, list, tuple)):
        raise NotPossible("expected a single value, got a list or a dictionary")
    # Whether the value is a whole number. isinstance is needed because Ansible wraps YAML numbers
    # in subclasses of int and float.
    whole = (isinstance(value, int) and not isinstance(value, bool)) or (
        isinstance(value, float) and value.is_integer()
    )
    if kind == "int" and not whole and not isinstance(value, str):
        raise NotPossible(f"expected an integer, got {value}")
    if kind == "bool" and isinstance(value, date):
        raise NotPossible("expected true or false, got a date")
    of_text = kind in ("str", "jsonarg") and "choices" not in option
    return _word(value, exact) if of_text and not isinstance(kind, Loose) else value


def _word(value: Any, exact: bool) -> str:
    found = words(value)
    if exact and isinstance(found, Digits):
        raise NotPossible(
            "the value is a number, so any leading zeros are lost: put it in quotes, or add the "
            "filter `| string` to its Jinja expression"
        )
    return found


def _dictionary(value: Any, options: Mapping[str, Any] | None, exact: bool) -> Any:
    """Validate the value of a dictionary option, and its suboptions if it has any.

    exact: the values are secrets, so reject unquoted numbers.
    """
    if isinstance(value, str):
        text = decoded(value).strip()
        with contextlib.suppress(ValueError):
            json.loads(text, object_pairs_hook=_distinct)
        try:
            value = check_type_dict(text)
        except TypeError:
            # The string is not a valid dictionary. If it looks like JSON, parse it again to raise
            # an error that locates the syntax mistake.
            value = from_json(text) if text[:1] == "{" else None
    if not isinstance(value, Mapping):
        raise NotPossible("expected a dictionary: check the indentation")
    found = dict(value)
    if exact and options is None:
        found = {
            name: None if item is None else located(name, _word, item, True)
            for name, item in value.items()
        }
    for name, option in _given(options or {}, found):
        found[name] = located(name, _option, found[name], option)
    return found


def _entries(value: Any) -> list[Any]:
    value = from_json(value)
    if not isinstance(value, list):
        raise NotPossible("expected a list: start each entry with a dash")
    return value


def listed(value: Any) -> list[Any]:
    """Return the value as a list. A string such as "a, b" is split at the commas."""
    if isinstance(value, str):
        return [item.strip() for item in value.split(",") if item.strip()]
    if isinstance(value, Mapping):
        raise NotPossible("expected a list of strings, got a dictionary")
    return list(value) if isinstance(value, (list, tuple)) else [value]


def decoded(text: str) -> str:
    """Decode file content that Ansible read as UTF-8 but that may be UTF-16 or UTF-32.

    Other encodings show up as NUL characters, or as surrogates in place of the invalid bytes.
    """
    foreign = re.search("[\0\udc80-\udcff]", text)
    if foreign is None:
        return text.removeprefix("\ufeff")
    content = text.encode("utf-8", "surrogateescape")
    for mark, encoding, size in _ENCODINGS:
        if re.match(mark, content, re.DOTALL):
            # Restore the last byte of a multi-byte character if it was 0x0A: Ansible's file lookup
            # strips that byte as a trailing newline.
            whole = content + b"\n" * (-len(content) % size)
            return whole.decode(encoding, "replace").removeprefix("\ufeff")
    line = text.count("\n", 0, foreign.start()) + 1
    raise NotPossible(
        f"line {line}: the file is not valid UTF-8, and may use a Windows code page. Open it in "
        "an editor and save it as UTF-8"
    )


# Encodings to detect, as (pattern of the file's first bytes, encoding, bytes per character). UTF-32
# comes first because its byte order mark starts with that of UTF-16.
_ENCODINGS = (
    (rb"\xff\xfe\0\0", "utf-32-le", 4),
    (rb"\0\0\xfe\xff", "utf-32-be", 4),
    (rb"\xff\xfe|[^\0]\0", "utf-16-le", 2),
    (rb"\xfe\xff|\0[^\0]", "utf-16-be", 2),
)


def _distinct(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """JSON object hook that rejects duplicate keys instead of silently keeping the last value."""
    result = dict(pairs)
    if len(result) < len(pairs):
        twice = Counter(key for key, _value in pairs).most_common(1)[0][0]
        raise NotPossible(f"the JSON has the duplicate key {twice}: remove one")
    return result


def unwrapped(value: Any, key: str, beside: Sequence[str] = ()) -> Any:
    """Extract the list of rules from JSON that mc or the AWS CLI exported: {"Rules": [...]}.

    key: the key that holds the list. A value without that key is returned unchanged.
    beside: other top-level keys that the export may have.
    """
    if not isinstance(value, Mapping) or key not in value:
        return value
    only_keys(value, [key, *beside])
    return value[key]


def from_json(value: Any) -> Any:
    """Parse a string as JSON, for example from the file lookup. Other values pass through."""
    if not isinstance(value, str):
        return value
    try:
        return json.loads(decoded(value), object_pairs_hook=_distinct)
    except ValueError as error:
        raise NotPossible(f"the string is not valid JSON: {error}") from None
