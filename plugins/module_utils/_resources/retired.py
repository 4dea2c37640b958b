# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The derived secret keys that a cluster has retired, and must not get again by accident."""

from __future__ import annotations

import re
from collections.abc import Collection

from .._api.client import Client
from .._engine.source import Source
from . import records
from .exports import fingerprint

_KIND = "retired-"
# This many fingerprints fit into a policy of 20 KiB.
_MOST = 400
_DERIVED = re.compile(r"(?=.*[a-z])(?=.*[A-Z])[A-Za-z0-9]{40}")


def if_derived(secret: str) -> str:
    """Return the fingerprint of a secret that looks derived, and so cannot be guessed, else ""."""
    return fingerprint(secret) if _DERIVED.fullmatch(secret) and len(set(secret)) > 16 else ""


def read(source: Source) -> set[str]:
    """Return the fingerprints of all retired secrets."""
    return set().union(*records.read(source, _KIND).values())


def add(client: Client, fingerprints: Collection[str]) -> None:
    if fingerprints:
        records.change(client, _KIND, _MOST, fingerprints)
