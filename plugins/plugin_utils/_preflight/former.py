# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report variables of collection version 0.1.0 that were renamed or removed."""

from __future__ import annotations

import functools
import re
from collections.abc import Sequence

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._common import tables
from .specs import LIMITS, Data
from .values import shown


def former() -> Data:
    """The table of variables that were renamed or removed since earlier collection versions."""
    return tables.table("former.yml")


@functools.cache
def former_names() -> frozenset[str]:
    table = former()
    refused = (name for entry in table["refused"] for name in entry["names"])
    return frozenset((*table["renamed"], *table["kept"], *table["fixed"], *refused))


def refused_variables(names: Sequence[str]) -> str:
    """Return an error message if `names` has variables that the collection no longer supports.

    Returns "" otherwise. For the playbooks that do not run preflight.
    """
    given = set(names)
    return " ".join(
        f"{name} has no effect since release 1.0.0 of this collection; remove it: {entry['fix']}."
        for entry in former()["refused"]
        for name in entry["names"]
        if name in given
    )


def check_former(given: Data, problems: list[str], warnings: list[str]) -> None:
    table = former()
    ignored = [name for name in given if name in table["fixed"]]
    if ignored:
        warnings.append(
            f"{join(ignored)}: no longer configurable since release 1.0.0 of this collection, and "
            f"ignored; remove {'these lines' if len(ignored) > 1 else 'the line'}"
        )
    for name in given:
        new = table["renamed"].get(name)
        if new:
            key = f", with the key {name.removeprefix('minio_prometheus_')}" * (new == LIMITS)
            warnings.append(
                f"the variable {name} was renamed to {new}{key}; the old name still works, but "
                "please rename it"
            )
    for entry in table["refused"]:
        for name in entry["names"]:
            if name in given:
                secret = re.search("secret_key|password", name)
                said = "set" if secret else shown(given[name], {})
                problems.append(
                    f"{name} is {said}, which has no effect since release 1.0.0 of this "
                    f"collection; remove it: {entry['fix']}"
                )
