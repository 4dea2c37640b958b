# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the existing cluster with the inventory: find hosts that are down, removed or renamed.

Pure functions, no I/O.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._network.addresses import peer_address, ssh_address, without_vpn

Facts = Mapping[str, Any]

GROUPS = ("minio_server", "minio_lb", "minio_monitoring")
# The components that this collection installs on a host: name -> (description, systemd units). They
# are uninstalled in this order. The component `host` is the host's certificate and firewall.
PARTS = {
    "load_balancer": (
        "nginx and the VIP",
        "minio-lb-address minio-lb-clients minio-lb-watch minio-lb.socket nginx",
    ),
    "watchdog": ("the watchdog", "minio-watchdog"),
    "monitoring": ("the monitoring stack", "prometheus prometheus-alertmanager grafana-server"),
    "exporter": ("the node exporter", "oracle1-minio-collect.timer prometheus-node-exporter"),
    "server": ("MinIO", "minio minio-healer"),
    "host": ("the firewall", "minio-firewall"),
}
# Matches Ansible's errors for a host that is up but rejects the SSH login or sudo.
_REFUSED = re.compile("privilege escalation|Permission denied|Host key|password", re.IGNORECASE)
_SUDO = (
    "sudo did not show the password prompt that Ansible expects. Check ansible_become_method and "
    "ansible_become_exe. If the host is busy, raise the timeout in ansible.cfg"
)
_UNLOCKED = (
    "This run used only MinIO's API. It took no run lock, because SSH or sudo worked on no node. "
    "If this controller has no SSH access, set minio_lock: false to skip the attempt."
)
# Matches the errors of a Python that is too old for Ansible: up to 3.6, and later ones.
_OLD_PYTHON = re.compile(r"future feature annotations|Ansible requires Python (\S+) or newer")
_CONNECT = "Check ansible_host and ansible_user, and that ssh connects from the controller"


def survey(
    in_play: Mapping[str, Facts],
    hostvars: Mapping[str, Facts],
    groups: Mapping[str, Sequence[str]],
    outside: Mapping[str, Facts] | None = None,
    cluster: str = "",
    needs: str = "all",
    survives: int = 0,
    forget: Collection[str] | str = (),
    allow_outage: bool = False,
    drill: bool = False,
    vip: str = "",
) -> dict[str, Any]:
    """Find the hosts that are down, or that the inventory has removed or renamed.

    `in_play`, `outside`: the results of member_info, for the play and for hosts outside --limit.
    `needs`: the playbook needs `all` hosts of the play, a `quorum` of nodes, `any` host, or only
    the `api`.
    `survives`: how many nodes may be down.
    `forget`: former members that are permanently gone.
    `allow_outage`: whether the last load balancer may be removed.
    `drill`, `vip`: minio_drill and minio_lb_address.

    Returns `problems`; `foreign`, whether the run must not even lock these hosts;
    `unmarked`, the hosts that a drill has not installed yet;
    `down`, the unreachable hosts; `frozen`, whether the MinIO servers must stay
    unchanged; `order`, the nodes in volume list order; `renamed`, new name -> old name; and
    `members`, `leaving` and `spared` (nodes of a pool that is being removed), which give each
    host's `address` and components (`parts`).
    """
    results = {**in_play, **(outside or {})}
    seen = {name: result["member"] for name, result in results.items() if "member" in result}
    down = [name for name in results if name not in seen]
    nodes = list(groups.get("minio_server") or [])
    down_nodes = [name for name in down if name in nodes]
    members = {
        name: {"address": peer_address(hostvars[name], True), "parts": _parts(name, groups)}
        for name in sorted({name for group in GROUPS for name in groups.get(group) or []})
    }
    # `ours` leaves out hosts that say they belong to another cluster, so that nothing is
    # uninstalled from them. Preflight reports those hosts.
    ours = {
        name: one for name, one in seen.items() if one["record"].get("cluster", cluster) == cluster
    }
    listed = [one["nodes"] for one in ours.values() if one["nodes"]]
    # The order of the nodes in MinIO's current configuration. While a pool is being added or
    # removed, the nodes have different lists of nodes. Take the longest list, which is complete.
    order: list[str] = max(listed, key=lambda names: (len(names), listed.count(names)), default=[])
    renamed = _renamed(ours, members)
    today = {old: new for new, old in renamed.items()}
    gone = forget.split(",") if isinstance(forget, str) else forget
    installed = any(one["installed"] for one in seen.values())
    continues = needs == "any" or (needs == "quorum" and installed and len(down_nodes) <= survives)
    surplus = _surplus(ours, members, {*gone, *today})
    leaving, spared = _spare_nodes(surplus, set().union(*listed))
    problems = [
        _unusable(name, results[name], installed, needs)
        for name in down
        if name in in_play and needs != "api"
        if not (continues and seen.keys() & in_play and _is_dead(results[name]))
    ]
    if needs in ("all", "quorum"):
        staying = [
            name
            for name in groups.get("minio_lb") or []
            if name in down or "load_balancer" in seen[name]["parts"]
        ]
        visited = [*in_play, *down] if results.keys() - set(in_play) else list(leaving)
        problems += _check_balancers(leaving, bool(staying) or allow_outage, visited)
    foreign = _check_drill(seen, groups, vip) if drill else _check_real(seen)
    return {
        "problems": foreign or problems,
        "foreign": bool(foreign),
        "unmarked": [name for name, one in seen.items() if drill and not one.get("drill")],
        "down": down,
        "frozen": needs != "all" and installed and bool(down_nodes),
        "order": list(dict.fromkeys(today.get(name, name) for name in order)),
        "renamed": renamed,
        "members": members,
        "leaving": leaving,
        "spared": spared,
    }


def _check_drill(
    seen: Mapping[str, Facts], groups: Mapping[str, Sequence[str]], vip: str
) -> list[str]:
    """A drill has the real cluster's name and keys, so only the mark tells their hosts apart."""
    used = [
        name
        for name, one in seen.items()
        if (one["record"] or one["installed"]) and not one.get("drill")
    ]
    problems = []
    if used:
        problems.append(
            f"minio_drill is true, but a cluster that no drill has installed uses {join(used)}; "
            "give ansible_host the address of a test host "
            "(docs/restore.md#practise-on-a-test-cluster)"
        )
    # While the real cluster is down or in another subnet, nothing shows that the VIP is taken.
    if vip:
        problems.append(
            f"minio_drill is true, and minio_lb_address {vip} may be the real cluster's VIP; "
            "remove that variable, because a test cluster has no VIP"
        )
    if groups.get("minio_old"):
        problems.append(
            "minio_drill is true, and the group minio_old names the hosts of a real cluster; "
            "remove that group"
        )
    return problems


def _check_real(seen: Mapping[str, Facts]) -> list[str]:
    marked = [name for name, one in seen.items() if one.get("drill")]
    problem = (
        f"the test cluster of a drill uses {join(marked)}; set minio_drill: true in its inventory, "
        "or correct ansible_host. To free its hosts, run destroy.yml with the drill's inventory"
    )
    return [problem] if marked else []


def _is_dead(result: Facts) -> bool:
    return bool(result.get("unreachable")) and not _REFUSED.search(str(result.get("msg")))


def _check_balancers(
    leaving: Mapping[str, Facts], served: bool, visited: Collection[str]
) -> list[str]:
    balancers = [name for name, left in leaving.items() if "load_balancer" in left["parts"]]
    if balancers and not served:
        return [
            f"the inventory removes the load balancers {join(balancers)}, and no other host in "
            "the group minio_lb runs a load balancer yet. Correct the group, or add the new load "
            "balancers in a separate run first. To accept the downtime, add -e "
            "minio_server_allow_outage=true"
        ]
    return [
        f"the removed load balancer {name} must release the VIP first, but --limit excludes it; "
        "run site.yml on all hosts"
        for name in balancers
        if name not in visited
    ]


def has_exporters(groups: Mapping[str, Sequence[str]]) -> bool:
    """Whether the hosts run exporters, for our Prometheus or for the user's."""
    return bool(groups.get("minio_monitoring") or groups.get("minio_exporters"))


def _parts(name: str, groups: Mapping[str, Sequence[str]]) -> list[str]:
    server, balancer, monitor = (name in (groups.get(group) or []) for group in GROUPS)
    wanted = {
        "load_balancer": balancer,
        "watchdog": server or balancer,
        "monitoring": monitor,
        "exporter": has_exporters(groups),
        "server": server,
        "host": True,
    }
    return [part for part in PARTS if wanted[part]]


def _renamed(seen: Mapping[str, Facts], members: Collection[str]) -> dict[str, str]:
    """Map renamed hosts from new name to old name, unless the old name is still in use."""
    found = {}
    for name, one in seen.items():
        record = one["record"]
        former = record.get("host", name) if record.get("host") != name else record.get("formerly")
        if former and former not in members:
            found[name] = former
    return found


def _surplus(
    seen: Mapping[str, Facts], members: Mapping[str, Facts], ignored: Collection[str]
) -> dict[str, dict[str, Any]]:
    """Find the services, such as nginx, that a host runs but should not, given the inventory.

    A reachable host reports its own components. For other hosts, the newest member list stored on a
    node is used.
    """
    # Each node stores a list of the cluster's hosts. Trust that list only if it has the node's
    # current address: a cloned or moved host still has the list of its previous cluster.
    trusted = [
        one
        for name, one in seen.items()
        if one["installed"] and "server" in members[name]["parts"]
        if one["record"].get("members", {}).get(name, {}).get("address") == members[name]["address"]
    ]
    newest: Facts = max(trusted, key=lambda one: one["written"], default={})
    runs = dict(newest.get("record", {}).get("members", {}))
    runs |= {name: {**members[name], "parts": one["parts"]} for name, one in seen.items()}
    addresses = {member["address"] for member in members.values()}
    found = {}
    for name, has in runs.items():
        stays = name in members
        wanted = [*members[name]["parts"], "server"] if stays else []
        parts = [part for part in PARTS if part in has["parts"] and part not in wanted]
        # If a host is gone from the inventory but a current host has its address, it was only
        # renamed. Uninstall nothing from it.
        if parts and name not in ignored and (stays or has["address"] not in addresses):
            found[name] = {**has, "parts": parts}
    return found


def _spare_nodes(
    surplus: Mapping[str, Facts], listed: Collection[str]
) -> tuple[dict[str, Facts], dict[str, Facts]]:
    """Split the services that hosts should no longer run into (uninstall now, keep for now).

    A node that is still in MinIO's volume arguments loses only its load balancer and monitoring.
    """
    leaving: dict[str, Facts] = {}
    spared: dict[str, Facts] = {}
    for name, has in surplus.items():
        is_node = name in listed and "server" in has["parts"]
        now = [one for one in has["parts"] if not is_node or one in ("load_balancer", "monitoring")]
        later = [one for one in has["parts"] if one not in now]
        leaving |= {name: {**has, "parts": now}} if now else {}
        spared |= {name: {**has, "parts": later}} if later else {}
    return leaving, spared


def _unusable(name: str, result: Facts, installed: bool, needs: str) -> str:
    error = str(result.get("msg", "")).strip()
    output = f"{error} {result.get('module_stderr')} {result.get('module_stdout')}"
    if old := _OLD_PYTHON.search(output):
        if old[1] not in (None, "3.9"):
            return (
                f"{name} cannot be used: this ansible-core needs Python {old[1]} on the hosts. Run "
                "`pip install -r requirements.txt` on the controller, for one that works with 3.9"
            )
        return (
            f"{name} cannot be used: its Python is too old. The hosts need 3.9 or later as "
            "/usr/bin/python3; use a newer distribution (docs/hosts.md)"
        )
    if "privilege escalation" in error:
        return f"{name} cannot be used: {error}. {_SUDO}"
    way = ""
    if installed and not _REFUSED.search(error):
        way = ". If the host is down, bring it back or replace it (replace_node.yml, "
        way += "docs/emergencies.md#a-host-is-dead). " + (
            "Until then, site.yml, configure.yml, monitoring.yml, backup.yml and stop.yml work "
            "without it"
            if needs == "all"
            else "Too many nodes are down to continue; diagnose.yml still works"
        )
    return f"{name} cannot be used: {error}. {_CONNECT}{way}"


def ordered(pools: Any, order: Sequence[str]) -> Any:
    """Sort each pool's hosts into the order that MinIO already uses.

    A pool with new hosts keeps the inventory's order, after the hosts of earlier pools.
    """
    if not order and len(pools) < 2:
        return pools
    known, found = list(order), []
    earlier: set[str] = set()
    for pool in pools:
        hosts = list(pool["hosts"])
        is_sorted = set(hosts) <= set(known) or earlier & set(hosts)
        known += hosts
        earlier |= set(hosts)
        found.append({**pool, "hosts": sorted(hosts, key=known.index)} if is_sorted else pool)
    return found


def record(
    run: Facts,
    hostvars: Mapping[str, Facts],
    host: str,
    cluster: str,
    ips: Mapping[str, Sequence[str]] | None = None,
    gone: Collection[str] = (),
) -> dict[str, Any]:
    """Build the list of the cluster's hosts and their services, which is stored on each host.

    Services that are not uninstalled yet stay on the list, so that a later run finds them.
    `ips`: the result of `host_addresses`, which reads them back while a host is down.
    `gone`: the hosts from which this run has uninstalled services.
    """
    members = {name: dict(member) for name, member in run["members"].items()}
    for name in members.keys() & (ips or {}).keys():
        member, real = members[name], without_vpn(hostvars[name], (ips or {})[name])
        if real and real != [member["address"]]:
            member["ips"] = real
        if ssh_address(hostvars[name]) != member["address"]:
            member["ssh"] = ssh_address(hostvars[name])
    for name, left in [*run["spared"].items(), *_pending(run, gone).items()]:
        parts = {*members.get(name, left)["parts"], *left["parts"]}
        members[name] = {**members.get(name, left), "parts": [one for one in PARTS if one in parts]}
    return {
        "cluster": cluster,
        "host": host,
        "formerly": run["renamed"].get(host, ""),
        "members": members,
    }


def _pending(run: Facts, gone: Collection[str]) -> dict[str, Facts]:
    return {name: left for name, left in run["leaving"].items() if name not in gone}


def waiting(run: Facts, gone: Collection[str]) -> list[str]:
    """Return a "Pending:" message for each host that this run could not update or clean up."""
    if run.get("needs") == "api":
        # The changes went through MinIO's API, so no host has missed them.
        nodes = {name for name, member in run["members"].items() if "server" in member["parts"]}
        return [] if nodes - set(run["down"]) else [_UNLOCKED]
    lines = [
        f"Pending: {name} is down and did not get this run's changes. Run this playbook again "
        "when the host is back."
        for name in run["down"]
    ]
    for name, left in _pending(run, gone).items():
        what, units = zip(*(PARTS[part] for part in left["parts"]))
        line = (
            f"Pending: {name} ({left['address']}) is unreachable, and still has {join(what)}, "
            "which the inventory has removed from it. Run site.yml when the host is back, or run "
            f"on that host: for unit in {' '.join(units)}; do systemctl disable --now $unit; done"
        )
        forget = (
            ". If the host is permanently gone, run site.yml once with -e "
            f"minio_forget_hosts={name}"
        )
        lines.append(line if name in run["members"] else line + forget)
    return lines
