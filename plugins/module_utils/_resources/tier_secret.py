# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remember which secret a tier was given, because no API of MinIO reveals it."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator

from .._api.client import Client
from .._engine.source import Source
from . import records

_KIND = "tier"


def is_recorded(source: Source, tier: str, secret: str) -> bool:
    """Whether this is the secret that the calling account last gave the tier."""
    name = records.own_name(source, _KIND, tier)
    known = records.read(source, name).get(name) if name else None
    return bool(known) and known == {_fingerprint(source.like(), name, secret)}


@contextlib.contextmanager
def recording(client: Client, tier: str, secret: str | None) -> Iterator[None]:
    """Surround a change of a tier, so that no interruption leaves the record of another secret."""
    name = records.own_name(client, _KIND, tier)
    if name:
        records.remove(client, name)
    yield
    if name and secret:
        records.write(client, name, [_fingerprint(client, name, secret)])


def _fingerprint(client: Client, name: str, secret: str) -> str:
    # With the caller's secret key in it, a reader of the record cannot test guesses.
    return records.slow_hash(json.dumps([client.secret_key, secret]), name)
