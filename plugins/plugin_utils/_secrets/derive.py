# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive all generated credentials from one master secret.

Every controller gets the same results, so none has to store them. Any change to the derivation
changes every credential of every cluster.
"""

from __future__ import annotations

import hmac
import re
import string
from collections.abc import Mapping
from typing import Any

from ansible.utils.display import Display

from .former import Files
from .generations import GENERATIONS, merged

ALPHABET = string.ascii_letters + string.digits
# Length of a derived secret: the most that MinIO accepts for a service account's secret key.
LENGTH = 40
MASTER, CLUSTER = "minio_master_secret", "minio_cluster_name"
PREVIOUS = "minio_previous_master_secrets"
# How many key versions around the current one are looked at. A key version may be a date.
NEAR = 100


def octets(master: str, length: int, *label: Any) -> bytes:
    """Derive `length` bytes from the master secret and a label, with HKDF-SHA512 (RFC 5869).

    Label parts are length-prefixed, so ("a", "bc") differs from ("ab", "c").
    """
    parts = [str(part).encode() for part in ("oracle1.minio/1", *label)]
    info = b"".join(len(part).to_bytes(2, "big") + part for part in parts)
    key = hmac.digest(bytes(64), master.encode(), "sha512")
    found = block = b""
    for number in range(1, -(-length // 64) + 1):
        block = hmac.digest(key, block + info + bytes([number]), "sha512")
        found += block
    return found[:length]


def secret(master: str, cluster: str, name: str, generation: int = 1, length: int = LENGTH) -> str:
    """Derive the alphanumeric secret called `name` from the master secret.

    Each character is chosen from 16 bits, which keeps the modulo bias below 0.1 %.
    """
    raw = octets(master, 2 * length, cluster, "secret", name, generation)
    return "".join(
        ALPHABET[int.from_bytes(raw[at : at + 2], "big") % len(ALPHABET)]
        for at in range(0, 2 * length, 2)
    )


def stray(master: Any) -> str:
    """Describe an invisible character at either end of the master secret, or return "".

    It is never stripped: clusters have their credentials from the secret as it is.
    """
    names = {"\n": "a line break", "\r": "a carriage return", "\ufeff": "a byte order mark"}
    names |= {" ": "a space", "\t": "a tab", "\r\n": "a carriage return and a line break"}
    found = []
    for where, pattern in (("begins", r"\A(\r\n|.)"), ("ends", r"(\r\n|.)\Z")):
        edge = re.search(pattern, master, re.DOTALL) if isinstance(master, str) else None
        if edge and (edge[1].isspace() or not edge[1].isprintable()):
            found.append(f"{where} with {names.get(edge[1]) or f'U+{ord(edge[1]):04X}'}")
    return f"{MASTER} {' and '.join(found)}" if found else ""


def check_previous(master: Any, previous: Any) -> list[str]:
    """Report previous master secrets that are no strings, or that include the current one."""
    if not isinstance(previous, (list, tuple)):
        return [f'{PREVIOUS} is not a list; write it as ["OLD SECRET"]']
    if not all(one and isinstance(one, str) for one in previous):
        return [f"{PREVIOUS} has an entry that is empty or not a string; put each secret in quotes"]
    if master in previous:
        return [
            f"{PREVIOUS} has the value of {MASTER}; give {MASTER} a new value, for example from "
            "`openssl rand -base64 36`"
        ]
    return []


class Secrets:
    """Derives a cluster's passwords and secret keys by name, such as "root" or "user:ocr".

    previous: the same for each previous master secret.
    """

    def __init__(
        self,
        master: Any,
        cluster: Any,
        generations: Mapping[str, Any] | None = None,
        former: Files | None = None,
        previous: Any = (),
    ) -> None:
        if not master:
            raise ValueError(
                f"{MASTER} is not set. Put a random string of at least 32 characters into the "
                "vault, for example from `openssl rand -base64 36`; all generated credentials "
                "are derived from it"
            )
        if not isinstance(master, str):
            raise ValueError(
                f"{MASTER} is not a string, and YAML may change the digits of a number; put "
                "it in quotes"
            )
        self.master, self.cluster, self.generations = master, str(cluster), generations or {}
        self.former = former
        if problems := check_previous(master, previous):
            raise ValueError(problems[0])
        self.previous: list[Secrets] = [Secrets(one, cluster, generations) for one in previous]

    def generation(self, name: str) -> int:
        written = self.generations.get(name, 1)
        if not str(written).isdecimal():
            raise ValueError(f"{GENERATIONS}: {name} is {written}; give a whole number, such as 2")
        return int(written)

    def generations_so_far(self, name: str) -> list[int]:
        """Return the current key version, those shortly before it, and the first."""
        now = self.generation(name)
        return sorted({1, *range(max(1, now - NEAR), now + 1)}, reverse=True)

    def get(self, name: str, length: int = LENGTH, generation: int | None = None) -> str:
        generation = self.generation(name) if generation is None else generation
        kept = self.former.secret(name) if self.former and generation == 1 else ""
        return kept or secret(self.master, self.cluster, name, generation, length)


def from_variables(variables: Mapping[str, Any], templar: Any, loader: Any) -> Secrets:
    """Create a Secrets object from minio_master_secret and the related Ansible variables."""
    master, cluster = (templar.template(variables.get(name)) for name in (MASTER, CLUSTER))
    if fault := stray(master):
        Display().warning(
            f"{fault}, which is part of the secret: without it, all credentials and keys differ. "
            "If the cluster was installed with it, keep it, and note it on your copy of the secret."
        )
    # The default cluster name "oracle1" is repeated below, because this code also runs outside the
    # roles, where role defaults are undefined.
    former = Files(variables, templar, loader)
    previous = templar.template(variables.get(PREVIOUS)) or ()
    generations = merged(variables, templar, loader)
    return Secrets(master, cluster or "oracle1", generations, former, previous)
