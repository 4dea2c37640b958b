# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the secrets in MinIO's configuration, such as a target's token or an LDAP password.

The export of the configuration has the loaded secrets, and the history has the saved ones.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass

from ..._engine.source import Source
from .history import SECOND, changes, started
from .keys import DYNAMIC


@dataclass(frozen=True)
class Comparison:
    """differs: a desired secret is not saved. pending: one is saved, and waits for a restart."""

    differs: bool = False
    pending: bool = False


def compare(
    source: Source, name: str, secrets: Mapping[str, str], keys: Collection[str]
) -> Comparison:
    """Compare secrets with those of a subsystem or target. keys: all keys of the subsystem."""
    if not secrets:
        return Comparison()
    line = _exported(source, name)
    loaded = {key: _has(line, key, value) for key, value in secrets.items()}
    past = [] if name.partition(":")[0] in DYNAMIC else changes(source, name, keys)
    last = {
        key: (moment, values[key]) for moment, values in past for key in secrets.keys() & values
    }
    saved = dict(loaded)
    for key, (moment, value) in last.items():
        same = value == secrets[key]
        # An older entry can be outdated: restoring from the history leaves no entry.
        if same != loaded[key] and moment >= started(source) - SECOND:
            saved[key] = same
    return Comparison(not all(saved.values()), any(saved[key] > loaded[key] for key in secrets))


def _exported(source: Source, name: str) -> str:
    """Return the line of the loaded configuration. A disabled target's line is a comment."""
    answer = source.admin("GET", "config", decrypted=True, attempt="read its secrets")
    lines = (line.removeprefix("# ") for line in answer.body.decode().split("\n"))
    return next((f"{line} " for line in lines if line.startswith(f"{name} ")), "")


def _has(line: str, key: str, value: str) -> bool:
    # The export has no escapes, so a secret cannot always be parsed from it, but it can be found.
    shown = f'"{value}"' if re.search(r"\s", value) else value
    return f" {key}={shown} " in line or not value and f" {key}=" not in line
