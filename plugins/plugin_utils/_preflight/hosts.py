# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The second half of preflight: what the hosts are. Pure functions, no I/O.

They are judged over all of them at once.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join
from ansible_collections.oracle1.minio.plugins.module_utils._common.names import misresolved
from ansible_collections.oracle1.minio.plugins.module_utils._release.corrections import upstream

from .._topology.topology import WIDEST_LABEL, format_rows
from . import drives as on_drives
from . import encryption, neighbours, system
from . import pools as on_pools

ARCHITECTURES = ("amd64", "arm64")
GIB = 1024**3
# Firmware and the kernel keep a part of the memory that was bought.
MEMORY_SHARE = 0.9
DEFAULTS: dict[str, Any] = {
    "resources": "fail",
    "min_cores": 2,
    "min_memory": 4,
    "min_capacity": 100,
    "drive_size_tolerance": 5,
    "clock_skew": 2.0,
    "manage_hosts_file": False,
    "firewall": "enforce",
    "pools_change": "",
    "replaced_drives": [],
    "ports": {},
    "shared_address": "",
    "router_id": 0,
    "node_at": {},
    "adopted": False,
    "grafana": True,
    "unset": [],
    "encryption": {"service": "", "digest": ""},
    "key_moved": False,
    "release": "",
    "releases": [],
    "allow_downgrade": False,
    "renamed": {},
    "allow_outage": False,
}
# Defaults of release 0.1.0, as lines of an inventory, for a group of hosts.
FORMER = {
    "minio_server_api_port: 9000": "minio_server",
    "minio_server_console_port: 9001": "minio_server",
    "minio_lb_console_port: 9001": "minio_lb",
    "minio_grafana_port: 3000": "minio_monitoring",
    # It had no firewall.
    "minio_firewall: record": "minio_server",
}

Facts = Mapping[str, Any]


def judge(
    results: Iterable[Facts],
    inputs: Iterable[Facts],
    groups: Mapping[str, Sequence[str]],
    plan: Facts,
    options: Facts | None = None,
) -> dict[str, Any]:
    """Judge what the hosts are: problems, warnings and a table of text lines.

    `results`: of oracle1.minio.host_facts, one per host.
    `inputs`: for the same hosts in the same order, `host` and `drives` (minio_server_drives).
    `plan`: of oracle1.minio.topology.
    """
    hosts = list(zip(inputs, results))
    wanted = {**DEFAULTS, **(options or {})}
    problems: list[str] = []
    warnings: list[str] = []
    nodes = list(groups.get("minio_server") or [])
    known = {entry["host"]: result["facts"] for entry, result in hosts}
    inputs_of = {entry["host"]: entry for entry, _result in hosts}
    servers = {
        name: {
            **facts,
            "drives": [_old(name, drive, wanted["replaced_drives"]) for drive in facts["drives"]],
        }
        for name, facts in known.items()
        if name in nodes
    }
    specs = {entry["host"]: _by_path(entry.get("drives")) for entry, _result in hosts}

    stopped = [name for name, facts in servers.items() if facts["stopped"]]
    if stopped:
        problems.append(
            f"{join(stopped)}: stopped on purpose, by playbooks/stop.yml; run playbooks/start.yml "
            "when the work there is done"
        )
    _judge_cluster(servers, {entry["host"]: entry["cluster_name"] for entry, _ in hosts}, problems)
    _judge_former(servers, groups, wanted["unset"], problems)
    _judge_release(servers, wanted, problems)
    _judge_machines(servers, problems)
    _judge_architectures(servers, problems)
    _judge_resources(servers, wanted, problems, warnings)
    _judge_clocks(servers, wanted["clock_skew"], problems, warnings)
    for name, facts in known.items():
        problems.extend(neighbours.judge(name, facts, groups, wanted))
        bad, doubtful = system.judge(name, facts)
        problems.extend(bad)
        warnings.extend(doubtful)
        if facts["other_python"] and inputs_of[name]["tls_source"] == "private_ca":
            problems.append(
                f"{name} cannot make its certificate with {facts['other_python']}, which lacks the "
                "library cryptography; set ansible_python_interpreter to /usr/bin/python3, for "
                "which the package is installed"
            )
        if facts["refused_client"]:
            problems.append(
                f"{name} would refuse playbooks from this computer ({facts['refused_client']}); "
                "add its network to minio_admin_networks, or set minio_api_proxy_command"
            )
        if wanted["firewall"] == "record" and facts["firewall"]["strangers"]:
            warnings.append(
                f"minio_firewall is record; enforce would refuse on {name}: "
                f"{', '.join(facts['firewall']['strangers'])}. Add those that you want to allow to "
                "minio_server_networks or minio_admin_networks"
            )
        if facts["proxied"]:
            problems.append(
                f"{name}: MinIO would ask {join(facts['proxied'])} through a proxy, which systemd "
                "gives to all services (systemctl show-environment); add them to no_proxy there"
            )
        _judge_peers(name, facts, wanted["manage_hosts_file"], problems, warnings)
    # The problems above often explain a wrong address better.
    for text in [] if problems else misresolved(servers):
        _resolution(text, wanted["manage_hosts_file"], problems, warnings)
    problems.extend(neighbours.judge_ways(known, wanted["node_at"]))
    problems.extend(
        neighbours.judge_address(
            known, groups.get("minio_lb") or [], wanted["shared_address"], wanted["router_id"]
        )
    )
    bad, doubtful = encryption.judge(
        {name: facts["encryption"] for name, facts in servers.items()},
        wanted["encryption"],
        wanted["key_moved"],
    )
    problems.extend(bad)
    warnings.extend(doubtful)
    for name, facts in servers.items():
        if facts["hidden_client"]:
            warnings.append(
                f"{name} has another mc, perhaps Midnight Commander; `mc` will be MinIO's client "
                f"there, and the other {facts['hidden_client']}"
            )
        bad, doubtful = on_drives.judge_host(name, facts["drives"], specs.get(name, {}))
        problems.extend(bad)
        warnings.extend(doubtful)
    drives = {
        (name, drive["path"]): drive for name, facts in servers.items() for drive in facts["drives"]
    }
    sizes = {place: on_drives.size(drive) for place, drive in drives.items()}
    warnings.extend(on_drives.judge_sizes(plan["pools"], drives, wanted["drive_size_tolerance"]))
    bad, doubtful = on_drives.judge_format(plan["pools"], drives)
    # A pool that has changed within is told in more words already.
    bad = bad or on_pools.judge(
        plan, servers, wanted["pools_change"], wanted["renamed"], wanted["allow_outage"]
    )
    return {
        "problems": problems + bad,
        "warnings": warnings + doubtful,
        "table": [
            *plan["table"],
            *format_rows([("capacity", _capacity(plan, sizes))], len(WIDEST_LABEL)),
            "",
            *_host_rows(known, specs),
        ],
    }


def _old(host: str, drive: Facts, replaced: Sequence[str]) -> Facts:
    """A drive that is to be replaced counts as not mounted any more.

    What it was is the playbook's business, not preflight's.
    """
    if f"{host}:{drive['path']}" not in replaced or not drive["mounted"]:
        return drive
    if drive["device"]["number"] == drive["mount"]["number"]:
        return {**drive, "format_error": ""}
    return {
        **drive,
        "mounted": False,
        "mount": None,
        "format_json": None,
        "format_error": "",
        "content": [],
        "on_root": True,
    }


def _by_path(drives: Any) -> dict[str, Facts]:
    return {
        str(drive["path"]).rstrip("/"): {
            **drive,
            "format": boolean(drive.get("format"), strict=False),
        }
        for drive in drives or []
    }


def _judge_cluster(
    servers: Mapping[str, Facts], wanted: Mapping[str, str], problems: list[str]
) -> None:
    by_name: dict[tuple[str, str], list[str]] = {}
    for host, facts in servers.items():
        if facts["cluster"] not in ("", wanted[host]):
            by_name.setdefault((facts["cluster"], wanted[host]), []).append(host)
    for (old, new), names in by_name.items():
        problems.append(
            f"{join(names)}: the cluster's name is {old}, and minio_cluster_name is {new}. All "
            "credentials and certificates are made from the name, so they would change; set "
            f"minio_cluster_name: {old}. To make another cluster of these hosts, remove this one "
            "first with destroy.yml"
        )


def _judge_former(
    servers: Mapping[str, Facts],
    groups: Mapping[str, Sequence[str]],
    unset: Sequence[str],
    problems: list[str],
) -> None:
    """Ask for what clients would notice, before a cluster of release 0.1.0 gets other defaults."""
    asked = [
        line for line, group in FORMER.items() if groups.get(group) and line.split(":")[0] in unset
    ]
    if asked and any(facts["former"] for facts in servers.values()):
        problems.append(
            "release 0.1.0 has installed this cluster, with other defaults than today's. Put these "
            f"lines into group_vars/all to keep what clients use: {'; '.join(asked)} "
            "(docs/update.md says what else they could be)"
        )


def _judge_release(servers: Mapping[str, Facts], options: Facts, problems: list[str]) -> None:
    """Refuse another distribution, with which a node forms no cluster, and an older release.

    Nodes that run several releases are on their way to one of them, and may go either way.
    """
    known = {
        entry["release"]: entry for entry in options["releases"] if entry["component"] == "server"
    }
    release = options["release"]
    wanted = known.get(upstream(release))
    found = sorted({upstream(facts["release"]) for facts in servers.values() if facts["release"]})
    if wanted is None or not found or not set(found) <= set(known):
        return
    of = wanted.get("distribution", "minio")
    for name in found:
        there = known[name].get("distribution", "minio")
        if there != of:
            problems.append(
                f"the nodes have {name}, which is {there}, and minio_release is {release}, which "
                f"is {of}; set minio_release: {name}, or change all nodes together with "
                "playbooks/migrate_to_silo.yml"
            )
            return
    if options["allow_downgrade"] or any(
        known[name]["version"] <= wanted["version"] for name in found
    ):
        return
    problems.append(
        f"the nodes run {found[-1]}, and minio_release is the older {release}, which may not be "
        f"able to read what they have written; set minio_release: {found[-1]} in the inventory. To "
        "go back all the same, run playbooks/upgrade.yml with minio_upgrade_allow_downgrade: true"
    )


def _judge_machines(servers: Mapping[str, Facts], problems: list[str]) -> None:
    seen: dict[tuple[str, ...], str] = {}
    for name, facts in servers.items():
        own = tuple(address for address in facts["addresses"] if not _is_link_local(address))
        other = seen.setdefault(own, name) if own else name
        if other != name:
            problems.append(
                f"{other} and {name} are one machine ({join(own)}); correct ansible_host, every "
                "node needs a host of its own"
            )


def _judge_architectures(servers: Mapping[str, Facts], problems: list[str]) -> None:
    by_name: dict[str, list[str]] = {}
    for name, facts in servers.items():
        by_name.setdefault(facts["architecture"], []).append(name)
    for architecture, names in by_name.items():
        if architecture not in ARCHITECTURES:
            problems.append(
                f"{join(names)}: no release is built for {architecture}; use hosts with "
                f"{' or '.join(ARCHITECTURES)}"
            )
    if len(by_name) > 1:
        said = "; ".join(
            f"{architecture} on {join(names)}" for architecture, names in by_name.items()
        )
        problems.append(
            f"the nodes mix architectures ({said}) and refuse each other, as all must run the same "
            "binary; use one architecture"
        )


def _judge_resources(
    servers: Mapping[str, Facts], wanted: Facts, problems: list[str], warnings: list[str]
) -> None:
    if wanted["resources"] == "ignore":
        return
    for name, facts in servers.items():
        short = []
        if facts["cores"] < wanted["min_cores"]:
            short.append(f"{facts['cores']} of {wanted['min_cores']} cores")
        if facts["memory"] < wanted["min_memory"] * GIB * MEMORY_SHARE:
            short.append(f"{facts['memory'] / GIB:.1f} of {wanted['min_memory']} GiB of memory")
        sizes = [on_drives.size(drive) for drive in facts["drives"]]
        # A drive without a size is a problem of its own.
        if all(sizes) and sum(sizes) < wanted["min_capacity"] * 1e9:
            short.append(f"{on_drives.gb(sum(sizes))} of {wanted['min_capacity']} GB of drives")
        if not short:
            continue
        text = f"{name} has {join(short)}, less than the minimum for production"
        if wanted["resources"] == "warn":
            warnings.append(text)
        else:
            problems.append(
                f"{text}; give it more, or accept it with minio_preflight_resources: warn"
            )


def _judge_clocks(
    servers: Mapping[str, Facts], limit: float, problems: list[str], warnings: list[str]
) -> None:
    # The host read its clock between `sent` and `received`, so its offset lies surely between these
    # two bounds.
    bounds = {}
    for name, facts in servers.items():
        clock = facts["time"]
        controller = clock.get("controller")
        if controller:
            bounds[name] = (
                clock["end"] - controller["received"],
                clock["start"] - controller["sent"],
            )
    worst = (0.0, "", "")
    for one, (low, _high) in bounds.items():
        for other, (_low, high) in bounds.items():
            # What the clocks differ at least, however long the answers were under way.
            worst = max(worst, (low - high, one, other))
    if worst[0] > limit:
        problems.append(
            f"the clock of {worst[1]} is at least {worst[0]:.1f} s ahead of {worst[2]}, more than "
            f"{limit:g} s, and the newest version of an object is the one with the latest time; "
            "synchronise the nodes (chrony or systemd-timesyncd)"
        )
    for name, (low, high) in bounds.items():
        away = max(low, -high)
        if away > limit and worst[0] <= limit:
            warnings.append(
                f"the clock of {name} is at least {away:.1f} s away from the controller's; "
                "requests are refused from 15 min on"
            )
    unsynchronized = [
        name for name, facts in servers.items() if facts["time"]["synchronized"] is False
    ]
    if unsynchronized:
        warnings.append(
            f"no time service keeps the clock of {join(unsynchronized)}; install chrony or enable "
            "systemd-timesyncd"
        )


def _judge_peers(
    name: str, facts: Facts, managed: bool, problems: list[str], warnings: list[str]
) -> None:
    own = set(facts["addresses"])
    if facts["lost_at_boot"]:
        _resolution(
            f"{name} has {join(facts['lost_at_boot'])} in /etc/hosts, which cloud-init writes "
            "again at each boot (manage_etc_hosts); take them out and add them to DNS, or set "
            "minio_server_manage_hosts_file: true",
            managed,
            problems,
            warnings,
        )
    by_address: dict[str, list[str]] = {}
    for peer in facts["peers"]:
        other = peer["name"]
        if peer["error"]:
            if not managed:
                problems.append(
                    f"{name} cannot resolve {other} ({peer['error']}); add it to DNS, or set "
                    "minio_server_manage_hosts_file: true"
                )
            continue
        addresses = [address for address in peer["addresses"] if not _is_loopback(address)]
        if other == name:
            if addresses and not own & set(addresses):
                _resolution(
                    f"{name} resolves its own name to {join(addresses)}, none of its addresses "
                    f"({join(_global(own))}); correct DNS or /etc/hosts",
                    managed,
                    problems,
                    warnings,
                )
            continue
        if not addresses or own & set(addresses):
            _resolution(
                f"{name} resolves {other} to {join(peer['addresses'])}, which is {name} itself; "
                "correct DNS or /etc/hosts",
                managed,
                problems,
                warnings,
            )
            continue
        for address in addresses:
            by_address.setdefault(address, []).append(other)
    for address, others in by_address.items():
        if len(others) > 1:
            _resolution(
                f"{name} resolves {join(others)} to the same address {address}; give every node "
                "its own",
                managed,
                problems,
                warnings,
            )


def _resolution(text: str, managed: bool, problems: list[str], warnings: list[str]) -> None:
    if managed:
        warnings.append(f"{text}; the role will write /etc/hosts")
    else:
        problems.append(text)


def _is_loopback(address: str) -> bool:
    return _ip(address).is_loopback


def _is_link_local(address: str) -> bool:
    return _ip(address).is_link_local


def _ip(address: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address:
    return ipaddress.ip_address(address.partition("%")[0])


def _global(addresses: Iterable[str]) -> list[str]:
    return sorted(address for address in addresses if not _is_link_local(address))


def _capacity(plan: Facts, sizes: Mapping[tuple[str, str], int]) -> str:
    raw = usable = 0.0
    for pool in plan["pools"]:
        known = [
            sizes.get((drive["host"], drive["drive"]), 0)
            for layout in pool["layout"]
            for drive in layout
        ]
        smallest = min(known, default=0)
        if not smallest:
            return "unknown until every drive is there"
        raw += sum(known)
        usable += smallest * pool["sets"] * pool["data"]
    return f"{on_drives.gb(raw)} raw, {on_drives.gb(usable)} usable" if raw else "unknown"


def _host_rows(known: Mapping[str, Facts], specs: Mapping[str, Mapping[str, Facts]]) -> list[str]:
    rows = []
    for name, facts in known.items():
        parts = [
            facts["architecture"],
            f"{facts['cores']} cores",
            f"{facts['memory'] / GIB:.1f} GiB",
            facts["distribution"]["name"] or facts["distribution"]["id"],
        ]
        for drive in facts["drives"]:
            may_format = specs.get(name, {}).get(drive["path"], {}).get("format", False)
            what = on_drives.state(drive, may_format)
            size = on_drives.size(drive)
            parts.append(
                f"{drive['path']} {on_drives.gb(size)} {what}"
                if size
                else f"{drive['path']} {what}"
            )
        rows.append((name, join(parts)))
    return format_rows(rows)
