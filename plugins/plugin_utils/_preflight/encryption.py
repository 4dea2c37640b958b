# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that a cluster keeps its key, and that an existing cluster gets none by default.

Once MinIO has a key, it also encrypts its IAM data and settings, even if no object is encrypted.
The key can therefore never be removed.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join
from ansible_collections.oracle1.minio.plugins.module_utils._facts import encryption

from .model import Check, Cluster, Findings
from .settings import VARIABLE
from .specs import defaults

CHOICE, KEY = "minio_server_encryption", "minio_server_encryption_key"
MOVED = "minio_preflight_key_moved"


def wanted(values: Mapping[str, Any]) -> dict[str, str]:
    """Return which KMS a node's variables configure, and a digest of the key if it is static.

    `choice` is the value of minio_server_encryption, if only that variable asks for the key.
    """
    settings = values.get(VARIABLE)
    settings = settings if isinstance(settings, Mapping) else {}
    service = next(iter(encryption.services(settings)), "")
    key = settings.get(encryption.STATIC) or ""
    choice = ""
    if not service and values.get(CHOICE, "none") != "none":
        service, key, choice = "a static key", values.get(KEY) or "", values[CHOICE]
    digest = encryption.digest(str(key)) if key else ""
    return {"service": service, "digest": digest, "choice": choice}


def check_key(cluster: Cluster, found: Findings) -> None:
    nodes = {name: facts["encryption"] for name, facts in cluster.nodes.items()}
    new, given = cluster.options["encryption"], cluster.options["inventory_variables"]
    by_default = new["choice"] == defaults()[CHOICE] and CHOICE not in (given or ())
    plain = [name for name, node in nodes.items() if node["plain"]]
    if by_default and plain:
        found.problems.append(
            f"{join(plain)}: accounts and settings are not encrypted, so each drive holds all "
            f"secret keys. Choose in group_vars/all: `{CHOICE}: buckets` encrypts them, but no "
            "object; all nodes restart together once, it cannot be undone, and you then rotate "
            f"the secrets. `{CHOICE}: none` changes nothing "
            "(docs/encryption.md#switch-it-on-in-an-existing-cluster)"
        )
        return
    problems, warnings = compare(nodes, new, cluster.options["key_moved"])
    found.problems.extend(problems)
    found.warnings.extend([] if by_default else warnings)


def compare(
    nodes: Mapping[str, Mapping[str, str]], new: Mapping[str, str], moved: bool
) -> tuple[list[str], list[str]]:
    """Reject a change of KMS or encryption key that would make the stored data unreadable.

    Returns (problems, warnings).
    `nodes`: the result of encryption.found, by node. `new`: the result of `wanted`. `moved`:
    whether the operator has imported the old key into the new KMS.
    """
    old = {name: node for name, node in nodes.items() if node["service"]}
    if not old:
        return [], [
            "this run enables encryption at rest, which cannot be undone. If you lose the key, "
            "you lose the accounts and encrypted objects; keep a copy of the Ansible vault in a "
            "safe place. In an existing cluster, rotate the secrets afterwards "
            "(docs/encryption.md)"
        ] if new["service"] else []
    if not new["service"]:
        fix = (
            f'set {CHOICE}: buckets. The value "buckets" keeps the key, but encrypts new objects '
            "only if their bucket has encryption enabled"
            if any(node["file"] for node in old.values())
            else f"put the MINIO_KMS_ variables of the previous KMS back into {VARIABLE}"
        )
        return [
            f"{join(old)}: the inventory removes the encryption key, but MinIO needs it to read "
            f"its encrypted IAM data and settings; {fix}"
        ], []
    other = [name for name, node in old.items() if node["service"] != new["service"]]
    if other and not moved:
        service = old[other[0]]["service"]
        return [
            f"{join(other)}: the data is encrypted with {service}, but the inventory configures "
            f"{new['service']}. Import the old key into the new KMS first (docs/encryption.md), "
            f"then run this playbook with -e {MOVED}=true"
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
        f"{join(changed)}: {KEY} differs from the key that encrypted the data. If "
        f"minio_master_secret has changed, store the old key in the vault as {KEY}. The old key "
        f"is in {file} on {changed[0]}"
    ], []


CHECKS: tuple[Check, ...] = (check_key,)
