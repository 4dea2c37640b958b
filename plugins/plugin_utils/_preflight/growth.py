# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the lines that turn added drives and hosts into a new pool, and validate them first."""

from __future__ import annotations

import itertools
import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._topology.topology import SET_SIZES, default_parity, plan
from .model import Facts, Place

Pool = dict[str, Any]
Paths = Mapping[str, Sequence[str]]


@dataclass(frozen=True)
class Layout:
    """The inventory's variables that decide the erasure sets."""

    pools: Sequence[Facts]
    # minio_server_drives of each node, in the order of the group.
    drives: Mapping[str, Sequence[Facts]]
    parity: Any
    set_drive_count: Any
    allow_node_loss: bool

    @property
    def paths(self) -> Paths:
        return {
            host: [drive["path"].rstrip("/") for drive in drives]
            for host, drives in self.drives.items()
        }

    def plan(self, pools: Sequence[Facts], parity: Any, allow: bool) -> Facts:
        return plan(
            list(pools), parity=parity, set_drive_count=self.set_drive_count, allow_node_loss=allow
        )


def places(pools: Sequence[Facts]) -> set[Place]:
    return {
        (str(host), str(path).rstrip("/"))
        for pool in pools
        for host in pool["hosts"]
        for path in pool["drives"]
    }


def advice(layout: Layout, running: Sequence[Facts]) -> str:
    """Return the error for drives or hosts that were added without a new pool, or else "".

    `running`: the cluster's pools, each with `hosts` and `drives`.
    """
    used = places(running)
    listed = {(host, path) for host, paths in layout.paths.items() for path in paths}
    declared = [places([pool]) for pool in layout.pools]
    is_kept = declared[: len(running)] == [places([pool]) for pool in running]
    if not running or not used < listed or (is_kept and listed <= places(layout.pools)):
        return ""
    # The volume list lacks `set_size` and `parity`.
    kept = [
        {**pool, **{key: value for key, value in written.items() if key not in pool}}
        for pool, written in zip(running, itertools.chain(layout.pools, itertools.repeat({})))
    ]
    current = layout.plan(kept, layout.parity, allow=True)
    if current["problems"]:
        return ""
    added = {
        host: fresh
        for host, paths in layout.paths.items()
        if (fresh := [path for path in paths if (host, path) not in used])
    }
    for proposal in _proposals(added, kept):
        new = [pool for one in proposal if (pool := _sized(layout, kept, one, current["parity"]))]
        if proposal and len(new) == len(proposal):
            return _message(layout, [*kept, *new], current["parity"], added)
    return ""


def _proposals(added: Paths, kept: Sequence[Facts]) -> Iterator[list[Pool]]:
    """Yield lists of new pools. The first need no further edit, and the last needs more drives."""
    by_paths: dict[frozenset[str], Pool] = {}
    by_hosts: dict[tuple[str, ...], Pool] = {}
    for host, paths in added.items():
        by_paths.setdefault(frozenset(paths), {"hosts": [], "drives": paths})["hosts"].append(host)
    every = list(dict.fromkeys(path for paths in added.values() for path in paths))
    for path in every:
        hosts = [host for host, paths in added.items() if path in paths]
        by_hosts.setdefault(tuple(hosts), {"hosts": hosts, "drives": []})["drives"].append(path)
    yield list(by_paths.values())
    yield list(by_hosts.values())
    # A new host has inherited the old hosts' drives from group_vars.
    yield [pool for hosts, pool in by_hosts.items() if set(hosts) == set(added)]
    hosts = list(dict.fromkeys([*kept[-1]["hosts"], *added]))
    taken = {path for host, path in places(kept) if host in hosts}
    stem = kept[-1]["drives"][-1].rstrip("0123456789")
    numbered = (f"{stem}{number}" for number in itertools.count(1))
    free = itertools.chain(every, (path for path in numbered if path not in every))
    most = max(len(paths) for paths in added.values())
    paths = list(itertools.islice((path for path in free if path not in taken), max(SET_SIZES)))
    for count in range(most, len(paths) + 1):
        yield [{"hosts": hosts, "drives": paths[:count]}]


def _sized(layout: Layout, kept: Sequence[Facts], pool: Pool, parity: int) -> Pool | None:
    """Return the pool, with a `set_size` if it needs one to survive the loss of a node."""
    for one in (pool, *({**pool, "set_size": size} for size in reversed(SET_SIZES))):
        alone = layout.plan([one], parity, allow=False)
        if alone["survives_nodes"] and not layout.plan([*kept, one], parity, True)["problems"]:
            return one
    return None


def _message(layout: Layout, pools: Sequence[Pool], parity: int, added: Paths) -> str:
    lines = ["minio_server_pools:", *(f"  - {_flow(pool)}" for pool in pools)]
    sizes = [pool["set_size"] for pool in layout.plan(pools, parity, allow=True)["pools"]]
    # MinIO takes its default from the first pool, which can be removed later.
    if layout.parity in (None, "") and {default_parity(size) for size in sizes} != {parity}:
        lines.append(f"minio_server_parity: {parity}")
    if layout.plan(pools, parity, layout.allow_node_loss)["problems"]:
        lines.append("minio_preflight_allow_node_loss_unsafe: true")
    steps = ["Put these lines into group_vars/all, in place of any earlier value:", "", *lines, ""]
    pooled = places(pools)
    lacking: dict[str, list[str]] = {}
    for host, paths in layout.paths.items():
        missing = sorted(path for name, path in pooled if name == host and path not in paths)
        drives = []
        for path, drive in zip(paths, layout.drives[host]):
            if (host, path) in pooled:
                drives.append(drive)
            elif missing:
                drives.append({**drive, "path": missing.pop(0)})
        if drives != list(layout.drives[host]):
            own = ["minio_server_drives:", *(f"  - {_flow(drive)}" for drive in drives)]
            steps += [f"Put these lines into host_vars/{host}.yml:", "", *own, ""]
        if missing:
            lacking.setdefault(join(missing), []).append(host)
    steps += [
        f"The new pool needs more drives to survive the loss of a node. Attach them to "
        f"{join(hosts)}, and add {paths} with a device to their minio_server_drives."
        for paths, hosts in lacking.items()
    ]
    names: dict[str, list[str]] = {}
    for host, paths in added.items():
        names.setdefault(join(paths), []).append(host)
    what = "; ".join(f"{paths} on {join(hosts)}" for paths, hosts in names.items())
    return "\n".join(
        [
            f"the inventory adds drives ({what}), but no pool for them. An existing pool cannot "
            f"grow. {steps[0]}",
            *steps[1:],
            "Then run playbooks/expand.yml.",
        ]
    )


def _flow(value: Facts) -> str:
    # JSON turns Ansible's tagged strings into plain ones.
    plain = json.loads(json.dumps(value))
    return yaml.safe_dump(plain, default_flow_style=True, sort_keys=False, width=2**20).strip()
