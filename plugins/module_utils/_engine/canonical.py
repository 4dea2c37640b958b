# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Normalize values to a canonical form, so that equivalent values compare as equal."""

from __future__ import annotations

import ipaddress
import json
import re
from collections.abc import Collection, Iterator, Mapping
from datetime import date, datetime, timezone
from decimal import Decimal
from fnmatch import fnmatchcase
from typing import Any, Callable

from .._api import limits
from .._api.errors import NotPossible

VERSION = "2012-10-17"
_UNITS = {"": 1, "b": 1}
for _power, _letter in enumerate("kmgtp", start=1):
    # A unit without the B is decimal, as in the mc client: 10G means 10GB.
    _UNITS[_letter] = _UNITS[f"{_letter}b"] = 1000**_power
    _UNITS[f"{_letter}ib"] = _UNITS[f"{_letter}i"] = 1024**_power
_SPANS = {"ns": 1, "us": 10**3, "\u00b5s": 10**3, "ms": 10**6, "s": 10**9}
_SPANS |= {
    unit: span * 10**9 for unit, span in (("m", 60), ("h", 3600), ("d", 86400), ("w", 604800))
}
_SPAN = rf"(\d+(?:\.\d+)?)({'|'.join(_SPANS)})"
# Patterns for passwords in connection strings: URLs, PostgreSQL's password= parameter (in a
# key/value string or a URL), and MySQL's user:password@tcp(host:3306)/database.
_PASSWORDS = (
    re.compile(r"//[^/\s@]*:([^/\s@]+)@"),
    re.compile(r"(?:^|[\s?&;])(?:ssl)?password\s*=\s*('(?:[^'\\]|\\.)+'|[^\s&;']+)", re.IGNORECASE),
    re.compile(r"^(?!arn:)[^\s/:@]*:(.+)@\w*[(/]"),
)
_TAG = re.compile(r"[a-zA-Z0-9+\-._:/@ =]+")
_STATEMENT = ("Sid", "Effect", "Principal", "Action", "Resource", "NotResource", "Condition")
# What a missing or stray comma leaves in a policy. The server accepts such a Deny, to no effect.
_JOINED = {
    "Principal": ",",
    "Action": r"[,\s]|:.*:",
    **dict.fromkeys(("Resource", "NotResource"), r".arn:(aws|minio):|,\s*$"),
}


def size(value: Any) -> int:
    """Convert a number or a size such as 10GiB (base 1024) or 10GB (base 1000) to bytes."""
    match = re.fullmatch(r"\s*(\d+(?:\.\d+)?)\s*([a-zA-Z]*)\s*", str(value))
    unit = _UNITS.get(match[2].lower()) if match else None
    if match is None or unit is None:
        raise NotPossible(
            f"{value!r} is not a size: use bytes, or a number with KiB, MiB, GiB, TiB, KB, MB, GB "
            "or TB"
        )
    count = decimal(match[1]) * unit
    if unit == 1 and "." in match[1]:
        raise NotPossible(
            f"{value} is not a whole number of bytes: remove the point, or add a unit, "
            f"such as {value}GiB"
        )
    if count > limits.LARGEST:
        raise NotPossible(
            f"{value} is more than the server can count: use less than 8192PiB, or leave the "
            "option out"
        )
    return int(count)


def decimal(written: str) -> Decimal:
    """Parse the number of a size or duration. Reject 1.500, which many read as 1500."""
    if re.fullmatch(r"[1-9]\d{0,2}\.\d{3}", written):
        raise NotPossible(
            f"the point in {written} can be a thousands separator: write "
            f"{written.replace('.', '')}, or use fewer decimal places"
        )
    return Decimal(written)


def nanoseconds(value: Any) -> int:
    """Convert a duration such as 7d10h or 500ms to nanoseconds."""
    written = text(value).strip()
    if written != "0" and not re.fullmatch(f"(?:{_SPAN})+", written):
        raise NotPossible(
            f"{value!r} is not a duration: use numbers without a sign, each with w, d, h, m, s or "
            "ms, such as 7d10h"
        )
    count = int(sum(decimal(number) * _SPANS[unit] for number, unit in re.findall(_SPAN, written)))
    if count > limits.LARGEST:
        raise NotPossible(f"{written} is longer than the server's limit: use at most 290 years")
    return count


def has_password(written: str) -> bool:
    """Whether a URL or connection string contains a password."""
    return any(form.search(written) for form in _PASSWORDS)


def passwords(value: Any) -> list[str]:
    """Return the passwords of all URLs and connection strings in a nested value."""
    if isinstance(value, str):
        if "@" not in value and "assword" not in value:
            return []
        return [found.strip("'") for form in _PASSWORDS for found in form.findall(value)]
    # Test for dict, because the slower isinstance(value, Mapping) would dominate the run time on
    # large manifests.
    if isinstance(value, dict):
        value = value.values()
    elif not isinstance(value, (list, tuple)):
        return []
    return [password for item in value for password in passwords(item)]


def text(value: Any) -> str:
    """Convert a YAML scalar to a string, for options that accept numbers, dates or booleans."""
    if isinstance(value, bool):
        return "true" if value else "false"
    return str(value)


class Digits(str):
    """Marks a string that came from an unquoted YAML integer, so that the user can be warned.

    YAML reads 00123 as 83, so the original text is lost. digits() finds these values for a warning.
    """


def words(value: Any) -> str:
    """Return the value as a string. Reject unquoted values that YAML parsing may have altered."""
    if isinstance(value, str):
        if not value.isascii() and re.search("[\ud800-\udfff]", value):
            raise NotPossible("the value contains characters that are not valid UTF-8")
        return value
    if isinstance(value, bool):
        what = "YAML reads an unquoted yes, no, on, off, true or false as a boolean"
    elif isinstance(value, int):
        return Digits(value)
    elif isinstance(value, float):
        what = "YAML drops trailing zeros from an unquoted decimal number"
    elif isinstance(value, date) and not isinstance(value, datetime):
        return value.isoformat()
    elif isinstance(value, date):
        what = "YAML reformats an unquoted timestamp"
    elif value is None:
        raise NotPossible('the value is null: give a string, or "" for an empty string')
    else:
        raise NotPossible("expected a string, got a list or a dictionary")
    raise NotPossible(f"expected a string, but {what}: put the value in quotes")


def digits(value: Any, place: str = "") -> Iterator[str]:
    """Find the unquoted integers that were converted to strings in a nested option value.

    Yield each one with its key path, for a warning.
    """
    # A bucket's lifecycle, notification and replication options are objects that hold their list of
    # rules in the attribute `rules`. Search that list.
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
    """Call the function, and prefix any NotPossible error with `place`, such as "rule 2"."""
    try:
        return function(*arguments)
    except NotPossible as problem:
        raise NotPossible(f"{place}: {problem.reason}") from None


def only_keys(value: Mapping[Any, Any], known: Collection[str]) -> None:
    """Raise NotPossible if the dictionary has a key that is not in `known`."""
    unknown = sorted(text(key) for key in value if key not in known)
    if unknown:
        raise NotPossible(f"unknown key {', '.join(unknown)}: use {', '.join(known)}")


def tags(value: Mapping[str, Any] | None) -> dict[str, str | None]:
    """Validate bucket tags as MinIO does. A tag whose value is null is marked for removal."""
    given = value or {}
    filled = tag_texts({name: item for name, item in given.items() if item is not None})
    result = {**{text(name): None for name, item in given.items() if item is None}, **filled}
    for name, content in result.items():
        problem = limits.TAG_KEY.problem(name) or limits.TAG_VALUE.problem(content or "")
        if not _TAG.fullmatch(f"{name}{content or ''}"):
            problem = (
                "tag keys and values may only contain letters, digits, spaces and + - . _ : / @ ="
            )
        if problem:
            raise NotPossible(f"tag {name!r}: {problem}")
    return dict(sorted(result.items()))


def tag_texts(value: Mapping[str, Any]) -> dict[str, str]:
    """Convert tag keys and values to strings. Null values are rejected."""
    return {text(name): located(f"tag {name}", words, item) for name, item in value.items()}


def names(value: Any) -> list[str]:
    """Return the names sorted and without duplicates."""
    return sorted({words(item) for item in value or []})


def stored_name(name: str) -> str:
    """Normalize an IAM name as MinIO does: drop leading, trailing and repeated slashes.

    For example, /team and team are the same policy. The server rejects names that contain "..".
    """
    if "/" not in name:
        return name
    return "/".join(part for part in name.split("/") if part not in ("", ".")) or name


def moment(value: Any) -> str:
    """Format a timestamp as 2030-01-31T12:00:00Z, or "" if empty. The default time zone is UTC."""
    written = text(value).strip()
    if not written:
        return ""
    # Only seconds have a fraction. Python would read 12.30 as 12:00.
    whole = re.sub(r"(\d\d:\d\d:\d\d|T\d{6})[.,]\d+", r"\1", written)
    try:
        if re.search("[.,]", whole):
            raise ValueError(whole)
        parsed = datetime.fromisoformat(re.sub(r"[zZ]$", "+00:00", whole))
        parsed = parsed.replace(tzinfo=parsed.tzinfo or timezone.utc).astimezone(timezone.utc)
    except (ValueError, OverflowError):
        raise NotPossible(
            f"{value!r} is not a timestamp: use the format 2030-01-31T12:00:00Z"
        ) from None
    return parsed.isoformat(timespec="seconds").replace("+00:00", "Z")


def policy(document: Mapping[str, Any] | None, principals: bool) -> dict[str, Any]:
    """Return a policy document in canonical form, or {} if there is none.

    Statements, lists and keys are sorted. A single string becomes a list. Version gets its only
    valid value by default. Condition values become strings in the server's format. If statements
    differ only in their Sid, the first is kept, as on the server.

    principals: true for a bucket policy, false for an IAM policy, which has no Principal.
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
    """Validate a user-supplied policy document and return its canonical form.

    Rejects anything that the server would reject or silently drop.
    """
    fields = {text(name): content for name, content in (document or {}).items()}
    unknown = sorted(
        name for name in fields if name not in ("Version", "Statement") and name.upper() != "ID"
    )
    if unknown:
        raise NotPossible(f"the policy has unknown keys: {', '.join(unknown)}")
    version = fields.get("Version")
    if version and str(version) != VERSION:
        raise NotPossible(f"the policy's Version must be {VERSION}, not {version}")
    statements = _statements(fields)
    if fields and not statements:
        raise NotPossible("the policy has no Statement")
    for number, statement in enumerate(statements, start=1):
        located(f"statement {number}", _check, statement, principals)
    return policy(fields, principals)


def covers(statement: Mapping[str, Any], action: str) -> bool:
    """Whether a normalized statement applies to an action, such as s3:GetObject."""
    patterns = statement.get("NotAction") or statement.get("Action", ())
    return any(fnmatchcase(action, one) for one in patterns) != ("NotAction" in statement)


def _check(statement: Any, principals: bool) -> None:
    if not isinstance(statement, Mapping):
        raise NotPossible("each Statement of a policy must be a dictionary")
    if "NotAction" in statement:
        raise NotPossible(
            "NotAction is not supported, because only the default build can read such a policy: "
            "list the actions in Action"
        )
    if "Principal" in statement and not principals:
        raise NotPossible(
            "an IAM policy must not have a Principal: the server would silently drop it"
        )
    unknown = sorted({text(name) for name in statement} - set(_STATEMENT))
    if unknown:
        raise NotPossible(
            "the statement has unknown keys, which the server would silently drop: "
            f"{', '.join(unknown)}"
        )
    if statement.get("Effect") not in ("Allow", "Deny"):
        raise NotPossible(f"Effect must be Allow or Deny, not {statement.get('Effect')!r}")
    if not _texts(statement, "Action"):
        raise NotPossible("every Statement of a policy needs an Action")
    named = statement.get("Principal")
    if isinstance(named, Mapping) and (kinds := sorted(map(text, named.keys() - {"AWS"}))):
        raise NotPossible(
            f"Principal has {', '.join(kinds)}, but MinIO knows only the key AWS: remove the "
            "statement, and give a user the permission in an IAM policy"
        )
    if principals and not _principal(statement)["AWS"]:
        raise NotPossible("every Statement of a bucket policy needs a Principal (* for everyone)")
    for name in ("Action", "Resource", "NotResource", "Condition"):
        if name in statement and statement[name] in (None, "", []):
            raise NotPossible(f"{name} is empty: give a value, or remove the key")
    for name, slip in _JOINED.items():
        for item in (
            _principal(statement)["AWS"] if name == "Principal" else _texts(statement, name)
        ):
            if not item or re.search(slip, item):
                raise NotPossible(
                    f"{name} has {item[:200]!r}, which matches nothing: check the commas, and give "
                    "each value a list item of its own"
                )
    # Discard the result: the call only serves to raise an error for invalid values.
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
    actions = "NotAction" if statement.get("NotAction") else "Action"
    result[actions] = _texts(statement, actions)
    for name in ("Resource", "NotResource"):
        if statement.get(name):
            result[name] = sorted({_resource(item) for item in _texts(statement, name)})
    condition = _condition(statement.get("Condition"))
    if condition:
        result["Condition"] = condition
    return result


def _texts(statement: Mapping[str, Any], name: Any, convert: Callable[[Any], str] = words) -> Any:
    """Return the value of a policy key, such as Action, as a sorted list of strings."""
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
    # The server rewrites the wildcard "*" as "**". Undo that, so that policies compare equal.
    return "*" if value == "**" else value


def _condition(value: Any) -> dict[str, dict[str, list[str]]]:
    if not value:
        return {}
    if not isinstance(value, Mapping):
        raise NotPossible(f"Condition: expected a dictionary of operators, got {value!r}")
    return {
        text(operator): located(
            f"Condition: {operator}", _compared, text(operator), value[operator]
        )
        for operator in sorted(value, key=text)
    }


def _compared(operator: str, keys: Any) -> dict[str, list[str]]:
    """Normalize the keys and values of one policy Condition operator, such as StringEquals."""
    if not isinstance(keys, Mapping) or not keys:
        raise NotPossible(
            "an operator in the policy's Condition has no keys: indent the condition keys under "
            "the operator, as in {StringEquals: {s3:prefix: home/}}"
        )
    convert, single = _converter(operator)
    result = {text(key): _texts(keys, key, convert) for key in sorted(keys, key=text)}
    for key, values in result.items():
        if not values or (single and len(values) > 1):
            raise NotPossible(f"{key}: expected {'only one value' if values else 'a value'}")
    return result


def _converter(operator: str) -> tuple[Callable[[Any], str], bool]:
    """Return the function that normalizes the values of a policy Condition operator.

    Also return whether the operator takes only one value.
    """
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
        raise NotPossible("the value is empty: expected a timestamp such as 2030-01-31T12:00:00Z")
    return moment(value)


def _number(value: Any) -> str:
    if not re.fullmatch(r"\s*[-+]?\d+\s*", text(value)):
        raise NotPossible(f"{value!r} is not an integer")
    return str(int(value))


def _network(value: Any) -> str:
    try:
        network = ipaddress.ip_network(words(value).strip(), strict=False)
    except ValueError:
        raise NotPossible(
            f"{value!r} is not a network: give one in each list item, such as 192.0.2.0/24"
        ) from None
    # The server stores ::ffff:192.0.2.0/120 as 192.0.2.0/24.
    mapped = getattr(network.network_address, "ipv4_mapped", None)
    return str(network) if mapped is None else f"{mapped}/{network.prefixlen - 96}"


def _truth(value: Any) -> str:
    written = text(value).lower()
    if written not in ("true", "false"):
        raise NotPossible(f"{value!r} is neither true nor false")
    return written
