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

from .._secrets import derive, encryption_keys
from .._secrets.encryption_keys import CHOICE, KEY, PREVIOUS_KEYS
from .model import Check, Cluster, Findings
from .settings import VARIABLE
from .specs import defaults

MOVED = "minio_preflight_key_moved"
GUIDE = "docs/encryption.md#replace-the-key"


def wanted(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return which KMS a node's variables configure, and digests of the keys if they are static.

    `choice` is the value of minio_server_encryption, if only that variable asks for the key.
    `names` are those of the keys. `is_exposed`: a previous master secret derives the current key.
    """
    settings = values.get(VARIABLE)
    settings = settings if isinstance(settings, Mapping) else {}
    service = next(iter(encryption.services(settings)), "")
    keys, choice, secrets = [str(settings.get(encryption.STATIC) or "")], "", _secrets(values)
    if encryption_keys.are_used(values):
        service, choice = "a static key", values[CHOICE]
        keys = encryption_keys.keys(values, secrets)
    return {
        "service": service,
        "digest": encryption.digest(keys[0]) if keys[0] else "",
        "previous": [encryption.digest(key) for key in keys[1:]],
        "names": sorted({key.partition(":")[0] for key in keys if ":" in key}),
        "is_exposed": keys[0] in map(encryption_keys.derived, secrets.previous if secrets else ()),
        "choice": choice,
    }


def _secrets(values: Mapping[str, Any]) -> derive.Secrets | None:
    """Other checks report invalid variables."""
    master, cluster, generations, previous = map(
        values.get, (derive.MASTER, derive.CLUSTER, derive.GENERATIONS, derive.PREVIOUS)
    )
    try:
        generations = generations if isinstance(generations, Mapping) else {}
        secrets = derive.Secrets(master, cluster, generations, previous=previous or ())
        secrets.generation("encryption")
    except ValueError:
        return None
    return secrets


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
    nodes: Mapping[str, Mapping[str, Any]], new: Mapping[str, Any], moved: bool
) -> tuple[list[str], list[str]]:
    """Reject a change of KMS or encryption key that would make the stored data unreadable.

    Returns (problems, warnings).
    `nodes`: the result of encryption.found, by node. `new`: the result of `wanted`. `moved`:
    whether the operator has imported the old key into the new KMS, or given all objects the
    current key.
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
    if several := [name for name in other if old[name]["previous"]]:
        return [
            f"{join(several)}: objects may need a previous encryption key, which "
            f"{new['service']} cannot hold. Remove the previous keys first ({GUIDE})"
        ], []
    if other and not moved:
        service = old[other[0]]["service"]
        return [
            f"{join(other)}: the data is encrypted with {service}, but the inventory configures "
            f"{new['service']}. Import the old key into the new KMS first (docs/encryption.md), "
            f"then run this playbook with -e {MOVED}=true"
        ], []
    static = {name: node for name, node in old.items() if node["digest"] and new["digest"]}
    return _replacement(static, new, moved)[:1], []


def _replacement(
    nodes: Mapping[str, Mapping[str, Any]], new: Mapping[str, Any], moved: bool
) -> list[str]:
    """A static key may change if the inventory keeps the old one, which objects still need."""
    kept, problems = {new["digest"], *new["previous"]}, []
    if lost := [name for name, node in nodes.items() if node["digest"] not in kept]:
        file = nodes[lost[0]]["file"] or "/etc/default/minio"
        problems.append(
            f"{join(lost)}: {KEY} differs from the key that encrypted the data. If you are "
            f"changing {derive.MASTER}, put the old one into {derive.PREVIOUS}. If that is lost, "
            f"or the key is your own, put the old key into {PREVIOUS_KEYS}. The old key is in "
            f"{file} on {lost[0]}"
        )
    if back := [name for name, node in nodes.items() if new["digest"] in node["previous"]]:
        problems.append(
            f"{join(back)}: the inventory's encryption key is one that the cluster has replaced. "
            f"Use the newest vault, and check that {derive.MASTER} and {derive.PREVIOUS} are not "
            "exchanged"
        )
    dropped = [name for name, node in nodes.items() if set(node["previous"]) - kept]
    if dropped and not moved:
        problems.append(
            f"{join(dropped)}: the inventory lacks a previous encryption key, which older objects "
            f"may need. Put its master secret back into {derive.PREVIOUS}, or the key into "
            f"{PREVIOUS_KEYS}. The keys are in {nodes[dropped[0]]['file']} on {dropped[0]}. To "
            f"remove a key, see {GUIDE}"
        )
    return problems


def check_previous_keys(cluster: Cluster, found: Findings) -> None:
    new = cluster.options["encryption"]
    if len(new["names"]) > 1:
        found.problems.append(
            f"{KEY} and the previous keys have the names {join(new['names'])}; give the new key "
            "the name of the old one, because buckets and objects refer to it"
        )
    if new["previous"] and not cluster.options["reads_previous_keys"]:
        found.problems.append(
            "the encryption key is replaced, but only the default build reads previous keys. Use "
            f"that build, or see {GUIDE}"
        )
    if new["is_exposed"]:
        found.warnings.append(
            f"{KEY} comes from a previous master secret, which therefore still opens the drives. "
            "Remove the variable to replace the key"
        )


CHECKS: tuple[Check, ...] = (check_key, check_previous_keys)
