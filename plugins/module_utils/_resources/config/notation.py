# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Format and parse the key=value syntax of the server's configuration API."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from ..._api.errors import NotPossible
from ..._engine import canonical

# Matches one key=value pair in MinIO's configuration output. MinIO quotes a value that contains a
# space, but does not escape quotes inside it. The three alternatives match a quoted value, an
# unquoted value, and a quoted value with a quote in its first word.
_PAIR = re.compile(r'(\w+)=(?:"([^"]*\s.*?)"|(\S*)|"(.*?\s.*?)") (?=\w+=|$)')


def texts(values: Mapping[str, Any]) -> dict[str, str | None]:
    """Convert settings to the server's strings: on/off for booleans, commas for lists.

    None means the default. Raises NotPossible, whose message never includes the value.
    """
    return {
        canonical.text(key): None if value is None else _text(key, value)
        for key, value in sorted(values.items())
    }


def _text(key: str, value: Any) -> str:
    if isinstance(value, bool):
        return "on" if value else "off"
    if isinstance(value, (list, tuple)):
        return ",".join(canonical.text(item) for item in value)
    if isinstance(value, Mapping):
        raise NotPossible(f"{key} is a dictionary: expected a string, number, boolean or list")
    result = canonical.text(value)
    if any(ord(character) < 32 for character in result):
        raise NotPossible(
            f"{key} contains a line break or another control character, which the server cannot "
            "store"
        )
    return result


def command(name: str, values: Mapping[str, str]) -> str:
    """Format settings as the key=value line that MinIO's set-config-kv API expects.

    The server strips one pair of double quotes and then one pair of single quotes from each value.
    """
    return name + "".join(f" {key}=\"'{value}'\"" for key, value in values.items())


def understood(text: str, keys: Iterable[str]) -> dict[str, str]:
    """Parse key=value pairs exactly as the server does.

    The server splits at the first occurrence of each key, even inside another key's value.
    """
    places = sorted((text.index(f"{key}="), key) for key in keys if f"{key}=" in text)
    ends = [place for place, _key in places[1:]] + [len(text)]
    result = {}
    for (place, key), end in zip(places, ends):
        value = text[place + len(key) + 1 : end].strip()
        for quote in "\"'":
            value = value.removeprefix(quote).removesuffix(quote)
        result[key] = value
    return result


def printed(text: str) -> tuple[dict[str, dict[str, str]], dict[str, dict[str, str]]]:
    """Parse MinIO's configuration output (get-config-kv) into two dictionaries.

    Both are keyed by subsystem or target: the values, and the environment variables that override
    them.

    The variable names are returned without the MINIO_ prefix.
    """
    values: dict[str, dict[str, str]] = {}
    overriding: dict[str, dict[str, str]] = {}
    variables: dict[str, str] = {}
    for row in text.splitlines():
        if row.startswith("# MINIO_"):
            variable, _equals, value = row.removeprefix("# MINIO_").partition("=")
            variables[variable] = value
        elif row.strip() and not row.startswith("#"):
            name, _blank, rest = row.partition(" ")
            values[name] = {
                match[1]: match[2] or match[3] or match[4] or "" for match in _PAIR.finditer(rest)
            }
            overriding[name], variables = variables, {}
    return values, overriding


def unwritable(values: Mapping[str, str], keys: Iterable[str]) -> str | None:
    """Return an error if MinIO would misread a value: its key=value syntax has no escapes."""
    for key, value in values.items():
        sent = command("x", {key: value}).partition(" ")[2]
        if understood(sent, keys) != {key: value} or not _readable(key, value):
            return (
                f"the server would misread the value of {key}, because it contains quotes, or a "
                "key name followed by an equals sign"
            )
    return None


def _readable(key: str, value: str) -> bool:
    """Whether this value could be parsed back unchanged from MinIO's configuration output."""
    shown = f'"{value}"' if re.search(r"\s", value) else value
    return printed(f"x {key}={shown} next=1 ")[0]["x"] == {key: value, "next": "1"}
