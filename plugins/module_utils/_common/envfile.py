# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse and render MinIO's environment file so that systemd and MinIO read the same values.

systemd supports quotes and backslash escapes (systemd.exec(5), EnvironmentFile=). When MinIO reads
the file itself (MINIO_CONFIG_ENV_FILE, cmd/common-main.go), it strips one pair of matching quotes
and supports no escapes. Each value is written with the first quoting style that both parsers read
correctly, and rejected if there is none. Pure functions, standard library only.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

NAME = re.compile(r"^[A-Za-z_][A-Za-z0-9_]*$")
# Matches the names of MinIO's environment variables. Lower case is allowed because some names end
# in a name that the user chose, as in MINIO_NOTIFY_WEBHOOK_ENABLE_app.
OWN = re.compile(r"^_?MINIO_[A-Za-z0-9_]+$")
_PLAIN = re.compile(r"^[A-Za-z0-9_/:.,@%+={}~^-]+$")
_WHITESPACE = " \t\r"
_ESCAPED_IN_DOUBLE_QUOTES = '"\\`$'
_SECRET = re.compile(r"PASSWORD|PASSWD|SECRET|TOKEN|KEY|CREDENTIAL|DSN|CONNECTION_STRING")
_NOT_SECRET = re.compile(r"_(FILE|KEY_NAME|KEYFILE)$")


class UnwritableError(ValueError):
    """A variable cannot be written to MinIO's environment file.

    The message names the variable but never shows its value.
    """


def parse_systemd(text: str) -> dict[str, str]:
    """Parse an EnvironmentFile the way systemd does. Later assignments win."""
    found: dict[str, str] = {}
    position, end = 0, len(text)
    while position < end:
        while position < end and text[position] in _WHITESPACE + "\n":
            position += 1
        if position < end and text[position] in "#;":
            position = _skip_comment(text, position)
            continue
        start = position
        while position < end and text[position] not in "=\n":
            position += 1
        if position >= end or text[position] == "\n":
            continue
        key = text[start:position].strip(_WHITESPACE)
        value, position = _systemd_value(text, position + 1)
        if NAME.match(key):
            found[key] = value
    return found


def _skip_comment(text: str, position: int) -> int:
    while position < len(text) and text[position] != "\n":
        position += 2 if text[position] == "\\" else 1
    return position


def _systemd_value(text: str, position: int) -> tuple[str, int]:
    """Parse one value of an environment file, starting at `position`, as systemd does.

    Return the value and the position of the next line.

    This is the state machine of systemd's env-file.c.
    """
    out: list[str] = []
    state, kept = "before", 0
    while position < len(text):
        char = text[position]
        position += 1
        if state == "before":
            if char == "\n":
                break
            if char in "'\"":
                state = char
            elif char == "\\":
                state = "value"
                position = _unescape(text, position, out)
                kept = len(out)
            elif char not in _WHITESPACE:
                state = "value"
                out.append(char)
                kept = len(out)
        elif state == "value":
            if char == "\n":
                break
            if char == "\\":
                position = _unescape(text, position, out)
                kept = len(out)
            else:
                out.append(char)
                kept = kept if char in _WHITESPACE else len(out)
        elif char == state:
            state, kept = "before", len(out)
        elif char == "\\" and state == '"':
            following = text[position : position + 1]
            position += 1
            if following in _ESCAPED_IN_DOUBLE_QUOTES:
                out.append(following)
            elif following != "\n":
                out.append("\\" + following)
        else:
            out.append(char)
    if state == "value":
        del out[kept:]
    return "".join(out), position


def _unescape(text: str, position: int, out: list[str]) -> int:
    following = text[position : position + 1]
    if following != "\n":
        out.append(following)
    return position + 1


def parse_server(text: str) -> dict[str, str]:
    """Parse an environment file as MinIO does when MINIO_CONFIG_ENV_FILE points to that file."""
    found: dict[str, str] = {}
    for line in text.split("\n"):
        entry = line.strip()
        if not entry or entry.startswith("#"):
            continue
        key, separator, value = entry.removeprefix("export").strip().partition("=")
        if not separator:
            raise ValueError("a line of the environment file is not of the form NAME=value")
        if len(value) >= 2 and value[0] in "'\"" and value[-1] == value[0]:
            value = value[1:-1]
        found[key] = value
    return found


def text_of(value: Any) -> str:
    """Convert a YAML value to MinIO's syntax: booleans become "on" and "off"."""
    if isinstance(value, bool):
        return "on" if value else "off"
    return str(value)


def lines(
    own: Mapping[str, Any], settings: Mapping[str, Any] | None = None, problems: Iterable[str] = ()
) -> list[str]:
    """Render the lines of MinIO's environment file.

    own: the variables that the role sets. settings: the user's minio_server_settings.
    Raises one ValueError that lists every invalid setting with its fix, plus the errors that the
    caller passed in `problems`.
    """
    settings = settings or {}
    reserved = {name for name, value in own.items() if value is not None}
    reserved |= {"MINIO_CONFIG", "MINIO_CONFIG_ENV_FILE"}
    remedy = "remove it from minio_server_settings"
    faults = [
        *problems,
        *(f"{name} is written by this role; {remedy}" for name in settings if name in reserved),
        *(f"{name} is not a MINIO_ variable; {remedy}" for name in settings if not OWN.match(name)),
    ]
    if faults:
        raise ValueError("; ".join(faults))
    return render({**own, **settings})


def render(variables: Mapping[str, Any]) -> list[str]:
    """Render variables as environment file lines, in order. Variables set to None are skipped."""
    return [_line(name, text_of(value)) for name, value in variables.items() if value is not None]


def fault(name: str, value: Any) -> str:
    """Return why the variable cannot be written to an environment file, or "" if it can."""
    try:
        _line(name, text_of(value))
    except UnwritableError as error:
        return str(error)
    return ""


def _line(name: str, value: str) -> str:
    if not NAME.match(name):
        raise UnwritableError(f"{name!r} is not a valid environment variable name")
    if any(ord(char) < 32 and char != "\t" or ord(char) == 127 for char in value):
        raise UnwritableError(
            f"{name} contains a line break or another control character, which systemd does not "
            "accept"
        )
    forms = [value] if _PLAIN.match(value) else [f"'{value}'", f'"{value}"', value]
    for form in forms:
        line = f"{name}={form}"
        if parse_systemd(line) == {name: value} and parse_server(line) == {name: value}:
            return line
    raise UnwritableError(
        f"the variable {name} cannot be written so that systemd and the server read the same "
        "value; do not combine a single quote with a double quote or a backslash"
    )


def is_secret(name: str) -> bool:
    """Return whether the variable's name suggests that its value is a secret."""
    return bool(_SECRET.search(name)) and not _NOT_SECRET.search(name)


def secrets_of(variables: Mapping[str, str]) -> list[str]:
    """Return the values of secret variables and of MINIO_ROOT_USER, longest first, for masking."""
    secret = {
        value
        for name, value in variables.items()
        if value and (name == "MINIO_ROOT_USER" or is_secret(name))
    }
    return sorted(secret, key=len, reverse=True)


def mask(text: str, secrets: Iterable[str]) -> str:
    """Replace each secret in the text with asterisks.

    Values under three characters are not masked: they would match all over the text.
    """
    for secret in secrets:
        if len(secret) >= 3:
            text = text.replace(secret, "********")
    return text
