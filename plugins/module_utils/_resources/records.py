# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection's own records in a cluster: sets of fingerprints, stored as IAM policies.

Every MinIO has policies, and backups contain them. These are attached to nobody, and only deny.
The format is stored, and described in docs/contributing/decisions.md.
"""

from __future__ import annotations

import contextlib
import hashlib
from collections.abc import Callable, Iterable, Iterator

from .._api.client import Client
from .._api.errors import Rejected
from .._engine.file_lock import turn
from .._engine.source import Source
from .exports import fingerprint

PREFIX = "oracle1-state-"
_ARN = "arn:aws:s3:::oracle1-state/"
_ITERATIONS = 200_000


@contextlib.contextmanager
def _if_permitted() -> Iterator[None]:
    # An account may manage users or tiers without the permission to manage policies.
    try:
        yield
    except Rejected as error:
        if error.code not in ("AccessDenied", "XMinioAdminNoSuchPolicy"):
            raise


def own_name(source: Source, kind: str, scope: str = "") -> str:
    """Name a record that holds for this cluster only. Return "" if the account may not.

    Linked sites share their policies, and a drill gets those of a backup.
    """
    with _if_permitted():
        cluster = source.admin("GET", "info", attempt="identify the cluster").json()["deploymentID"]
        return name_in(cluster, kind, scope)
    return ""


def name_in(deployment: str, kind: str, scope: str = "") -> str:
    return f"{kind}-" + hashlib.sha256(f"{deployment} {scope}".encode()).hexdigest()[:16]


def slow_hash(secret: str, name: str) -> str:
    """Hash a secret that may be weak for the record of this name."""
    return hashlib.pbkdf2_hmac("sha256", secret.encode(), name.encode(), _ITERATIONS, 16).hex()


def read(source: Source, beginning: str) -> dict[str, set[str]]:
    """Return the entries of each record whose name has this beginning."""
    policies = {}
    with _if_permitted():
        policies = source.admin("GET", "list-canned-policies", attempt="list the policies").json()
    return {
        name.removeprefix(PREFIX): {
            resource.removeprefix(_ARN)
            for statement in document.get("Statement") or ()
            for resource in statement.get("Resource") or ()
        }
        for name, document in (policies or {}).items()
        if name.startswith(PREFIX + beginning)
    }


def write(client: Client, name: str, entries: Iterable[str]) -> bool:
    """Create or replace a record. Return False if the account may not."""
    resources = [_ARN + entry for entry in sorted(entries)]
    statement = {"Effect": "Deny", "Action": ["s3:GetObject"], "Resource": resources}
    document = {"Version": "2012-10-17", "Statement": [statement]}
    with _if_permitted():
        attempt = f"write the policy {PREFIX}{name}"
        client.admin("PUT", "add-canned-policy", {"name": PREFIX + name}, document, attempt=attempt)
        return True
    return False


def remove(client: Client, name: str) -> None:
    with _if_permitted():
        attempt = f"remove the policy {PREFIX}{name}"
        client.admin("DELETE", "remove-canned-policy", {"name": PREFIX + name}, attempt=attempt)


def change(
    client: Client,
    beginning: str,
    most: int,
    added: Iterable[str],
    goes: Callable[[str], bool] = lambda _entry: False,
) -> None:
    """Change a set that is split into records of at most `most` entries.

    A record is named after its content, so parallel runs lose no entry.
    """
    with turn(PREFIX + beginning):
        there = read(client, beginning)
        merged = {name for name, entries in there.items() if any(map(goes, entries))}
        new = set(added).difference(*(there[name] for name in there.keys() - merged))
        if not new and not merged:
            return
        merged |= {name for name, entries in there.items() if len(entries) < most}
        entries = sorted(new | {one for name in merged for one in there[name] if not goes(one)})
        for at in range(0, len(entries), most):
            part = entries[at : at + most]
            name = beginning + fingerprint(" ".join(part))
            if not write(client, name, part):
                return
            merged.discard(name)
        for name in merged:
            remove(client, name)
