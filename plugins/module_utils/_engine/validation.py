# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The one reader of all module options and manifest entries. It runs before Ansible's validation.

Ansible would take a null for an option that is left out, "" for a list, an unquoted no for "False",
and Python's syntax for JSON.
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, Callable

from ansible.module_utils.common.validation import check_type_dict

from .._api.errors import NotPossible
from .._api.limits import LARGEST
from .canonical import Digits, located, only_keys, words
from .documents import from_json
from .resource import Resource


class Loose(str):
    """Marks an option of type "str" that also accepts an unquoted number or date."""


VALUE = Loose("str")
# Add this to the spec of a filter, or of any option whose empty value would silently mean more.
FILLED: dict[str, Any] = {"context": {"filled": True}}
# Add this to the spec of a list whose items can contain commas, so that no string is split.
UNSPLIT: dict[str, Any] = {"context": {"unsplit": True}}
# The longest path that the server can store a name under.
MAX_NAME = 4096
NULL = (
    "the value is null: give one, or leave the option out. YAML takes an unquoted value that "
    "begins with # for a comment"
)


def checked(
    spec: Mapping[str, Any],
    written: Mapping[str, Any],
    translate: Mapping[str, Callable[[Any], Any]] | None = None,
    key: str = "",
) -> tuple[dict[str, Any], list[str]]:
    """Validate the options that `spec` has. Return all options, cleaned, and a list of errors.

    translate: converts other tools' formats, by option. key: the option that names the object.
    """
    found, problems = dict(written), []
    for name, option in _given(spec, written):
        try:
            located(name, _present, found[name], option)
            if name == "id" and len(str(found[name])) > MAX_NAME:
                raise NotPossible(f"id has {len(str(found[name])):,} characters: use a short one")
            # The id of a rule can be empty: other clients write rules without one.
            if name == key or (option.get("required") and name != "id"):
                located(name, _named, found[name], option)
            if translate and name in translate:
                found[name] = located(name, translate[name], found[name])
            found[name] = located(name, _option, found[name], option, name == key)
        except NotPossible as problem:
            problems.append(problem.reason)
    return found, problems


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
    name = str(written.get(key) or "without a name")
    if len(name) > MAX_NAME:
        return dict(written), [
            f"{resource.kind} {name[:40]}...: {key} has {len(name):,} characters: use a short name"
        ]
    spec = resource.spec(renamed)
    found, problems = checked(spec, written, translate, key)
    return found, [f"{resource.kind} {name}: {one}" for one in problems + _cut(spec, written)]


def _given(spec: Mapping[str, Any], written: Mapping[str, Any]) -> list[tuple[str, Any]]:
    """Return the name and argument spec of each option that the user wrote."""
    others = {name: option for option in spec.values() for name in option.get("aliases", ())}
    return [(name, option) for name, option in {**spec, **others}.items() if name in written]


def _cut(spec: Mapping[str, Any], written: Mapping[str, Any]) -> list[str]:
    """Find a secret that YAML cut at a comma. The rest is a key, which Ansible would print."""
    given = dict(_given(spec, written))
    return [
        f"{name}: a key without a value follows it: if the secret has a comma, put it in quotes"
        for name, following in zip(written, list(written)[1:])
        if given.get(name, {}).get("no_log") and following not in given
        if written[following] is None
    ]


def run_together(written: Mapping[Any, Any]) -> list[str]:
    """Find a key and value that YAML took for one key. Ansible would print it, also a secret."""
    return [
        f"unknown key {str(key).partition(':')[0]}:...: put a space after the colon"
        for key, value in written.items()
        if value is None and ":" in str(key)
    ]


def _present(value: Any, option: Mapping[str, Any]) -> None:
    """Reject what an unset variable, a lost value or an empty file leaves."""
    if value is None:
        raise NotPossible(NULL)
    if option.get("context", {}).get("filled") and value in ("", [], {}):
        raise NotPossible("the value is empty: give one, or leave the option out")
    none = {"list": "[]", "dict": "{}"}.get(option.get("type", ""))
    if none and isinstance(value, str) and not value.strip("\ufeff \t\r\n"):
        raise NotPossible(
            f"the value is an empty string or file: give its content, or write {none} for none"
        )


def _named(value: Any, option: Mapping[str, Any]) -> None:
    """Reject a name that would address another object, and leave the intended one to pruning."""
    if value == "":
        raise NotPossible("the value is empty: give one")
    if isinstance(value, str) and value.endswith(",") and not option.get("no_log"):
        raise NotPossible("the value ends with a comma: remove it")


def _option(value: Any, option: Mapping[str, Any], exact: bool = False) -> Any:
    """Validate one option value against its argument spec.

    exact: reject unquoted numbers, because the value is a name that must keep all its digits.
    """
    kind, inner = option.get("type", "str"), option.get("options")
    exact = exact or bool(option.get("no_log"))
    if value is None:
        raise NotPossible(NULL)
    if kind == "dict":
        return _dictionary(value, inner, exact)
    if kind == "list" and inner is not None:
        return [
            located(f"entry {number}", _dictionary, entry, inner, False)
            for number, entry in enumerate(_entries(value), start=1)
        ]
    if kind == "list" and option.get("elements") == "str":
        return _words(value, option, exact)
    if kind == "raw" or (kind in ("json", "jsonarg") and isinstance(value, Mapping)):
        return value
    if isinstance(value, (Mapping, list, tuple)):
        raise NotPossible("expected a single value, got a list or a dictionary")
    if kind == "int":
        return _count(value)
    if kind == "bool" and isinstance(value, date):
        raise NotPossible("expected true or false, got a date")
    of_text = kind in ("str", "jsonarg") and "choices" not in option
    return _word(value, exact) if of_text and not isinstance(kind, Loose) else value


def _count(value: Any) -> Any:
    """Reject a number that has two readings: 1.000 is also a thousand, and 0365 is also 245."""
    written = str(value).strip()
    if isinstance(value, (int, str)) and re.fullmatch("[-+]?(0|[1-9][0-9]*)", written):
        if abs(int(written[:40])) > LARGEST:
            raise NotPossible(
                f"{written[:40]} is more than the server can count: use a smaller number, or "
                "leave the option out"
            )
        return value
    if isinstance(value, float):
        raise NotPossible(
            f"expected an integer, got {value}: write it without a point, or add the filter "
            "`| int` to its Jinja expression"
        )
    if not isinstance(value, str):
        raise NotPossible(f"expected an integer, got {value}")
    zero = " without a leading zero" if re.match("[-+]?0[0-9]", written) else ""
    raise NotPossible(f"{written[:40]!r} is not valid: use an integer{zero}")


def _words(value: Any, option: Mapping[str, Any], exact: bool) -> list[str]:
    """Validate a list of strings. A string such as "a, b" is split at the commas."""
    if isinstance(value, Mapping):
        raise NotPossible("expected a list of strings, got a dictionary")
    unsplit = option.get("context", {}).get("unsplit")
    if isinstance(value, str) and "," in value:
        if unsplit:
            raise NotPossible(
                'a string with a comma can be one item or several: write a list, as in ["a, b"] '
                'or ["a", "b"]'
            )
        value = [item.strip() for item in value.split(",")]
    items = [
        _word(item, exact) for item in (value if isinstance(value, (list, tuple)) else [value])
    ]
    for number, item in enumerate(items, start=1):
        if not item or (item.endswith(",") and not unsplit):
            raise NotPossible(f"item {number} is empty or ends with a comma: correct the list")
    return items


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
        value = _parsed(value)
    if not isinstance(value, Mapping):
        raise NotPossible("expected a dictionary: check the indentation")
    found = _secrets(value) if exact and options is None else value
    found, problems = checked(options or {}, found)
    problems += _cut(options, found) + run_together(found) if options else []
    if problems:
        raise NotPossible(problems[0])
    return found


def _secrets(given: Mapping[str, Any]) -> dict[str, str]:
    """Validate secrets by key. A key without a value can be a part of one, so it is not named."""
    for number, item in enumerate(given.values(), start=1):
        if item is None:
            raise NotPossible(
                f"key {number} has no value: put a space after its colon, and a secret with a "
                'comma in quotes. To remove a secret, write ""'
            )
    return {name: located(name, _word, item, True) for name, item in given.items()}


def _parsed(text: str) -> Any:
    """Parse a string that stands for a dictionary: Ansible's line of key=value pairs, or JSON."""
    if re.match(r"\s*[\w.-]+=", text):
        with contextlib.suppress(TypeError):
            return check_type_dict(text)
    return from_json(text) if re.search(r"[{\n]", text) else None


def _entries(value: Any) -> list[Any]:
    value = from_json(value)
    keys = sorted(map(str, value)) if isinstance(value, Mapping) else []
    if "status" in keys:
        raise NotPossible(
            "this is mc's output with --json, which wraps the rules: leave out --json"
        )
    if keys and all(key[:1].isupper() for key in keys):
        raise NotPossible(
            f"this option does not take S3's format ({', '.join(keys)[:200]}): write a list with "
            "the option's own keys. oracle1.minio.manifest_info exports a bucket in that form"
        )
    if not isinstance(value, list):
        raise NotPossible("expected a list: start each entry with a dash")
    return value


def unwrapped(value: Any, key: str, beside: Sequence[str] = ()) -> Any:
    """Extract the list of rules from JSON that mc or the AWS CLI exported: {"Rules": [...]}.

    key: the key that holds the list. A value without that key is returned unchanged.
    beside: other top-level keys that the export may have.
    """
    if not isinstance(value, Mapping) or key not in value:
        return value
    only_keys(value, [key, *beside])
    if not isinstance(value[key], list):
        raise NotPossible(f"{key}: expected a list")
    return value[key]
