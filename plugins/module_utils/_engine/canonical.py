# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare forms: two values that mean the same have the same canonical form, whoever wrote them."""

from __future__ import annotations

import ipaddress
import json
import re
from collections.abc import Collection, Iterator, Mapping
from datetime import date, datetime, timezone
from decimal import Decimal
from typing import Any, Callable

from .._api import limits
from .._api.errors import NotPossible

VERSION = "2012-10-17"
_UNITS = {"": 1, "b": 1}
for _power, _letter in enumerate("kmgtp", start=1):
    # 10G means 10GB to mc.
    _UNITS[_letter] = _UNITS[f"{_letter}b"] = 1000**_power
    _UNITS[f"{_letter}ib"] = _UNITS[f"{_letter}i"] = 1024**_power
# Where texts that say how to connect have a password: an address, PostgreSQL's list of settings or
# an address with them, and MySQL's user:password@tcp(host:3306)/database.
_PASSWORDS = (
    re.compile(r"//[^/\s@]*:([^/\s@]+)@"),
    re.compile(r"(?:^|[\s?&;])(?:ssl)?password\s*=\s*('(?:[^'\\]|\\.)+'|[^\s&;']+)", re.IGNORECASE),
    re.compile(r"^(?!arn:)[^\s/:@]*:(.+)@\w*[(/]"),
)
_TAG = re.compile(r"[a-zA-Z0-9+\-._:/@ =]+")
_STATEMENT = ("Sid", "Effect", "Principal", "Action", "Resource", "NotResource", "Condition")


def size(value: Any) -> int:
    """Bytes from a number or from text such as 10GiB (1024) and 10GB (1000)."""
    match = re.fullmatch(r"\s*(\d+(?:\.\d+)?)\s*([a-zA-Z]*)\s*", str(value))
    unit = _UNITS.get(match[2].lower()) if match else None
    if match is None or unit is None:
        raise NotPossible(
            f"{value!r} is not a size: write bytes, or a number with KiB, MiB, GiB, TiB, KB, MB, "
            "GB or TB"
        )
    count = Decimal(match[1]) * unit
    if unit == 1 and count != int(count):
        raise NotPossible(
            f"{value} is a fraction of a byte: write the unit behind it, such as {value}GiB"
        )
    return int(count)


def has_password(written: str) -> bool:
    """Whether a text that says how to connect has a password in it."""
    return any(form.search(written) for form in _PASSWORDS)


def passwords(value: Any) -> list[str]:
    """The passwords in all texts of a value that say how to connect, at any depth."""
    if isinstance(value, str):
        if "@" not in value and "assword" not in value:
            return []
        return [found.strip("'") for form in _PASSWORDS for found in form.findall(value)]
    # Plain types: to ask tens of thousands of values for a Mapping costs more than all the rest.
    if isinstance(value, dict):
        value = value.values()
    elif not isinstance(value, (list, tuple)):
        return []
    return [password for item in value for password in passwords(item)]


def text(value: Any) -> str:
    """Text of a scalar from YAML where a number, a date or a truth value makes sense, too."""
    if isinstance(value, bool):
        return "true" if value else "false"
    return str(value)


class Digits(str):
    """The text of a whole number that stands where only text makes sense.

    Nobody can see any more whether 83 was written as 00123, so the user is told: see digits().
    """


def words(value: Any) -> str:
    """The text where only text makes sense. Refuses what YAML may have made another text of."""
    if isinstance(value, str):
        if not value.isascii() and re.search("[\ud800-\udfff]", value):
            raise NotPossible("it has letters that are not in UTF-8")
        return value
    if isinstance(value, bool):
        what = "an unquoted yes, no, on, off, true or false is a truth value"
    elif isinstance(value, int):
        return Digits(value)
    elif isinstance(value, float):
        what = "an unquoted number with a point loses its last zeros"
    elif isinstance(value, date) and not isinstance(value, datetime):
        return value.isoformat()
    elif isinstance(value, date):
        what = "an unquoted time is written in another way"
    elif value is None:
        raise NotPossible('it is empty: write the text, or "" for an empty one')
    else:
        raise NotPossible("it is a list or a dictionary, and should be text")
    raise NotPossible(f"{what}, and this should be text: write it in quotes")


def digits(value: Any, place: str = "") -> Iterator[str]:
    """Each whole number that was taken for text in a canonical value, with its place."""
    # A wish for rules also has those that should go.
    value = getattr(value, "rules", value)
    if isinstance(value, Digits):
        yield f"{place} {value}"
    elif isinstance(value, dict):
        for name, item in value.items():
            yield from digits(item, f"{place} {name}".lstrip())
    elif isinstance(value, (list, tuple)):
        for item in value:
            yield from digits(item, place)


def located(place: object, function: Callable[..., Any], *arguments: Any) -> Any:
    """What the function returns. A problem begins with the place that it is about."""
    try:
        return function(*arguments)
    except NotPossible as problem:
        raise NotPossible(f"{place}: {problem.reason}") from None


def only_keys(value: Mapping[Any, Any], known: Collection[str]) -> None:
    """Raise NotPossible if a dictionary has other keys than these."""
    unknown = sorted(text(key) for key in value if key not in known)
    if unknown:
        raise NotPossible(f"unknown key {', '.join(unknown)}: use {', '.join(known)}")


def tags(value: Mapping[str, Any] | None) -> dict[str, str | None]:
    """Tags of a bucket; a null value asks for the tag's removal.

    The server's own rules for what a tag may hold.
    """
    given = value or {}
    filled = tag_texts({name: item for name, item in given.items() if item is not None})
    result = {**{text(name): None for name, item in given.items() if item is None}, **filled}
    for name, content in result.items():
        problem = limits.TAG_KEY.problem(name) or limits.TAG_VALUE.problem(content or "")
        if not _TAG.fullmatch(f"{name}{content or ''}"):
            problem = "keys and values have letters, digits, spaces and + - . _ : / @ ="
        if problem:
            raise NotPossible(f"tag {name!r}: {problem}")
    return dict(sorted(result.items()))


def tag_texts(value: Mapping[str, Any]) -> dict[str, str]:
    """Tags that all have a value."""
    return {text(name): located(f"tag {name}", words, item) for name, item in value.items()}


def names(value: Any) -> list[str]:
    """A set of names as a sorted list."""
    return sorted({words(item) for item in value or []})


def stored_name(name: str) -> str:
    """The name of a policy, user, group or access key as the server stores it: as a clean path.

    So /team and team are one policy. The server itself rejects a name with "..".
    """
    if "/" not in name:
        return name
    return "/".join(part for part in name.split("/") if part not in ("", ".")) or name


def moment(value: Any) -> str:
    """An instant as 2030-01-31T12:00:00Z; empty for none. A time without a zone is UTC."""
    written = text(value).strip()
    if not written:
        return ""
    try:
        parsed = datetime.fromisoformat(re.sub(r"[zZ]$", "+00:00", re.sub(r"\.\d+", "", written)))
    except ValueError:
        raise NotPossible(f"{value!r} is not a time: write it as 2030-01-31T12:00:00Z") from None
    if parsed.tzinfo is None:
        parsed = parsed.replace(tzinfo=timezone.utc)
    return parsed.astimezone(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def policy(document: Mapping[str, Any] | None, principals: bool) -> dict[str, Any]:
    """A policy document in canonical form; empty when there is none.

    Order of statements, of list members and of keys means nothing; one string and a list of it are
    the same; a missing Version is the only one there is; values of conditions are text, in the form
    in which the server answers them. Of statements that differ in their Sid only, the server keeps
    the first.
    principals: true for the policy of a bucket, false for one of IAM, which has none.
    """
    if not document:
        return {}
    named = {text(name): content for name, content in document.items()}
    fields = {"ID" if name.upper() == "ID" else name: item for name, item in named.items()}
    kept: dict[str, dict[str, Any]] = {}
    for item in _statements(fields):
        statement = _statement(item, principals)
        kept.setdefault(_sorted_json({**statement, "Sid": ""}), statement)
    result: dict[str, Any] = {"Version": text(fields.get("Version") or VERSION)}
    if fields.get("ID"):
        result["ID"] = located("ID", words, fields["ID"])
    result["Statement"] = sorted(kept.values(), key=_sorted_json)
    return result


def _sorted_json(value: Any) -> str:
    return json.dumps(value, sort_keys=True)


def wanted_policy(document: Mapping[str, Any] | None, principals: bool) -> dict[str, Any]:
    """The canonical form of a document that someone wishes for.

    Refuses what the server rejects or would drop silently.
    """
    fields = {text(name): content for name, content in (document or {}).items()}
    unknown = sorted(
        name for name in fields if name not in ("Version", "Statement") and name.upper() != "ID"
    )
    if unknown:
        raise NotPossible(f"the policy has unknown keys: {', '.join(unknown)}")
    version = fields.get("Version")
    if version and str(version) != VERSION:
        raise NotPossible(f"the policy's Version is {VERSION}, the only one there is: {version}")
    statements = _statements(fields)
    if fields and not statements:
        raise NotPossible("the policy has no Statement")
    for number, statement in enumerate(statements, start=1):
        located(f"statement {number}", _check, statement, principals)
    return policy(fields, principals)


def _check(statement: Any, principals: bool) -> None:
    if not isinstance(statement, Mapping):
        raise NotPossible("every Statement of a policy is a dictionary")
    if "NotAction" in statement:
        raise NotPossible(
            "NotAction is not usable: this server stores it and can then no longer read the policy"
        )
    if "Principal" in statement and not principals:
        raise NotPossible("a policy of IAM has no Principal: this server would drop it silently")
    unknown = sorted({text(name) for name in statement} - set(_STATEMENT))
    if unknown:
        raise NotPossible(
            "a statement of the policy has unknown keys, which this server drops silently: "
            f"{', '.join(unknown)}"
        )
    if statement.get("Effect") not in ("Allow", "Deny"):
        raise NotPossible(f"Effect is Allow or Deny, not {statement.get('Effect')!r}")
    if not _texts(statement, "Action"):
        raise NotPossible("every Statement of a policy needs an Action")
    if principals and not _principal(statement)["AWS"]:
        raise NotPossible("every Statement of a bucket's policy needs a Principal, * for everyone")
    if isinstance(statement.get("Principal"), Mapping):
        located("Principal", only_keys, statement["Principal"], ["AWS"])
    # What is wrong inside of its keys.
    _statement(statement, principals)


def _statements(fields: Mapping[str, Any]) -> list[Any]:
    return list(_listed(fields.get("Statement") or []))


def _statement(statement: Mapping[str, Any], principals: bool) -> dict[str, Any]:
    result: dict[str, Any] = {}
    if statement.get("Sid"):
        result["Sid"] = located("Sid", words, statement["Sid"])
    result["Effect"] = text(statement.get("Effect", ""))
    if principals:
        result["Principal"] = _principal(statement)
    result["Action"] = _texts(statement, "Action")
    for name in ("Resource", "NotResource"):
        if statement.get(name):
            result[name] = sorted({_resource(item) for item in _texts(statement, name)})
    condition = _condition(statement.get("Condition"))
    if condition:
        result["Condition"] = condition
    return result


def _texts(statement: Mapping[str, Any], name: Any, convert: Callable[[Any], str] = words) -> Any:
    """The texts of a list, or of one value, or of none. A problem names their key."""
    value = statement.get(name)
    if value is None:
        return []
    return sorted({located(name, convert, item) for item in _listed(value)})


def _listed(value: Any) -> list[Any] | tuple[Any, ...]:
    return value if isinstance(value, (list, tuple)) else [value]


def _principal(statement: Mapping[str, Any]) -> dict[str, list[str]]:
    value = statement.get("Principal")
    if isinstance(value, Mapping):
        return {"AWS": _texts(value, "AWS")}
    return {"AWS": _texts(statement, "Principal")}


def _resource(value: str) -> str:
    # The server answers "**" to "*".
    return "*" if value == "**" else value


def _condition(value: Any) -> dict[str, dict[str, list[str]]]:
    if not value:
        return {}
    if not isinstance(value, Mapping):
        raise NotPossible(f"Condition: it is a dictionary of operators, not {value!r}")
    return {
        text(operator): located(
            f"Condition: {operator}", _compared, text(operator), value[operator]
        )
        for operator in sorted(value, key=text)
    }


def _compared(operator: str, keys: Any) -> dict[str, list[str]]:
    """What one operator of a condition compares."""
    if not isinstance(keys, Mapping) or not keys:
        raise NotPossible(
            "an operator has its keys indented under it, such as {StringEquals: {s3:prefix: home/}}"
        )
    convert, single = _converter(operator)
    result = {text(key): _texts(keys, key, convert) for key in sorted(keys, key=text)}
    for key, values in result.items():
        if not values or (single and len(values) > 1):
            raise NotPossible(f"{key}: it needs {'one value only' if values else 'a value'}")
    return result


def _converter(operator: str) -> tuple[Callable[[Any], str], bool]:
    """What brings a value of this operator into the server's form, and whether it has only one."""
    plain = operator.rpartition(":")[2]
    if plain.startswith("Date"):
        return _instant, True
    if plain.startswith("Numeric"):
        return _number, True
    if plain in ("Bool", "Null"):
        return _truth, True
    return (_network if plain in ("IpAddress", "NotIpAddress") else words), False


def _instant(value: Any) -> str:
    if value in (None, ""):
        raise NotPossible("it is empty, and should be a time such as 2030-01-31T12:00:00Z")
    return moment(value)


def _number(value: Any) -> str:
    if not re.fullmatch(r"\s*[-+]?\d+\s*", text(value)):
        raise NotPossible(f"{value!r} is no whole number")
    return str(int(value))


def _network(value: Any) -> str:
    try:
        return str(ipaddress.ip_network(words(value).strip(), strict=False))
    except ValueError:
        return words(value)


def _truth(value: Any) -> str:
    written = text(value).lower()
    if written not in ("true", "false"):
        raise NotPossible(f"{value!r} is neither true nor false")
    return written
