# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether a pool is empty.

The input is the content of the nodes' drives. Pure functions, no I/O.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import Any

Facts = Mapping[str, Any]
# Maximum number of object names in a message.
SHOWN = 5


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
