# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the text of a user's file: its encoding, its size limits, and strict JSON.

No error quotes the text, because it can hold secrets.
"""

from __future__ import annotations

import contextlib
import json
import re
from typing import Any

from .._api.errors import NotPossible

# Limits of a manifest file and of a JSON document. Each dictionary key counts as a value.
MAX_BYTES = 20 * 2**20
MAX_VALUES = 2_000_000
MAX_DEPTH = 100
TOO_LONG = f"a file may have at most {MAX_BYTES // 2**20} MiB: check that it is the right one"
# A string, with the colon that makes it a key; a bracket; or any other value. The closing quote is
# optional, so that a string without one is not scanned again from each quote inside it.
_TOKEN = re.compile(r'("[^"\\]*(?:\\.[^"\\]*)*"?)(\s*:)?|[][{}]|[^][{}\s,:"]+', re.DOTALL)
_SURROUNDINGS = {
    "```": "remove the Markdown fence (```) around the JSON",
    "//": "JSON has no comments, so remove this one",
    "/*": "JSON has no comments, so remove this one",
    "#": "JSON has no comments, so remove this one",
}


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


def from_json(value: Any, limited: bool = True) -> Any:
    """Parse a string as strict JSON, for example from the file lookup. Other values pass through.

    limited: false for a whole manifest, whose parts in variables have no limit of size.
    """
    if not isinstance(value, str):
        return value
    if limited and len(value) > MAX_BYTES:
        raise NotPossible(TOO_LONG)
    text = decoded(value)
    try:
        _check(text, limited)
        return json.loads(text)
    except json.JSONDecodeError as error:
        rest = text[error.pos : error.pos + 3]
        advice = [fix for mark, fix in _SURROUNDINGS.items() if rest.startswith(mark)]
        raise NotPossible(
            f"the string is not valid JSON: {(advice or [error.msg])[0]}: line {error.lineno} "
            f"column {error.colno}"
        ) from None
    except ValueError:
        raise NotPossible("the JSON has a number with too many digits: correct it") from None


def _check(text: str, limited: bool) -> None:
    """Reject what Python's parser accepts beyond strict JSON, and what exceeds the limits."""
    # The keys so far of each open bracket.
    opened: list[set[str]] = []
    values = 0
    for token in _TOKEN.finditer(text):
        word, problem = token[0], ""
        if word in ("]", "}"):
            del opened[-1:]
            continue
        values += 1
        if word in ("[", "{"):
            opened.append(set())
            if len(opened) > MAX_DEPTH:
                problem = f"it is nested more than {MAX_DEPTH} levels deep, so check its brackets"
        elif token[2] and opened:
            key = _key(token[1])
            if key in opened[-1]:
                problem = f"remove the duplicate key {key[:60]}"
            opened[-1].add(key)
        elif word in ("NaN", "Infinity", "-Infinity"):
            problem = "JSON has no such number"
        if limited and values > MAX_VALUES:
            problem = f"it has more than {MAX_VALUES:,} values, so split it"
        if problem:
            raise json.JSONDecodeError(problem, text, token.start())


def _key(written: str) -> str:
    """Return a JSON key without quotes and escapes. The parser reports an invalid escape."""
    with contextlib.suppress(ValueError):
        return json.loads(written) if "\\" in written else written[1:-1]
    return written
