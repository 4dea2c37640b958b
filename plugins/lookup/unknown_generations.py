# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.unknown_generations, which finds typos in minio_secret_generations."""

from __future__ import annotations

DOCUMENTATION = r"""
name: unknown_generations
short_description: Internal. Find the key versions that belong to no credential
version_added: 2.0.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - A name in C(minio_secret_generations) is known if it is a term, a credential of the collection,
    or is passed to P(oracle1.minio.secret#lookup) in a variable.
options:
  _terms:
    description: Names of the accounts, such as V(user:ocr).
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Show the mistakes
  ansible.builtin.debug:
    msg: "{{ query('oracle1.minio.unknown_generations', 'user:ocr') }}"
"""

RETURN = r"""
_raw:
  description: An error message for each unknown name.
  type: list
  elements: str
"""

import re
from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from typing import Any

from ansible.plugins.lookup import LookupBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.digest import OWN_ACCOUNTS
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.generations import (
    GENERATIONS,
    merged,
)

OWN = ("root", "encryption", "prometheus", "prometheus-salt", "grafana", "backup")
_LOOKUP = re.compile(r"""oracle1\.minio\.secret['"]((?:\s*,\s*['"][^'"]*['"])+)""")


class LookupModule(LookupBase):
    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[str]:
        variables = variables or {}
        given = set(map(str, merged(variables, self._templar, self._loader)))
        hosts = variables["groups"]["all"]
        known = {*OWN, *OWN_ACCOUNTS, *map(str, terms), *(f"vpn:{host}" for host in hosts)}
        if given - known:
            for values in (variables, *map(variables["hostvars"].raw_get, hosts)):
                own = [value for name, value in values.items() if name not in ("hostvars", "vars")]
                known.update(_looked_up(own))
        return [_message(name, known) for name in sorted(given - known)]


def _looked_up(value: Any) -> Iterator[str]:
    """Yield the names that the templates in a value pass to the lookup oracle1.minio.secret."""
    if isinstance(value, str):
        for names in _LOOKUP.findall(value):
            yield from re.findall(r"""['"]([^'"]*)['"]""", names)
    elif isinstance(value, (dict, list)):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _looked_up(item)


def _message(name: str, known: set[str]) -> str:
    (nearest,) = get_close_matches(name, known, n=1, cutoff=0)
    return (
        f"{GENERATIONS} has {name}, which is no credential, so nothing would be rotated. The "
        f"nearest name is {nearest}. Correct or remove it. If only your own playbook uses it, move "
        f"its lookup('oracle1.minio.secret', '{name}') into a variable of the inventory"
    )
