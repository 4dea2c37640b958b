# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Escape Jinja markers in an exported manifest, so that Ansible does not evaluate them.

A backslash goes after the marker's first character: `{\\{` means `{{`.

Ansible trusts every string in a variables file, and to_yaml and to_json do not write `!unsafe`. So
an export is only safe to store if none of its strings contains a template.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

# Matches the first character of a Jinja marker: {{, {%, {# or the #jinja2: header. A marker that
# already contains backslashes also matches, so that escaping is always reversible.
_OPENING = r"(\{(?=\\*[{%#])|\A#(?=\\*jinja2:))"
_PLAIN, _ESCAPED = re.compile(_OPENING), re.compile(_OPENING + r"\\")


def escaped(value: Any) -> Any:
    """Escape Jinja markers such as {{ in all strings and keys of a nested value."""
    if isinstance(value, str):
        return _PLAIN.sub(r"\1\\", value)
    if isinstance(value, Mapping):
        return {escaped(key): escaped(item) for key, item in value.items()}
    return [escaped(item) for item in value] if isinstance(value, (list, tuple)) else value


def unescaped(value: Any, spec: Mapping[str, Any] | None = None) -> Any:
    """Restore the escaped Jinja markers, such as {{, in a nested value of a manifest.

    spec: the argument spec of the dictionary, or of the list's entries.

    Secrets are not unescaped: exports contain none, and a random secret may look like an escape.
    """
    if isinstance(value, str):
        return _ESCAPED.sub(r"\1", value) if "\\" in value else value
    if isinstance(value, list):
        return [unescaped(item, spec) for item in value]
    if not isinstance(value, dict):
        return value
    options = {
        name: option
        for first, option in (spec or {}).items()
        for name in (first, *option.get("aliases", ()))
    }
    result = {}
    for key, item in value.items():
        option = options.get(key, {})
        secret = option.get("no_log")
        result[unescaped(key)] = item if secret else unescaped(item, option.get("options"))
    return result
