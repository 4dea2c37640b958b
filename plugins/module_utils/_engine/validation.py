# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Options as people write them, before Ansible makes text of whatever it finds.

It would turn an unquoted no into "False", and an empty item of a list into "None".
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
    """Ansible's type str, for an option that also takes a number or a date."""


VALUE = Loose("str")


def understood(
    resource: Resource, written: Mapping[str, Any], renamed: bool = False
) -> tuple[dict[str, Any], list[str]]:
    """The options of one object as Ansible should get them, and what is wrong with them.

    A problem names the object. renamed: the options have the names that they have in the module.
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
    """The options of a spec that are there, without those that are empty and not needed."""
    others = {name: option for option in spec.values() for name in option.get("aliases", ())}
    options = [(name, option) for name, option in {**spec, **others}.items() if name in found]
    for name, option in options:
        if found[name] is None and not option.get("required"):
            del found[name]
    return [(name, option) for name, option in options if name in found]


def _option(value: Any, option: Mapping[str, Any], exact: bool = False) -> Any:
    """A value for an option of this spec. exact: the value decides which object it is."""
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
        raise NotPossible("it should be one value, and no list or dictionary")
    # Ansible has classes of its own for what stands in a file.
    whole = (isinstance(value, int) and not isinstance(value, bool)) or (
        isinstance(value, float) and value.is_integer()
    )
    if kind == "int" and not whole and not isinstance(value, str):
        raise NotPossible("it should be a whole number")
    if kind == "bool" and isinstance(value, date):
        raise NotPossible("it is a date, and should be true or false")
    of_text = kind in ("str", "jsonarg") and "choices" not in option
    return _word(value, exact) if of_text and not isinstance(kind, Loose) else value


def _word(value: Any, exact: bool) -> str:
    found = words(value)
    if exact and isinstance(found, Digits):
        raise NotPossible(
            "it is a number, and nobody can see whether there were zeros in front of it: write it "
            "in quotes, or add | string to its template"
        )
    return found


def _dictionary(value: Any, options: Mapping[str, Any] | None, exact: bool) -> Any:
    """A dictionary of these options, or of anything; exact: of secrets."""
    if isinstance(value, str):
        text = decoded(value).strip()
        with contextlib.suppress(ValueError):
            json.loads(text, object_pairs_hook=_distinct)
        try:
            value = check_type_dict(text)
        except TypeError:
            # What is wrong with the JSON.
            value = from_json(text) if text[:1] == "{" else None
    if not isinstance(value, Mapping):
        raise NotPossible("it should be a dictionary: see the indentation")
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
        raise NotPossible("it should be a list: begin each entry with a dash")
    return value


def listed(value: Any) -> list[Any]:
    """The items of a list of texts, which may also be written as "a, b"."""
    if isinstance(value, str):
        return [item.strip() for item in value.split(",") if item.strip()]
    if isinstance(value, Mapping):
        raise NotPossible("it is a dictionary, and should be a list of texts")
    return list(value) if isinstance(value, (list, tuple)) else [value]


def decoded(text: str) -> str:
    """The text of a file that Ansible has read as UTF-8, whatever it is.

    Of a file in another encoding the text has surrogates, which stand for its bytes, or zeros.
    """
    foreign = re.search("[\0\udc80-\udcff]", text)
    if foreign is None:
        return text.removeprefix("\ufeff")
    content = text.encode("utf-8", "surrogateescape")
    for mark, encoding, size in _ENCODINGS:
        if re.match(mark, content, re.DOTALL):
            # Ansible takes off the last line feed, which may be a part of a character only.
            whole = content + b"\n" * (-len(content) % size)
            return whole.decode(encoding, "replace").removeprefix("\ufeff")
    line = text.count("\n", 0, foreign.start()) + 1
    raise NotPossible(
        f"line {line}: this is not in UTF-8, but perhaps in a code page of Windows. Open the file "
        "in an editor, and save it in UTF-8"
    )


# How a file begins, its encoding, and the bytes of a character: a mark, or a zero beside the first
# letter. The mark of UTF-32 begins with that of UTF-16.
_ENCODINGS = (
    (rb"\xff\xfe\0\0", "utf-32-le", 4),
    (rb"\0\0\xfe\xff", "utf-32-be", 4),
    (rb"\xff\xfe|[^\0]\0", "utf-16-le", 2),
    (rb"\xfe\xff|\0[^\0]", "utf-16-be", 2),
)


def _distinct(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """A dictionary of JSON. Of a key that it has twice, the first value would be dropped."""
    result = dict(pairs)
    if len(result) < len(pairs):
        twice = Counter(key for key, _value in pairs).most_common(1)[0][0]
        raise NotPossible(f"the JSON has the key {twice} twice in one place: remove one")
    return result


def unwrapped(value: Any, key: str, beside: Sequence[str] = ()) -> Any:
    """The rules that other tools export under this key; any other value as it is.

    beside: further keys that such an export may have.
    """
    if not isinstance(value, Mapping) or key not in value:
        return value
    only_keys(value, [key, *beside])
    return value[key]


def from_json(value: Any) -> Any:
    """What a text in JSON holds, as the lookup file returns it; any other value as it is."""
    if not isinstance(value, str):
        return value
    try:
        return json.loads(decoded(value), object_pairs_hook=_distinct)
    except ValueError as error:
        raise NotPossible(f"it is text, and no JSON: {error}") from None
