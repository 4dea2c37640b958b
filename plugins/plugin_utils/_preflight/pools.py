# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the pools in the inventory with the pools of the existing cluster.

Only expand.yml and remove_pool.yml may add or remove a pool, because they run the required steps
first. MinIO accepts no other change to the list of pools.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._facts.running_servers import expand

CHANGES = ("append", "remove")
_ADDRESS = re.compile(r"^https?://(.*?)(?::\d+)?(/.*)$")

Facts = Mapping[str, Any]


def compare(
    plan: Facts,
    servers: Mapping[str, Facts],
    allowed: str = "",
    renamed: Mapping[str, str] | None = None,
    allow_outage: bool = False,
) -> list[str]:
    """Report the inventory's changes to the cluster's pools that this playbook must not make.

    `servers`: facts of oracle1.minio.host_facts, by host.
    `allowed`: the change that the calling playbook is about to make, one of CHANGES.
    `renamed`: new host name -> old host name. Renaming a node needs `allow_outage`.
    """
    formatted = _formatted(plan, servers)
    if not any(formatted.values()):
        # No drive is formatted yet, so any list of pools is acceptable.
        return []
    problems: list[str] = []
    wanted = pools(plan)
    configured = {
        host: [_plain(pool) for pool in facts.get("pools") or []] for host, facts in servers.items()
    }
    if len(wanted) > 1:
        # A single host lists its drives by path, until it gets a second pool.
        configured = {
            host: [[re.sub("^/", f"{host}/", item) for item in pool] for pool in known]
            for host, known in configured.items()
        }
    new = [number for number, has in formatted.items() if not has]
    if new and allowed != "append":
        problems.append(
            f"minio_server_pools: {_numbers(new)} not part of the cluster yet; add it with "
            "playbooks/expand.yml, which keeps the data readable while the volume list (MinIO's "
            "list of hosts and drives) changes on all nodes"
        )
    for known in {str(value): value for value in configured.values() if value}.values():
        if known == wanted or wanted[: len(known)] == known:
            continue
        hosts = ", ".join(host for host, value in configured.items() if value == known)
        if renamed and _drives(known, renamed) == _drives(wanted, {}):
            names = ", ".join(f"{old} to {new}" for new, old in renamed.items())
            if not allow_outage:
                problems.append(
                    f"the inventory renames {names}. Host names are part of the volume list "
                    "(MinIO's list of hosts and drives), so all nodes must restart at once; "
                    "accept the downtime with -e minio_server_allow_outage=true"
                )
        elif [pool for pool in known if pool in wanted] == wanted:
            gone = ", ".join(" ".join(pool) for pool in known if pool not in wanted)
            if allowed != "remove":
                problems.append(
                    f"minio_server_pools lacks a pool of the cluster ({gone} on {hosts}), whose "
                    "objects would become unreadable; put the pool back, or drain it with "
                    "playbooks/decommission.yml and remove it with playbooks/remove_pool.yml"
                )
        else:
            problems.append(
                f"minio_server_pools changes existing pools: {hosts} "
                f"{'has' if ',' not in hosts else 'have'} {_show(known)}, but the inventory has "
                f"{_show(wanted)}; restore the hosts, drives and order. To expand, append a pool; "
                "to rename a node, see docs/hosts_change.md"
            )
    return problems


def pools(plan: Facts) -> list[list[str]]:
    """Return each pool of the inventory as MinIO's volume arguments, without scheme and port."""
    if plan["volumes"]:
        return [_plain([argument]) for argument in plan["volumes"]]
    return [_plain(pool["args"]) for pool in plan["config_pools"]]


def running(servers: Mapping[str, Facts]) -> list[dict[str, list[str]]]:
    """Return the `hosts` and `drives` of each pool in the nodes' longest volume list.

    `servers`: by host, a result of host_facts or member_info.
    """
    lists = {host: facts.get("pools") or [] for host, facts in servers.items()}
    own = max(lists, key=lambda host: len(lists[host]), default="")
    found = []
    for pool in lists.get(own, []):
        drives = [drive.partition("/") for item in _plain(pool) for drive in expand(item)]
        # A single host lists only paths.
        hosts = dict.fromkeys(host.strip("[]") or own for host, _slash, _path in drives)
        paths = dict.fromkeys(f"/{path}" for _host, _slash, path in drives)
        found.append({"hosts": list(hosts), "drives": list(paths)})
    return found


def _drives(listed: Sequence[Sequence[str]], renamed: Mapping[str, str]) -> list[set[str]]:
    """Expand each pool into a set of host/path strings, using the new names of renamed hosts."""
    today = {old: new for new, old in renamed.items()}
    places = [[drive.partition("/") for item in pool for drive in expand(item)] for pool in listed]
    return [{f"{today.get(host, host)}/{path}" for host, _slash, path in pool} for pool in places]


def _plain(arguments: Sequence[str]) -> list[str]:
    return [_ADDRESS.sub(r"\1\2", argument) for argument in arguments]


def _formatted(plan: Facts, servers: Mapping[str, Facts]) -> dict[int, bool]:
    """Map each pool's number to whether MinIO has already formatted any of its drives.

    Pools without any drive facts are left out.
    """
    found: dict[int, bool] = {}
    for number, pool in enumerate(plan["pools"], 1):
        seen = [
            drive
            for host in pool["hosts"]
            for drive in (servers.get(host) or {}).get("drives") or []
            if drive["path"] in pool["drives"]
        ]
        if seen:
            # A drive with an unreadable format.json could hold data, so count it as formatted.
            found[number] = any(drive["format_json"] or drive["format_error"] for drive in seen)
    return found


def _numbers(numbers: Sequence[int]) -> str:
    names = ", ".join(str(number) for number in numbers)
    return f"pool {names} is" if len(numbers) == 1 else f"pools {names} are"


def _show(value: Sequence[Sequence[str]]) -> str:
    return " | ".join(" ".join(pool) for pool in value)
