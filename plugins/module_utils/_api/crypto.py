# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encrypt and decrypt admin API bodies with the caller's secret key.

Compatible with madmin's EncryptData and DecryptData. Format: salt (32 bytes), algorithm ID (1
byte), nonce (8 bytes), then 16 KiB chunks, each with a 16-byte authentication tag.

Requests use PBKDF2 and AES-256-GCM (see docs/contributing/decisions.md). Responses use Argon2id and
are decrypted by the minio library.
"""

from __future__ import annotations

import hashlib
import os
import threading
from typing import Any, cast

from .errors import NotPossible

PBKDF2_AES_GCM = b"\x02"
ITERATIONS = 8192
PIECE = 16 * 1024
# Lock that allows one decryption at a time, to limit memory use: Argon2id needs 64 MB per
# decryption, whatever the body size.
_ONE = threading.Lock()
_LIBRARY = "install the Python library minio>=7.2.20,<8 on the host that runs the module"


class _Readable:
    """Wraps bytes in the response interface that minio.crypto.decrypt expects."""

    def __init__(self, data: bytes) -> None:
        self._data = data
        self._at = 0

    def read(self, amount: int) -> bytes:
        piece = self._data[self._at : self._at + amount]
        self._at += len(piece)
        return piece

    def close(self) -> None:
        self._data = b""

    def release_conn(self) -> None:
        """Do nothing. minio.crypto.decrypt calls this method, but no connection is open."""


def encrypt(data: bytes, secret_key: str) -> bytes:
    """Encrypt an admin API request body, which must not be empty, with the caller's secret key.

    Raises NotPossible if the Python package Crypto (installed with minio) is missing.
    """
    try:
        from Crypto.Cipher import AES
    except ImportError:
        raise NotPossible(_LIBRARY, attempt="encrypt the request") from None
    salt, nonce = os.urandom(32), os.urandom(8)
    key = hashlib.pbkdf2_hmac("sha256", secret_key.encode(), salt, ITERATIONS, 32)

    def cipher(number: int) -> Any:
        return AES.new(key, AES.MODE_GCM, nonce + number.to_bytes(4, "little"))

    whole = cipher(0).digest()
    pieces = [data[at : at + PIECE] for at in range(0, len(data), PIECE)]
    sealed = salt + PBKDF2_AES_GCM + nonce
    for number, piece in enumerate(pieces, start=1):
        gcm = cipher(number)
        gcm.update((b"\x80" if number == len(pieces) else b"\x00") + whole)
        sealed += b"".join(gcm.encrypt_and_digest(piece))
    return sealed


def decrypt(data: bytes, secret_key: str) -> bytes:
    """Decrypt an admin API response body with the caller's secret key.

    Raises NotPossible if the Python library minio is missing.
    """
    try:
        from minio import crypto
    except ImportError:
        raise NotPossible(_LIBRARY, attempt="decrypt the response") from None
    with _ONE:
        return crypto.decrypt(cast(Any, _Readable(data)), secret_key)
