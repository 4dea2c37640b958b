# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether objects can safely move off a pool, and whether a pool is empty.

The input is the content of the nodes' drives. Pure functions, no I/O.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import Any

Facts = Mapping[str, Any]
# Maximum number of object names in a message.
SHOWN = 5
# IDs, from releases.yml, of two MinIO bugs that affect nested object keys: when the object `a`
# moves to another pool, the object `a/b` is deleted or left behind.
NESTED_FAULTS = frozenset({"DATA-7", "DATA-8"})


def _by_share(
    contents: Mapping[str, Facts], sources: Collection[Any]
) -> tuple[dict[str, Facts], list[str]]:
    """Count each host's share of a pool as a node. Returns all contents, and the sources' keys.

    A host in several pools has the `results` of a loop over them. A source is a host or a pool.
    """
    if silent := [host for host in sources if isinstance(host, str) and host not in contents]:
        raise ValueError(f"the drives of {', '.join(silent)} were not listed")
    found, leaving = {}, []
    for host, content in contents.items():
        for number, result in enumerate(content.get("results", [{"content": content}])):
            found[f"{host} {number}"] = result["content"]
            if host in sources or result.get("__minio_topology_share") in list(sources):
                leaving.append(f"{host} {number}")
    if not leaving and any(isinstance(source, Mapping) for source in sources):
        raise ValueError("no node has listed the drives of the pool")
    return found, leaving


def moving(
    contents: Mapping[str, Facts],
    nodes: Collection[Any],
    kind: str,
    aside: bool = False,
    fixed: Collection[str] = (),
    buckets: Sequence[Facts] = (),
) -> dict[str, Any]:
    """Find the objects that a decommission or rebalance would damage.

    MinIO moves a pool's objects without checking for newer copies in the other pools.

    `contents`: the results of oracle1.minio.pool_content_info by node, for all pools.
    `nodes`: the source pools, or their nodes.
    `kind`: decommission or rebalance. A rebalance does not move settings.
    `aside`: whether outdated copies may be set aside, that is, moved to .minio.sys/superseded.
    `fixed`: the integrity faults that are fixed in every running server.
    `buckets`: the entries that oracle1.minio.manifest_info exports, to check their lifecycle rules.

    Returns `problems` with their fixes, a `note` about unfinished uploads, the paths of superseded
    `settings`, and `due`, which says whether anything must be set aside.
    """
    contents, nodes = _by_share(contents, nodes)
    here = {node: contents[node] for node in nodes}
    older = _older_settings(contents, nodes) if kind == "decommission" else []
    superseded, problems = _names(here, "superseded"), []
    if superseded and not aside:
        problems.append(
            f"{_count(here, 'superseded')} objects would revert to an older version: another pool "
            "has newer copies, and MinIO would overwrite them with the older ones "
            f"({_show(superseded)}); set the older copies aside first, which deletes nothing, "
            "with -e minio_topology_set_aside=true"
        )
    if older and not aside:
        problems.append(
            f"{len(older)} settings, such as accounts and policies, would revert to an older "
            f"version ({_show(older)}); set the older copies aside first with -e "
            "minio_topology_set_aside=true"
        )
    for key, why in (
        (
            "stuck",
            "would revert to an older version when the pool's data moves. The older copies cannot "
            "be set aside, because other versions or objects are in the same folder; copy each "
            "affected object to another key, delete it with all its versions, and copy it back",
        ),
        (
            "nested",
            "would be deleted when the pool's data moves, because these objects' keys begin with "
            "the key of another object and a slash; update to the default build of MinIO, which "
            "is patched, or copy the objects to other keys, delete the originals, and copy them "
            "back after the move",
        ),
        (
            "markers",
            "would reappear after their deletion, because MinIO does not move a lone delete "
            "marker to another pool; remove the marker by its version id and delete the object "
            "again, or delete all its versions",
        ),
    ):
        names = _names(here, key)
        if names and not (key == "nested" and NESTED_FAULTS.issubset(fixed)):
            problems.append(f"{_count(here, key)} objects {why} ({_show(names)})")
    rules = _expiring(buckets) if kind == "decommission" and "DATA-38" not in fixed else []
    if rules:
        problems.append(
            "The running MinIO release has the integrity fault DATA-38: a decommission destroys "
            "current versions whose expiry is due, even under retention or legal hold. These rules "
            f"expire current versions: {', '.join(rules)}. Update all nodes to the default build "
            "with upgrade.yml. Or set `enabled: false` on these rules and run configure.yml, then "
            "enable them again after the decommission. If the decommission is already running, "
            "stop it first with -e minio_topology_stop=true"
        )
    uploads = max((content["uploads"] for content in here.values()), default=0)
    note = (
        f"{uploads} multipart uploads are in progress; any that are not completed before the "
        "pool's data moves will fail with NoSuchUpload"
        if uploads
        else ""
    )
    return {"problems": problems, "note": note, "settings": older, "due": bool(superseded or older)}


def _expiring(buckets: Sequence[Facts]) -> list[str]:
    """Name the enabled lifecycle rules that expire current versions in buckets with versions.

    A rule counts even if nothing is due yet, because a decommission can take days.
    """
    return [
        f"{rule['id']} (bucket {bucket['name']})"
        for bucket in buckets
        if bucket.get("object_lock") or bucket.get("versioning") in ("enabled", "suspended")
        for rule in bucket.get("lifecycle", ())
        if rule.get("enabled", True) and (rule.get("expire_days") or rule.get("expire_date"))
    ]


def left(contents: Mapping[str, Facts], nodes: Collection[Any]) -> dict[str, Any]:
    """Find the objects and settings that a decommission has left on a pool's nodes.

    Only objects on at least two drives count, because a single part cannot be read.
    Returns `left` (whether any remain), `text` (their description), a `note` about unreadable
    leftovers, and a lower bound of the open multipart `uploads`.
    """
    contents, nodes = _by_share(contents, nodes)
    contents = {node: contents[node] for node in nodes}
    drives = sum(content["drives"] for content in contents.values())
    objects: Counter[str] = Counter()
    settings: Counter[str] = Counter()
    for content in contents.values():
        objects.update(content["objects"]["names"])
        settings.update(content["settings"])
    copies = objects + settings
    # `whole` lists the objects and settings files that have at least two copies. A single copy is a
    # leftover: its write was never acknowledged, or it was deleted while that drive was offline.
    whole = sorted(
        [name for name, count in objects.items() if count >= min(2, drives)]
        + [name for name, count in settings.items() if count >= min(2, len(contents))]
    )
    cut = any(
        content["objects"]["count"] > len(content["objects"]["names"])
        for content in contents.values()
    )
    pieces = len(copies) - len(whole)
    note = (
        f"{pieces} objects exist on only one drive, which is not enough to read them "
        f"({_show(sorted(set(copies) - set(whole)))})"
        if pieces
        else ""
    )
    return {
        "left": bool(whole or cut),
        "note": note,
        "uploads": max((content["uploads"] for content in contents.values()), default=0),
        "text": (
            f"{max([_count(contents, 'objects'), len(whole)])} objects or settings are left in "
            f"the pool ({_show(whole or sorted(copies))})"
        ),
    }


def _older_settings(contents: Mapping[str, Facts], nodes: Collection[str]) -> list[str]:
    times: list[dict[str, int]] = [{}, {}]
    for node, content in contents.items():
        seen = times[node in nodes]
        for path, moment in content["settings"].items():
            seen[path] = max(seen.get(path, 0), moment)
    others, own = times
    return sorted(path for path, moment in own.items() if moment < others.get(path, 0))


def _names(contents: Mapping[str, Facts], key: str) -> list[str]:
    return sorted({name for content in contents.values() for name in content[key]["names"]})


def _count(contents: Mapping[str, Facts], key: str) -> int:
    """Count the objects of one category, such as `superseded`, that the nodes' drives hold.

    The result is a lower bound. It is not a sum, because all nodes hold parts of each object.
    """
    return max(
        [len(_names(contents, key)), *(content[key]["count"] for content in contents.values())]
    )


def _show(names: Sequence[str]) -> str:
    return ", ".join(names[:SHOWN]) + (", ..." if len(names) > SHOWN else "")
