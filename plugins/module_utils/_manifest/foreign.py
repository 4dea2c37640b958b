# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of the option prune_keep."""

from __future__ import annotations

from collections.abc import Container, Iterable

from .._api.errors import Rejected
from .._engine.canonical import stored_name
from .._engine.dn import comparable
from .._engine.model import everything_of
from .._engine.source import Source
from .._engine.write import observe
from .._resources.iam import look_up, root_name
from .._resources.service_account import SERVICE_ACCOUNT

# How the names of the collection's own accounts begin.
_OWN = ("oracle1-", "prometheus")


class Foreign:
    """The objects that other tasks manage. A name that ends with * stands for all that begin so."""

    def __init__(self, names: Iterable[str] = ()) -> None:
        names = list(names)
        self._names = {*map(comparable, names), *map(stored_name, names)}
        self._prefixes = tuple(name[:-1] for name in names if name.endswith("*"))

    def __contains__(self, name: object) -> bool:
        return comparable(str(name)) in self._names or str(name).startswith(self._prefixes)


def spoofed(source: Source, keep: Container[str]) -> set[str]:
    """Return the access keys that only have the name of one of the collection's own accounts.

    Any user can choose such a name. With LDAP ours are access keys, of the caller or root.
    """
    try:
        names = [
            one for one in SERVICE_ACCOUNT.names(source) if one.startswith(_OWN) and one in keep
        ]
    except Rejected as error:
        if error.status != 403:
            raise
        return set()
    if not names:
        return set()
    caller = look_up(source, "accountinfo", {}, (), "identify the calling account")["AccountName"]
    owners = {caller, root_name(source)}
    keys = {name: observe(source, everything_of(SERVICE_ACCOUNT, name)) for name in names}
    return {name for name, key in keys.items() if key and key.values["user"] not in owners}
