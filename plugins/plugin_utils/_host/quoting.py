# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Quote a value as one token of an nginx, systemd or YAML file.

Values that need no quotes stay unchanged, so that existing files do not change and no service
restarts.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any

_PLAIN = re.compile(r"[\w/.,:=@+%$*\[\]-]+", re.ASCII)


def quoted(value: object, syntax: str) -> Any:
    """Quote a value so that nginx, systemd or YAML reads it as one literal token.

    `syntax`: "nginx", "yaml", "systemd" (in a list of paths) or "command" (in ExecStart).
    "grafana" takes and returns the sections of grafana.ini.
    nginx has no escape for a dollar: preflight rejects it where nginx would expand a variable.
    """
    if syntax == "grafana":
        return _grafana(value)
    text = str(value)
    if syntax == "yaml":
        # Escape the text with json.dumps, except characters above U+FFFF such as emoji. JSON would
        # write those as surrogate pairs, which YAML rejects.
        inner = re.sub(r"[\x00-\uffff]+", lambda part: json.dumps(part[0])[1:-1], text)
        return f'"{inner}"'
    if syntax == "nginx":
        # Escape double quotes, and only those backslashes that nginx would interpret, such as the
        # one in \n. Other backslashes must stay as they are, for regular expressions.
        escaped = re.sub(r"""\\(?=["'\\trn]|\Z)|["]""", r"\\\g<0>", text)
    else:
        text = re.sub({"systemd": "%", "command": "[%$]"}[syntax], r"\g<0>\g<0>", text)
        escaped = re.sub(r'[\\"]', r"\\\g<0>", text)
    return text if _PLAIN.fullmatch(text) else f'"{escaped}"'


def _grafana(value: Any) -> Any:
    """Quote the values in which Grafana would read # or ; as a comment, unless the user has."""
    if isinstance(value, Mapping):
        return {key: _grafana(item) for key, item in value.items()}
    if (
        isinstance(value, str)
        and re.search("[#;]", value)
        and not re.fullmatch(r'(?s)("""|`).*\1', value)
    ):
        return f'"""{value}"""'
    return value
