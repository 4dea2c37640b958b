# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore the text of numbers that YAML has changed: it reads 0365 as 245, and 1:30 as 90.

Ansible remembers the file, line and column of a number. The modules then get its text, and reject
it as a count, or keep it as a string.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

import yaml
from ansible._internal._datatag._tags import Origin
from ansible.errors import AnsibleError
from ansible.parsing.vault import EncryptedString, is_encrypted

from ansible_collections.oracle1.minio.plugins.module_utils._engine.documents import (
    MAX_BYTES,
    TOO_LONG,
)

# YAML's octal, hexadecimal, binary and base 60 integers.
NOT_DECIMAL = r"[-+]?(?:0[0-7_]+|0x[0-9a-fA-F_]+|0b[01_]+|[1-9][0-9_]*(?::[0-5]?[0-9])+)"
# An anchor, a tag and its quote can come first.
_AT_ORIGIN = re.compile(rf"""(?:[&!]\S*\s+)*["']?({NOT_DECIMAL})""")


def as_written(options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options, or a manifest's parts, with each changed number as its text.

    Raises AnsibleError for a text over the size limit, which Ansible would take long to send.
    """
    lines = cache(_lines)

    def restored(value: Any, place: str) -> Any:
        if isinstance(value, str):
            if len(value) > MAX_BYTES:
                raise AnsibleError(f"{place}: {TOO_LONG}")
            return value
        if isinstance(value, Mapping):
            return {key: restored(item, f"{place}: {key}") for key, item in value.items()}
        if isinstance(value, (list, tuple)):
            return [restored(item, f"{place}: entry {at}") for at, item in enumerate(value, 1)]
        origin = Origin.get_tag(value) if isinstance(value, int) else None
        if origin and origin.path and origin.line_num and origin.col_num:
            line = "".join(lines(origin.path)[origin.line_num - 1 : origin.line_num])
            found = _AT_ORIGIN.match(line, origin.col_num - 1)
            if found and yaml.safe_load(found[1]) == value:
                return found[1]
        return value

    return {name: restored(value, name) for name, value in options.items()}


def _lines(path: str) -> list[str]:
    # A pipe, as in -e @<(...), can be read only once.
    text = Path(path).read_text("utf-8-sig", "replace") if Path(path).is_file() else ""
    is_vault = is_encrypted(text.partition("\n")[0])
    return str(EncryptedString(ciphertext=text) if is_vault else text).splitlines()
