# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give the accounts of a manifest their derived secret keys, and follow their key versions."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._manifest.escapes import unescaped
from ansible_collections.oracle1.minio.plugins.module_utils._resources.exports import fingerprint

from .derive import NEAR, Secrets

# Manifest section -> (the option that names an account, the prefix of its secret's name).
# For example, the secret key of the user "ocr" is derived under the name "user:ocr".
ACCOUNTS = {"users": ("name", "user"), "service_accounts": ("access_key", "service_account")}


def _named(manifest: Mapping[str, Any], key: str) -> Iterator[tuple[str, Mapping[str, Any]]]:
    option, kind = ACCOUNTS[key]
    return ((f"{kind}:{unescaped(entry.get(option))}", entry) for entry in manifest.get(key) or ())


def _derives(entry: Mapping[str, Any]) -> bool:
    return "secret_key" not in entry and entry.get("state") != "absent"


def with_secrets(
    manifest: Mapping[str, Any], secrets: Secrets, update: bool = False
) -> dict[str, Any]:
    """Return the manifest with a derived secret key for each account that has none.

    An existing account is rotated to the derived key only if `update` is true or its key version is
    above 1: an adopted account has a secret key that the inventory does not know.
    """

    def filled(name: str, entry: Mapping[str, Any]) -> dict[str, Any]:
        if not _derives(entry):
            return dict(entry)
        kept = {} if update or secrets.generation(name) > 1 else {"update_secret": "on_create"}
        return {**kept, **entry, "secret_key": secrets.get(name)}

    keys = [key for key in ACCOUNTS if manifest.get(key)]
    return {**manifest, **{key: [filled(*one) for one in _named(manifest, key)] for key in keys}}


def described(manifest: Mapping[str, Any], secrets: Secrets) -> dict[str, Any]:
    """Return the option `derived` of the apply module. See its class Derived."""
    names, implied, raised, superseded, exposed = {}, [], [], set(), set()
    for name, entry in (one for key in ACCOUNTS for one in _named(manifest, key)):
        now = secrets.generation(name)
        for generation in secrets.generations_so_far(name):
            exposed |= {
                fingerprint(one.get(name, generation=generation)) for one in secrets.previous
            }
            secret = secrets.get(name, generation=generation)
            if generation == now and _derives(entry):
                names[fingerprint(secret)] = name
                implied += [] if entry.get("update_secret") else [fingerprint(secret)]
                raised += [fingerprint(secret)] * (now > 1)
            elif secret != entry.get("secret_key") or entry.get("state") == "absent":
                superseded.add(fingerprint(secret))
    return {
        "names": names,
        "implied": implied,
        "raised": raised,
        "superseded": sorted(superseded),
        "exposed": sorted(exposed),
        "has_previous": bool(secrets.previous),
        "key": secrets.get("given", generation=0),
    }


def usable_generation(secrets: Secrets, name: str, current: str, retired: Collection[str]) -> int:
    """Return the key version that an account has, or else the one after its last retired one.

    current: the fingerprint of the account's secret key, if any.
    """
    generation = last = secrets.generation(name)
    while generation < last + NEAR:
        generation += 1
        mark = fingerprint(secrets.get(name, generation=generation))
        if mark == current:
            return generation
        last = generation if mark in retired else last
    return last + 1


def overruled(manifest: Mapping[str, Any], secrets: Secrets) -> list[str]:
    """List the accounts whose secret_key keeps their raised key version from having an effect."""
    return [
        name
        for key in ACCOUNTS
        for name, entry in _named(manifest, key)
        if secrets.generation(name) > 1
        and entry.get("secret_key") not in (None, "", secrets.get(name))
    ]
