# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manifest's escape for text that Ansible would take for a template: `{\\{` means `{{`.

Ansible trusts every string in a variables file, and to_yaml and to_json write no `!unsafe`. So an
export is safe only if its strings contain no template, however the user stores it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

# The first character of {{, {%, {# and of the header that redefines them. Backslashes that are
# there already count too, so that unescaping restores every text.
_OPENING = r"(\{(?=\\*[{%#])|\A#(?=\\*jinja2:))"
_PLAIN, _ESCAPED = re.compile(_OPENING), re.compile(_OPENING + r"\\")


def escaped(value: Any) -> Any:
    """The value with no template in any of its strings and keys."""
    if isinstance(value, str):
        return _PLAIN.sub(r"\1\\", value)
    if isinstance(value, Mapping):
        return {escaped(key): escaped(item) for key, item in value.items()}
    return [escaped(item) for item in value] if isinstance(value, (list, tuple)) else value


def unescaped(value: Any, spec: Mapping[str, Any] | None = None) -> Any:
    """The inverse of escaped. spec: the argument spec of a dictionary, or of a list's entries.

    Secrets stay as they are: no export has one, and a random one may look like an escape.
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
