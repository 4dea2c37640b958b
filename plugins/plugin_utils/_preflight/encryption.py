# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a cluster keeps the key that opens what it has encrypted. Pure functions, no I/O.

With a key the server encrypts its accounts and settings as well, whatever is encrypted of the
objects. So a cluster that has one needs it for ever.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join
from ansible_collections.oracle1.minio.plugins.module_utils._facts import encryption

from .settings import VARIABLE

CHOICE, KEY = "minio_server_encryption", "minio_server_encryption_key"
MOVED = "minio_preflight_key_moved"


def wanted(values: Mapping[str, Any]) -> dict[str, str]:
    """The `service` that a node's variables give it, and the `digest` of a static key."""
    settings = values.get(VARIABLE)
    settings = settings if isinstance(settings, Mapping) else {}
    service = next(iter(encryption.services(settings)), "")
    key = settings.get(encryption.STATIC) or ""
    if not service and values.get(CHOICE, "none") != "none":
        service, key = "a static key", values.get(KEY) or ""
    return {"service": service, "digest": encryption.digest(str(key)) if key else ""}


def judge(
    nodes: Mapping[str, Mapping[str, str]], new: Mapping[str, str], moved: bool
) -> tuple[list[str], list[str]]:
    """Problems and warnings.

    `nodes`: what encryption.found returned, by node. `new`: what `wanted` did. `moved`: whether the
    new service has been given the old key.
    """
    old = {name: node for name, node in nodes.items() if node["service"]}
    if not old:
        return [], [
            "from now on the cluster encrypts, which cannot be taken back. Whoever loses the key "
            "loses the data: keep a copy of the vault in a safe (docs/encryption.md)"
        ] if new["service"] else []
    if not new["service"]:
        fix = (
            f"set {CHOICE}: buckets, and only buckets that ask for it encrypt new objects"
            if any(node["file"] for node in old.values())
            else f"put its MINIO_KMS_ variables back into {VARIABLE}"
        )
        return [
            f"{join(old)}: the cluster encrypts, also its own accounts and settings, which nobody "
            f"can read without the key; {fix}"
        ], []
    other = [name for name, node in old.items() if node["service"] != new["service"]]
    if other and not moved:
        service = old[other[0]]["service"]
        return [
            f"{join(other)}: what is encrypted needs {service}, and the variables give the nodes "
            f"{new['service']}. Bring the old key there first (docs/encryption.md), then run this "
            f"with -e {MOVED}=true"
        ], []
    changed = [
        name
        for name, node in old.items()
        if name not in other and node["digest"] and new["digest"] not in ("", node["digest"])
    ]
    if not changed:
        return [], []
    file = old[changed[0]]["file"] or "/etc/default/minio"
    return [
        f"{join(changed)}: the data is encrypted with another key than {KEY}. If "
        f"minio_master_secret has changed, write the old key into the vault as {KEY}. It is in "
        f"{file} on {changed[0]}"
    ], []
