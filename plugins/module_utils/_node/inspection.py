# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decode the response of MinIO's inspect-data API, to learn which drives a node is connected to.

A node has one connection slot for each drive in the cluster. The slot is empty until the node has
reached the drive, and no health check, metric or drive listing shows that. Only
/minio/admin/v3/inspect-data reads through the slots: it returns a file from each connected drive.

The response is an encrypted zip: a version byte (1), the key (32 bytes), then chunks of 16 KiB,
each with a 16-byte tag. The cipher is AES-256-GCM, and the nonce is the chunk number, starting at
1. The tags are not verified: the key is in the same response, the zip has its own checksums, and
TLS protects the transfer.

AES is implemented here because this code runs on the nodes, also inside minio-healer. It may use
only the standard library there, which has no AES. The roles install python3-cryptography only for
TLS, and the openssl command only for backups. This code protects no secret; do not reuse it for
that.

Cost (time.process_time, Python 3.11, a shared 2 GHz Xeon core): about 20 s per MiB. `drives`
decrypts at most 80 KiB, and takes 0.2 s for 16 drives, 0.7 s for 64 and 1.6 s for 256. `files`
decrypts the whole response. No I/O.
"""

from __future__ import annotations

import io
import zipfile
from collections.abc import Sequence

FILE = ".minio.sys/format.json"
PATH = "/minio/admin/v3/inspect-data"
_PIECE, _TAG, _HEAD = 16384, 16, 33
# Number of 16 KiB chunks to decrypt at the end of the zip file when only its file names are needed.
# A zip lists its names at the end, and five chunks cover several hundred drives.
_WANTED_PIECES = 5


def drives(answer: bytes) -> set[str]:
    """Return the drives (`host:port/path`) that supplied a file to an inspect-data response.

    Raises ValueError if the response is invalid.
    """
    names = _open(answer, _WANTED_PIECES).namelist()
    return {name[: -len(FILE) - 1] for name in names if name.endswith(f"/{FILE}")}


def files(answer: bytes) -> dict[str, bytes]:
    """Unpack a response of MinIO's inspect-data API into {drive and file path: content}.

    Raises ValueError if the response is invalid.
    """
    archive = _open(answer, len(answer))
    return {name: archive.read(name) for name in archive.namelist()}


def _open(answer: bytes, pieces: int) -> zipfile.ZipFile:
    if len(answer) <= _HEAD or answer[0] != 1:
        raise ValueError("the inspect-data response has an unknown format")
    try:
        return zipfile.ZipFile(io.BytesIO(_decrypt(answer[1:_HEAD], answer[_HEAD:], pieces)))
    except zipfile.BadZipFile as error:
        raise ValueError(f"the inspect-data response is not a zip file: {error}") from None


def _decrypt(key: bytes, data: bytes, pieces: int) -> bytes:
    """Decrypt the last `pieces` chunks of AES-GCM data. To save time, return zeros for the rest."""
    rounds = _round_keys(key)
    starts = range(0, len(data), _PIECE + _TAG)
    clear = bytearray()
    for number, start in enumerate(starts, start=1):
        piece = data[start : start + _PIECE + _TAG][:-_TAG]
        if number <= len(starts) - pieces:
            clear += bytes(len(piece))
            continue
        nonce = bytes(8) + number.to_bytes(4, "little")
        for offset in range(0, len(piece), 16):
            # GCM's counter starts at 2 for data; counter 1 is used for the tag.
            mask = _block(rounds, nonce + (offset // 16 + 2).to_bytes(4, "big"))
            clear += bytes(a ^ b for a, b in zip(piece[offset : offset + 16], mask))
    return bytes(clear)


def _times_two(value: int) -> int:
    return (value << 1 ^ (0x11B if value & 0x80 else 0)) & 0xFF


def _substitutions() -> bytes:
    """The S-box of AES (FIPS 197, 5.1.1)."""
    box, p, q = bytearray(256), 1, 1
    while True:
        p ^= _times_two(p)
        q ^= q << 1
        q ^= q << 2
        q = (q ^ q << 4) & 0xFF
        q ^= 0x09 if q & 0x80 else 0
        x = q | q << 8
        box[p] = (q ^ x >> 7 ^ x >> 6 ^ x >> 5 ^ x >> 4 ^ 0x63) & 0xFF
        if p == 1:
            break
    box[0] = 0x63
    return bytes(box)


_BOX = _substitutions()
_DOUBLED = bytes(_times_two(value) for value in range(256))
# Lookup table for the ShiftRows step of AES: the input position of each output byte.
_SHIFTED = tuple((4 * (column + row) + row) % 16 for column in range(4) for row in range(4))


def _round_keys(key: bytes) -> list[bytes]:
    """The fifteen round keys of AES-256 (FIPS 197, 5.2)."""
    words = [key[start : start + 4] for start in range(0, 32, 4)]
    constant = 1
    for number in range(8, 60):
        word = words[-1]
        if number % 8 == 0:
            word = bytes(_BOX[byte] for byte in word[1:] + word[:1])
            word = bytes([word[0] ^ constant]) + word[1:]
            constant = _times_two(constant)
        elif number % 8 == 4:
            word = bytes(_BOX[byte] for byte in word)
        words.append(bytes(a ^ b for a, b in zip(words[-8], word)))
    return [b"".join(words[start : start + 4]) for start in range(0, 60, 4)]


def _block(rounds: Sequence[bytes], block: bytes) -> bytes:
    """Encrypt one block with AES (FIPS 197, 5.1)."""
    state = bytes(a ^ b for a, b in zip(block, rounds[0]))
    for number, key in enumerate(rounds[1:], start=1):
        state = bytes(_BOX[state[index]] for index in _SHIFTED)
        if number < len(rounds) - 1:
            state = _mixed(state)
        state = bytes(a ^ b for a, b in zip(state, key))
    return state


def _mixed(state: bytes) -> bytes:
    mixed = bytearray()
    for start in range(0, 16, 4):
        column = state[start : start + 4]
        total = column[0] ^ column[1] ^ column[2] ^ column[3]
        mixed += bytes(
            column[row] ^ total ^ _DOUBLED[column[row] ^ column[(row + 1) % 4]] for row in range(4)
        )
    return bytes(mixed)
