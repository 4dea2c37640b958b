# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse, normalize and compare LDAP distinguished names (DNs, RFC 4514)."""

from __future__ import annotations

import contextlib
import itertools
import re
import unicodedata
from collections.abc import Iterable

from .._api.errors import NotPossible

_TYPE = r"[A-Za-z][A-Za-z0-9-]*|\d+(?:\.\d+)+"
_ESCAPED = r'\\[0-9A-Fa-f]{2}|\\[ "#+,;<=>\\]'
# Matches one type=value pair of an LDAP DN, such as cn=alice, and the separator after the pair.
_PAIR = re.compile(rf" *({_TYPE}) *= *((?:{_ESCAPED}|[^\\,;+])*?) *([,;+]|\Z)")
# Matches a separator and the next attribute type, such as ",ou=", in a DN that MinIO returns. MinIO
# writes the attribute type in lower case, with no space before it.
_LISTED = re.compile(rf"([,+])({_TYPE.replace('A-Z', '')})=")
_USUAL = frozenset(("cn", "uid", "ou", "dc", "o", "c", "l", "st"))


def _escape(value: str) -> str:
    return re.sub(r'["+,;<>\\]|\A[ #]| \Z', r"\\\g<0>", value)


def _unescape(value: str) -> str:
    def byte(found: re.Match[bytes]) -> bytes:
        escaped = found[0][1:]
        return escaped if len(escaped) == 1 else bytes.fromhex(escaped.decode())

    return re.sub(_ESCAPED.encode(), byte, value.encode()).decode(errors="replace")


def _rdns(name: str) -> list[str]:
    rdns: list[list[str]] = [[]]
    position, separator = 0, ","
    while separator:
        found = _PAIR.match(name, position)
        if not found:
            raise NotPossible(
                "LDAP users and groups need a distinguished name, such as "
                "uid=edge,ou=people,dc=example,dc=com. Inside a value, escape , + ; and \\ with "
                "a backslash"
            )
        rdns[-1].append(f"{found[1].lower()}={_escape(_unescape(found[2]))}")
        position, separator = found.end(), found[3]
        rdns += [] if separator == "+" else [[]]
    return ["+".join(sorted(pairs)) for pairs in rdns if pairs]


def normal(name: str) -> str:
    """Normalize an LDAP DN: lower-case attribute types, uniform spacing and escaping.

    Raises NotPossible.
    """
    return ",".join(_rdns(name))


def stored(name: str) -> str:
    """Hex-escape the non-ASCII and control bytes of an LDAP DN, as MinIO does when storing it.

    Only this form finds entries that have been deleted from the LDAP directory.
    """
    return "".join(chr(byte) if 32 <= byte < 127 else f"\\{byte:02x}" for byte in name.encode())


def _folded(text: str) -> str:
    return re.sub(" +", " ", unicodedata.normalize("NFKC", text).casefold())


def comparable(entity: str) -> str:
    """Normalize ldap_user:DN or ldap_group:DN, so that spellings of the same DN compare equal.

    Other names are returned unchanged.
    """
    kind, _colon, name = entity.partition(":")
    if kind in ("ldap_user", "ldap_group"):
        with contextlib.suppress(NotPossible):
            return f"{kind}:{_folded(normal(name))}"
    return entity


def is_below(name: str, bases: Iterable[str]) -> bool:
    """Whether the DN is in the subtree of one of the base DNs. Raises NotPossible."""
    rdns, *above = ([_folded(rdn) for rdn in _rdns(item)] for item in (name, *bases))
    return any(rdns[-len(base) :] == base for base in above)


def readings(listed: str) -> list[str]:
    """Return the normalized LDAP DNs that a name listed by MinIO could mean, most likely first.

    MinIO lists DNs without backslash escapes, so the comma in "cn=a,b=c" could be a separator or
    part of the value.
    """
    first, *rest = _LISTED.split(listed)
    splits = list(zip(rest[::3], rest[1::3], rest[2::3]))
    choices = [
        (True,) if separator == "," and kind in _USUAL else (True, False)
        for separator, kind, _value in splits
    ]
    names = []
    for chosen in itertools.islice(itertools.product(*choices), 16):
        pairs = [list(first.partition("=")[::2])]
        for separates, (separator, kind, value) in zip(chosen, splits):
            if separates:
                pairs.append([separator + kind, value])
            else:
                pairs[-1][1] += f"{separator}{kind}={value}"
        names.append("".join(f"{kind}={_escape(value)}" for kind, value in pairs))
    return names
