# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight checks of the inventory's variables, which run before any host is contacted."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._secrets.derive import PREVIOUS, check_previous, stray
from .._topology.topology import plan
from . import addresses, credentials, domain, encryption, growth, shared
from . import options as preflight_options
from . import pools as pool_list
from . import settings as preflight_settings
from .values import AS_YAML, WHERE, is_unparsed

DRIVE_KEYS = frozenset(("path", "device", "uuid", "label", "format"))
TLS_SOURCES = ("private_ca", "files", "none")
PORTS = {
    "api_port": "minio_server_api_port",
    "console_port": "minio_server_console_port",
    "lb_port": "minio_lb_port",
    "lb_console_port": "minio_lb_console_port",
}
# The inventory variables that the checks in this file read, keyed by the short name that the checks
# use for them, such as `parity` for minio_server_parity.
VARIABLES = {
    **PORTS,
    "cluster_name": "minio_cluster_name",
    "pools": "minio_server_pools",
    "parity": "minio_server_parity",
    "tls_source": "minio_tls_source",
    "release": "minio_release",
    "manage_hosts_file": "minio_server_manage_hosts_file",
    "settings": shared.SETTINGS,
    "master": credentials.MASTER,
    "previous": PREVIOUS,
    "user": credentials.USER,
    "password": credentials.PASSWORD,
}
_CLUSTER_NAME = re.compile(r"^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\Z")

Input = Mapping[str, Any]


def check_all(
    inputs: Iterable[Input],
    secrets: Iterable[Input],
    groups: Mapping[str, Sequence[str]],
    allow_node_loss: bool = False,
    members: Mapping[str, Input] | None = None,
) -> dict[str, Any]:
    """Validate the variables of all hosts, and compute the cluster's erasure coding layout.

    Returns `problems`, `warnings`, `plan` (the erasure sets), `encryption`, `layout` (the fields of
    growth.Layout, or None), and `may_grow`: whether added drives could explain all problems.
    `members`: for that case, each node's result of member_info. Its pools give the exact fix.
    `inputs`: one dictionary per host of the play, with `host` and `drives`.
    `secrets`: one dictionary per host, with `host`, `options` (the result of options.collect) and
    `certificate` (the problems of user-supplied certificate files).
    Both may also have keys of VARIABLES.
    """
    secret = {entry["host"]: entry for entry in secrets}
    entries = [_entry({**entry, **secret.get(entry["host"], {})}) for entry in inputs]
    problems: list[str] = []
    warnings: list[str] = []
    names = list(groups.get("minio_server") or [])
    if not names:
        problems.append(
            "the group minio_server is empty; list the nodes in the inventory, in the order of "
            "the volume list (MinIO's list of hosts and drives, whose order cannot change later)"
        )
        return {
            "problems": problems,
            "warnings": warnings,
            "plan": plan([]),
            "encryption": encryption.wanted({}),
            "layout": None,
            "may_grow": False,
        }
    servers = [entry for entry in entries if entry["host"] in names]
    balancers = [entry for entry in entries if entry["host"] in (groups.get("minio_lb") or [])]

    configured = {entry["host"]: _values(entry) for entry in entries}
    problems.extend(addresses.check(configured))
    new_problems, new_warnings = shared.check(
        configured,
        {entry["host"]: (entry.get("options") or {}).get("default", ()) for entry in entries},
        groups,
    )
    problems.extend(new_problems)
    warnings.extend(new_warnings)
    new_problems, new_warnings = domain.check(configured, groups)
    problems.extend(new_problems)
    warnings.extend(new_warnings)
    _check_names(servers, problems)
    _check_ports(servers, balancers, problems)
    earlier = len(problems)
    for entry in servers:
        _check_drives(entry, problems, warnings)
    layout = _layout(servers, names, allow_node_loss) if len(problems) == earlier else None
    earlier = len(problems)
    topology = _check_topology(servers, names, allow_node_loss, problems, warnings)
    of_pools = problems[earlier:]
    if layout and members:
        advice = growth.advice(growth.Layout(**layout), pool_list.running(members))
        problems[earlier:] = [advice] if advice else of_pools
    _check_settings(servers, topology, problems, warnings)
    _check_credentials(servers, problems)
    options = {
        entry["host"]: {
            **entry["options"],
            "ports": {variable: entry.get(key) for key, variable in PORTS.items()},
        }
        for entry in entries
        if entry.get("options")
    }
    new_problems, new_warnings = preflight_options.check(options, groups)
    problems.extend(new_problems)
    warnings.extend(new_warnings)
    for entry in entries:
        problems.extend(entry.get("certificate", {}).get("problems", []))
        warnings.extend(entry.get("certificate", {}).get("warnings", []))
    absent = [name for name in names if name not in {entry["host"] for entry in servers}]
    if absent and servers:
        warnings.append(
            f"the variables of {join(absent)} were not checked, because this run excludes these "
            "hosts"
        )
    return {
        "problems": list(dict.fromkeys(problems)),
        "warnings": list(dict.fromkeys(warnings)),
        "plan": topology,
        "encryption": encryption.wanted(configured[servers[0]["host"]] if servers else {}),
        "layout": layout,
        "stray": stray(servers[0].get("master")) if servers else "",
        "may_grow": bool(layout and problems and problems == of_pools),
    }


def _layout(servers: Sequence[Input], names: list[str], allow: bool) -> dict[str, Any] | None:
    """Return the fields of growth.Layout, if the run has all nodes and well-formed pools."""
    drives = {entry["host"]: entry["drives"] for entry in servers}
    pools = servers[0].get("pools") if drives.keys() == set(names) else None
    if not isinstance(pools, (list, tuple)) or len(_members(pools)) != len(pools):
        return None
    return {
        "pools": pools,
        "drives": {name: drives[name] for name in names},
        "parity": servers[0].get("parity"),
        "set_drive_count": _set_drive_count(servers[0]),
        "allow_node_loss": allow,
    }


def _set_drive_count(entry: Input) -> Any:
    settings = entry.get("settings")
    return settings.get("MINIO_ERASURE_SET_DRIVE_COUNT") if isinstance(settings, Mapping) else None


def _members(pools: Any) -> list[tuple[Any, Any]]:
    """Return the hosts and drives of each pool that has both as lists."""
    return [
        (pool["hosts"], pool["drives"])
        for pool in (pools if isinstance(pools, (list, tuple)) else [])
        if isinstance(pool, Mapping)
        and all(isinstance(pool.get(key), (list, tuple)) for key in ("hosts", "drives"))
    ]


def _entry(entry: Input) -> Input:
    """Add a host's variables to its entry under short names, such as `parity` (see VARIABLES)."""
    values = (entry.get("options") or {}).get("values", {})
    return {**{key: values[name] for key, name in VARIABLES.items() if name in values}, **entry}


def _values(entry: Input) -> dict[str, Any]:
    """Return a host's inventory variables by their full names, such as minio_server_parity."""
    found = dict((entry.get("options") or {}).get("values", {}))
    found.update({name: entry[key] for key, name in VARIABLES.items() if key in entry})
    if not _unresolved(entry, credentials.MASTER):
        # Record a missing minio_master_secret as None, so that the comparison between hosts notices
        # if only some hosts have it.
        found.setdefault(credentials.MASTER, None)
    return found


def _unresolved(entry: Input, name: str) -> bool:
    """Whether Ansible could not evaluate this variable, for example for an undefined reference."""
    return name in (entry.get("options") or {}).get("unresolved", {})


def _check_names(servers: Sequence[Input], problems: list[str]) -> None:
    for entry in servers:
        name = entry.get("cluster_name")
        if not isinstance(name, str) or not _CLUSTER_NAME.match(name):
            problems.append(
                f"minio_cluster_name is {name!r}; use letters, digits and '-', at most 63 "
                "characters, for example oracle1"
            )
        if entry.get("tls_source") not in TLS_SOURCES:
            problems.append(
                f"minio_tls_source is {entry.get('tls_source')!r}; use one of {join(TLS_SOURCES)}"
            )


def _check_ports(servers: Sequence[Input], balancers: Sequence[Input], problems: list[str]) -> None:
    used: dict[tuple[str, int], str] = {}
    for entries, keys in (
        (servers, ("api_port", "console_port")),
        (balancers, ("lb_port", "lb_console_port")),
    ):
        for entry in entries:
            for key in keys:
                _check_port(entry, key, used, problems)


def _check_port(
    entry: Input, key: str, used: dict[tuple[str, int], str], problems: list[str]
) -> None:
    variable, value, host = PORTS[key], entry.get(key), entry["host"]
    text = str(value)
    if (
        isinstance(value, bool)
        or not text.isascii()
        or not text.isdigit()
        or not 1 <= int(text) <= 65535
    ):
        problems.append(f"{variable} is {value!r}; use a number from 1 to 65535")
        return
    other = used.setdefault((host, int(text)), variable)
    if other != variable:
        problems.append(
            f"the port variables {variable} and {other} are both {text} on {host}; give one of "
            "them another port"
        )


def _check_drives(entry: Input, problems: list[str], warnings: list[str]) -> None:
    host, drives = entry["host"], entry.get("drives")
    if drives in (None, "", [], ()):
        problems.append(
            f"{host}: minio_server_drives is not set; list the drives, each with `path` and one "
            f"of the keys device, uuid or label. {WHERE}"
        )
        return
    if not isinstance(drives, (list, tuple)):
        fix = "begin each drive with a dash, for example - path: /mnt/minio/drive1"
        problems.append(
            f"{host}: minio_server_drives is not a list; {AS_YAML if is_unparsed(drives) else fix}"
        )
        return
    seen: dict[tuple[str, str], str] = {}
    for number, drive in enumerate(drives, 1):
        place = f"{host}: minio_server_drives[{number}]"
        if not isinstance(drive, Mapping):
            problems.append(
                f"{place} is {drive!r}, not a dictionary; write the drive as `path: {drive}`"
            )
            continue
        _check_drive(place, drive, problems)
        for key in ("path", "device", "uuid", "label"):
            value = drive.get(key)
            if not value:
                continue
            normal = str(value).rstrip("/") if key in ("path", "device") else str(value)
            other = seen.setdefault((key, normal), str(drive.get("path")))
            if other != str(drive.get("path")) or (key == "path" and _count(drives, normal) > 1):
                problems.append(
                    f"{host}: minio_server_drives has {key} {normal} more than once; each drive "
                    "needs its own device"
                )


def _count(drives: Sequence[Any], path: str) -> int:
    return sum(
        1
        for drive in drives
        if isinstance(drive, Mapping) and str(drive.get("path")).rstrip("/") == path
    )


def _check_drive(place: str, drive: Mapping[str, Any], problems: list[str]) -> None:
    unknown = sorted(str(key) for key in set(drive) - DRIVE_KEYS)
    if unknown:
        problems.append(
            f"{place} has the unknown key {join(unknown)}; use path, device, uuid, label and format"
        )
    path = drive.get("path")
    if not isinstance(path, str) or not path.startswith("/") or path.rstrip("/") == "":
        problems.append(
            f"{place} has the path {path!r}; use the absolute path of the mount point, for "
            "example /mnt/minio/drive1"
        )
    for key in ("device", "uuid", "label"):
        value = drive.get(key)
        if value is not None and (not isinstance(value, str) or not value):
            problems.append(
                f"{place} has the {key} {value!r}, which is not valid; use a quoted string, or "
                "remove the key"
            )
    device = drive.get("device")
    if isinstance(device, str) and device and not device.startswith("/dev/"):
        problems.append(
            f"{place} has the device {device!r}; use a path below /dev, or set uuid or label "
            "instead"
        )
    try:
        if boolean(drive.get("format", False)) and not device:
            problems.append(
                f"{place} has format: true but no device; add the key `device`, such as /dev/sdb"
            )
    except TypeError:
        problems.append(f"{place} has format {drive['format']!r}; use true or false")


def _check_topology(
    servers: Sequence[Input],
    names: list[str],
    allow: bool,
    problems: list[str],
    warnings: list[str],
) -> dict[str, Any]:
    if not servers:
        return plan([])
    first = servers[0]
    if _unresolved(first, VARIABLES["pools"]):
        if not problems:
            problems.append(
                "minio_server_pools refers to a value that is undefined before the hosts are "
                "contacted; list the host names and drive paths explicitly"
            )
        return plan([])
    pools = first.get("pools")
    topology = plan(
        pools,
        scheme="http" if first.get("tls_source") == "none" else "https",
        port=first.get("api_port") or 9000,
        parity=first.get("parity"),
        set_drive_count=_set_drive_count(first),
        allow_node_loss=allow,
    )
    problems.extend(
        f"minio_server_pools, {problem}" if problem.startswith("pool ") else problem
        for problem in topology["problems"]
    )
    warnings.extend(topology["warnings"])
    _check_members(servers, names, _members(pools), problems)
    return topology


def _check_members(
    servers: Sequence[Input], names: list[str], members: list[tuple[Any, Any]], problems: list[str]
) -> None:
    pooled = [str(host) for hosts, _drives in members for host in hosts]
    foreign = [host for host in dict.fromkeys(pooled) if host not in names]
    if foreign:
        problems.append(
            f"minio_server_pools names {join(foreign)}, which is not in the group minio_server; "
            "add the host to the group or remove it from the pool"
        )
    left_out = [name for name in names if name not in pooled]
    if left_out and members:
        problems.append(
            f"{join(left_out)} is in the group minio_server but in no pool; add it to a pool of "
            "minio_server_pools or remove it from the group"
        )
    places = {
        (str(host), str(drive).rstrip("/"))
        for hosts, drives in members
        for host in hosts
        for drive in drives
    }
    own = {entry["host"]: _paths(entry.get("drives")) for entry in servers}
    for hosts, drives in members:
        wanted = [str(drive).rstrip("/") for drive in drives]
        for host in dict.fromkeys(str(host) for host in hosts):
            if not own.get(host):
                continue
            missing = [path for path in wanted if path not in own[host]]
            surplus = [path for path in own[host] if (host, path) not in places]
            if missing:
                problems.append(
                    f"{host}: minio_server_drives lacks {join(missing)}, which its pool lists; "
                    "all nodes of a pool need the same drive paths"
                )
            if surplus:
                problems.append(
                    f"{host}: minio_server_drives has {join(surplus)}, which its pool does not "
                    "list; list it in minio_server_pools, as a new pool if the cluster exists, "
                    "or remove it"
                )


def _paths(drives: Any) -> list[str]:
    if not isinstance(drives, (list, tuple)):
        return []
    return [
        str(drive["path"]).rstrip("/")
        for drive in drives
        if isinstance(drive, Mapping) and drive.get("path")
    ]


def _check_settings(
    servers: Sequence[Input], topology: Input, problems: list[str], warnings: list[str]
) -> None:
    for entry in servers:
        new_problems, new_warnings = preflight_settings.check(
            entry.get("settings"), topology["parity"], len(servers)
        )
        problems.extend(new_problems)
        warnings.extend(new_warnings)


def _check_credentials(servers: Sequence[Input], problems: list[str]) -> None:
    for entry in servers:
        if not _unresolved(entry, credentials.MASTER):
            problems.extend(credentials.check_master(entry.get("master")))
        problems.extend(check_previous(entry.get("master"), entry.get("previous") or ()))
        # Skip the root credential check if both the master secret and the root password are
        # missing. The default password is derived from the master secret, so one error is enough.
        if (entry.get("master") or entry.get("password")) and not (
            _unresolved(entry, credentials.USER) or _unresolved(entry, credentials.PASSWORD)
        ):
            problems.extend(credentials.check(entry.get("user"), entry.get("password")))
