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
"""

from __future__ import annotations

import io
import sys
import zipfile
from types import ModuleType

FILE = ".minio.sys/format.json"
PATH = "/minio/admin/v3/inspect-data"
_PIECE, _TAG, _HEAD = 16384, 16, 33


def drives(answer: bytes) -> set[str]:
    """Return the drives (`host:port/path`) that supplied a file to an inspect-data response.

    Raises ValueError if the response is invalid.
    """
    names = _open(answer).namelist()
    return {name[: -len(FILE) - 1] for name in names if name.endswith(f"/{FILE}")}


def files(answer: bytes) -> dict[str, bytes]:
    """Unpack a response of MinIO's inspect-data API into {drive and file path: content}.

    Raises ValueError if the response is invalid.
    """
    archive = _open(answer)
    return {name: archive.read(name) for name in archive.namelist()}


def _open(answer: bytes) -> zipfile.ZipFile:
    if len(answer) <= _HEAD or answer[0] != 1:
        raise ValueError("the inspect-data response has an unknown format")
    try:
        return zipfile.ZipFile(io.BytesIO(_decrypt(answer[1:_HEAD], answer[_HEAD:])))
    except zipfile.BadZipFile as error:
        raise ValueError(f"the inspect-data response is not a zip file: {error}") from None


def _decrypt(key: bytes, data: bytes) -> bytes:
    """Decrypt the chunks. Without its tag, AES-GCM is AES-CTR with a counter that starts at 2."""
    return b"".join(
        _aes_ctr(
            key,
            bytes(8) + number.to_bytes(4, "little") + (2).to_bytes(4, "big"),
            data[start : start + _PIECE + _TAG][:-_TAG],
        )
        for number, start in enumerate(range(0, len(data), _PIECE + _TAG), start=1)
    )


def _aes_ctr(key: bytes, counter: bytes, data: bytes) -> bytes:
    aes = library()
    return aes.Cipher(aes.algorithms.AES(key), aes.modes.CTR(counter)).decryptor().update(data)


def library() -> ModuleType:
    """Return the ciphers of `cryptography`. Raises ValueError if this Python lacks them."""
    try:
        # Imported late: most modules that include this file never decrypt.
        from cryptography.hazmat.primitives import ciphers
    except ImportError as error:
        raise ValueError(
            f"{sys.executable} on this node cannot import cryptography ({error}). Install the "
            "package python3-cryptography. If ansible_python_interpreter is not the distribution's "
            f"Python, set it to /usr/bin/python3, or run `{sys.executable} -m pip install "
            "cryptography`"
        ) from None
    return ciphers
