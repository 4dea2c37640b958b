# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse an object's versions from its xl.meta file. No I/O.

Source: MinIO's cmd/xl-storage-format-v2.go (checkXL2V1, decodeXLHeaders, decodeVersions). Eight
bytes of magic and format version are followed by one MessagePack byte string. It contains two
format numbers, the number of versions, and a header and a body for each version. The header is an
array that starts with the version id, the time in nanoseconds, a signature, the type and the flags.
"""

from __future__ import annotations

import struct
from collections.abc import Mapping

NAME = "xl.meta"
_MAGIC = b"XL2 \x01\x00"
_FREE_VERSION = 1


def versions(content: bytes) -> list[int]:
    """Return the time, in Unix milliseconds, of each version in an xl.meta that clients can see.

    Raises ValueError for an unknown format.
    """
    if content[:6] != _MAGIC or content[6:8] < b"\x03":
        raise ValueError("unknown format; only MinIO's xl.meta format since 2021 is supported")
    try:
        meta, _rest = _bytes(content, 8)
        at = 0
        for _format in range(2):
            _value, at = _number(meta, at)
        count, at = _number(meta, at)
        found = []
        for _version in range(count):
            header, at = _bytes(meta, at)
            _body, at = _bytes(meta, at)
            found.append(_header(header))
    except (IndexError, struct.error):
        raise ValueError("the file is truncated") from None
    return [version for version in found if version is not None]


def _header(data: bytes) -> int | None:
    if data[0] & 0xF0 != 0x90:
        raise ValueError("invalid xl.meta: the header of an object version is not an array")
    _identity, at = _bytes(data, 1)
    nanoseconds, at = _number(data, at)
    _signature, at = _bytes(data, at)
    _kind, at = _number(data, at)
    flags, at = _number(data, at)
    if flags & _FREE_VERSION:
        # Skip what MinIO calls a free version: a deleted version whose data still awaits removal
        # from a remote tier. Clients do not see it.
        return None
    return nanoseconds // 10**6


_NUMBERS = {
    0xCC: ">B",
    0xCD: ">H",
    0xCE: ">I",
    0xCF: ">Q",
    0xD0: ">b",
    0xD1: ">h",
    0xD2: ">i",
    0xD3: ">q",
}
_LENGTHS = {0xC4: ">B", 0xC5: ">H", 0xC6: ">I"}


def _number(data: bytes, at: int) -> tuple[int, int]:
    first = data[at]
    if first < 0x80:
        return first, at + 1
    return _unpacked(data, at, _NUMBERS)


def _bytes(data: bytes, at: int) -> tuple[bytes, int]:
    length, at = _unpacked(data, at, _LENGTHS)
    if at + length > len(data):
        raise ValueError("the file is truncated")
    return data[at : at + length], at + length


def _unpacked(data: bytes, at: int, forms: Mapping[int, str]) -> tuple[int, int]:
    form = forms.get(data[at])
    if form is None:
        raise ValueError(f"unexpected byte {data[at]:#x}")
    return struct.unpack_from(form, data, at + 1)[0], at + 1 + struct.calcsize(form)
