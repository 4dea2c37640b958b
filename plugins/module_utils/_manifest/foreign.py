# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of the option prune_keep."""

from __future__ import annotations

from collections.abc import Iterable

from .._engine.canonical import stored_name
from .._engine.dn import comparable


class Foreign:
    """The objects that other tasks manage. A name that ends with * stands for all that begin so."""

    def __init__(self, names: Iterable[str] = ()) -> None:
        names = list(names)
        self._names = {*map(comparable, names), *map(stored_name, names)}
        self._prefixes = tuple(name[:-1] for name in names if name.endswith("*"))

    def __contains__(self, name: object) -> bool:
        return comparable(str(name)) in self._names or str(name).startswith(self._prefixes)
