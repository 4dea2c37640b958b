# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compute the erasure coding layout that MinIO derives from hosts and drives. No I/O.

The layout consists of volume arguments, erasure sets, quorums and fault tolerance.

The rules are MinIO's (cmd/endpoint-ellipses.go, internal/config/storageclass/storage-class.go and
cmd/erasure-server-pool.go of github.com/minio/minio at 7aac2a2c5b7c). A unit test compares the
results with those of MinIO's own code.
"""

from __future__ import annotations

import ipaddress
import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

SET_SIZES = range(2, 17)
POOL_KEYS = frozenset(("hosts", "drives", "parity", "set_size"))
OVERRIDE = "MINIO_ERASURE_SET_DRIVE_COUNT"
WIDEST_LABEL = "drives that may be lost per set"

_DIGITS = re.compile(r"(\d+)")
_LABEL = r"[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?"
_HOST = re.compile(rf"^(?=.{{1,253}}$){_LABEL}(\.{_LABEL})*\Z")
_PATH = re.compile(r"^(/[A-Za-z0-9._+@=-]+)+\Z")


@dataclass
class Pool:
    """One server pool: its hosts and drives, and the resulting erasure sets in MinIO's order."""

    number: int
    hosts: list[str]
    drives: list[str]
    wanted_size: int = 0
    path_style: bool = False
    endpoints: list[tuple[str, str]] = field(default_factory=list)
    set_size: int = 0
    sets: int = 0
    error: str = ""

    @property
    def layout(self) -> list[list[tuple[str, str]]]:
        size = self.set_size
        return [self.endpoints[i * size : (i + 1) * size] for i in range(self.sets)]

    def losses(self, parity: int, quorum: int) -> int:
        """How many nodes can fail (worst case) while each erasure set keeps `quorum` drives."""
        return min(_nodes_lost([host for host, _drive in drives], quorum) for drives in self.layout)


def default_parity(set_size: int) -> int:
    """MinIO's default number of parity drives for an erasure set of this size."""
    if set_size == 1:
        return 0
    return {2: 1, 3: 1, 4: 2, 5: 2, 6: 3, 7: 3}.get(set_size, 4)


def write_quorum(set_size: int, parity: int) -> int:
    """The number of drives of a set that must accept a write.

    It equals the number of data drives, plus one if data and parity drives are equal in number.
    """
    data = set_size - parity
    return data + 1 if data == parity else data


def set_size(total: int, symmetry: int, override: int = 0) -> tuple[int, str]:
    """Return (erasure set size, "") as MinIO chooses it, or (0, why MinIO rejects the pool).

    `symmetry`: the length of the leftmost pattern in the volume argument. MinIO ignores the other
    patterns when it chooses a symmetric set size.
    """
    if total == 1:
        return 1, ""
    divisors = [size for size in SET_SIZES if total % size == 0]
    if not divisors:
        return 0, f"{total} drives cannot be divided into erasure sets of 2 to 16 drives"
    if override:
        if override not in divisors:
            return (
                0,
                f"MINIO_ERASURE_SET_DRIVE_COUNT is {override}, but {total} drives allow only "
                f"erasure sets of {join(divisors)}",
            )
        return override, ""
    symmetric = [size for size in divisors if max(symmetry, size) % min(symmetry, size) == 0]
    if not symmetric:
        return (
            0,
            f"{total} drives cannot be spread evenly over {symmetry} hosts in erasure sets of 2 to "
            "16 drives",
        )
    return symmetric[-1], ""


def ellipsis_pattern(names: Sequence[str]) -> str | None:
    """Write names in MinIO's range notation, such as minio{1...3}, or return None if impossible."""
    if len(names) == 1:
        return names[0]
    split = [_DIGITS.split(name) for name in names]
    first = split[0]
    if any(len(parts) != len(first) for parts in split):
        return None
    varying = [i for i in range(len(first)) if len({parts[i] for parts in split}) > 1]
    if len(varying) != 1 or varying[0] % 2 == 0:
        return None
    at = varying[0]
    texts = [parts[at] for parts in split]
    numbers = [int(text) for text in texts]
    if numbers != list(range(numbers[0], numbers[0] + len(numbers))):
        return None
    plain = [str(number) for number in numbers]
    if texts != plain:
        width = len(texts[-1])
        padded = [str(number).zfill(width) for number in numbers]
        # The names have zero-padded numbers, such as 01. Use a range only if MinIO would expand it
        # to the same names: it pads to the width of the last number, and only if a bound starts
        # with 0.
        if texts != padded or not texts[0].startswith("0"):
            return None
    return "".join([*first[:at], "{" + texts[0] + "..." + texts[-1] + "}", *first[at + 1 :]])


def plan(
    pools: Any,
    scheme: str = "https",
    port: int = 9000,
    parity: int | None = None,
    set_drive_count: int | str | None = None,
    allow_node_loss: bool = False,
) -> dict[str, Any]:
    """Compute the erasure coding layout of the pools by MinIO's rules.

    Consecutively numbered hosts become one `{a...b}` pattern. Other names need MinIO's
    configuration file. If the layout is invalid, all numbers are 0 and all lists are empty.

    `pools`: in order, with `hosts`, `drives`, `parity` and `set_size` as in minio_server_pools.
    `parity`: defaults to MinIO's default for the set size of the first pool.
    `set_drive_count`: MINIO_ERASURE_SET_DRIVE_COUNT, when it is set.

    Returns:
    - `volumes`, one argument per pool; `style`, `ellipsis` or `file`; `config_pools` for that file
    - `nodes`, `drives` and `sets`, their numbers; `usable`, the share of the raw capacity
    - `parity`, and `default_parity`: whether no argument sets it
    - of the first pool `set_size`, `data`, `read_quorum` and `write_quorum`
    - `survives_nodes` and `survives_drives` (per set): how many failures keep write quorum; with
      the suffix `_read`, read quorum
    - `pools`, the same for each pool, with `layout`: the hosts and drives of each set
    - `problems` with their fixes, `warnings`, and `table`, the plan as lines of text
    """
    problems: list[str] = []
    warnings: list[str] = []
    parsed, wanted = _parse(pools, parity, problems)
    override = _override(set_drive_count, problems)
    nodes = list(dict.fromkeys(host for pool in parsed for host in pool.hosts))
    single = len(nodes) == 1
    for pool in parsed:
        _lay_out(pool, single, override)
    if single and len(parsed) > 1:
        problems.append(
            "a single host has only one pool; use larger drives or add hosts (docs/single_host.md)"
        )
    advice = Advice(parsed, wanted, override)
    for pool in parsed:
        if pool.error:
            problems.append(f"pool {pool.number}: {pool.error}; {advice.fix(pool)}")
        elif pool.set_size == 1 and len(parsed) > 1:
            move = "replicate its data to a new cluster (docs/single_host.md)"
            problems.append(
                f"pool {pool.number}: a single-drive pool cannot be combined with other pools; "
                f"{move if pool.number == 1 else advice.fix(pool)}"
            )
    result = _empty(problems, warnings, nodes, parsed)
    if not parsed or problems:
        return result

    ec = default_parity(parsed[0].set_size) if wanted is None else wanted
    _check_parity(parsed, ec, advice, problems)
    if problems:
        return result
    result.update(_numbers(parsed, ec), default_parity=wanted is None)
    result.update(_arguments(parsed, scheme, port, override))
    _check_losses(parsed, ec, advice, allow_node_loss, problems, warnings)
    _advise(parsed, ec, warnings)
    result["table"] = _table(result, parsed, ec, single)
    return result


def _parse(pools: Any, parity: Any, problems: list[str]) -> tuple[list[Pool], int | None]:
    parsed: list[Pool] = []
    parities: dict[int, list[str]] = {}
    if parity not in (None, ""):
        _add_parity(parity, "minio_server_parity", parities, problems)
    if not isinstance(pools, (list, tuple)) or not pools:
        problems.append(
            "minio_server_pools is empty: list at least one pool with its hosts and drives"
        )
        return [], None
    for number, pool in enumerate(pools, 1):
        if not isinstance(pool, Mapping):
            problems.append(
                f"pool {number}: must be a dictionary with the keys `hosts` and `drives`"
            )
            continue
        unknown = sorted(str(key) for key in set(pool) - POOL_KEYS)
        if unknown:
            problems.append(
                f"pool {number}: unknown key {join(unknown)}; the keys are hosts, drives, parity "
                "and set_size"
            )
        hosts = _names(pool.get("hosts"), number, "hosts", problems)
        drives = _names(pool.get("drives"), number, "drives", problems)
        if pool.get("parity") not in (None, ""):
            _add_parity(pool["parity"], f"pool {number}", parities, problems)
        size = _override(pool.get("set_size"), problems, f"pool {number}: set_size")
        if hosts and drives:
            parsed.append(Pool(number, hosts, [drive.rstrip("/") or "/" for drive in drives], size))
    _check_names(parsed, problems)
    if len(parities) > 1:
        said = join(f"EC:{value} ({join(places)})" for value, places in sorted(parities.items()))
        problems.append(
            f"MinIO uses one parity for all pools, but the inventory sets {said}; set only "
            "minio_server_parity"
        )
        return parsed, None
    return parsed, next(iter(parities), None)


def _add_parity(
    value: Any, place: str, parities: dict[int, list[str]], problems: list[str]
) -> None:
    text = str(value)
    text = text[3:] if text.upper().startswith("EC:") else text
    if isinstance(value, bool) or not text.isascii() or not text.isdigit():
        problems.append(
            f"parity {value!r} of {place} is not a number of drives; write for example "
            "minio_server_parity: 1"
        )
        return
    parities.setdefault(int(text), []).append(place)


def _names(value: Any, number: int, key: str, problems: list[str]) -> list[str]:
    if (
        isinstance(value, str)
        or not isinstance(value, Iterable)
        or isinstance(value, Mapping)
        or not value
    ):
        problems.append(
            f"pool {number}: {key} is missing or not a list; list the {key} in the order of the "
            "volume list (MinIO's list of hosts and drives)"
        )
        return []
    return [str(item) for item in value]


def _check_names(pools: list[Pool], problems: list[str]) -> None:
    seen: dict[str, list[tuple[str, int]]] = {}
    for pool in pools:
        for what, names in (("host", pool.hosts), ("drive", pool.drives)):
            for name, count in Counter(names).items():
                if count > 1:
                    problems.append(
                        f"pool {pool.number}: {what} {name} is listed {count} times; list it once"
                    )
        for host in dict.fromkeys(pool.hosts):
            if not (_HOST.match(host) or _is_ipv6(host)):
                fix = (
                    "MinIO does not accept underscores in host names, so rename it to "
                    f"{host.replace('_', '-')} in the inventory"
                    if _HOST.match(host.replace("_", "-"))
                    else "use a host name that all nodes resolve, without scheme, port or path"
                )
                problems.append(f"pool {pool.number}: {host!r} is not a valid host name; {fix}")
            problems += [
                f"{host}:{drive} of pool {pool.number} overlaps {other} of pool {number}; a new "
                "pool needs new drives or new hosts"
                for drive in pool.drives
                for other, number in seen.get(host, ())
                if f"{drive}/".startswith(f"{other}/") or other.startswith(f"{drive}/")
            ]
            seen.setdefault(host, []).extend((drive, pool.number) for drive in pool.drives)
        for drive in dict.fromkeys(pool.drives):
            if not _PATH.match(drive) or ".." in drive.split("/"):
                problems.append(
                    f"pool {pool.number}: drive {drive!r} is not an absolute path below /; use "
                    "letters, digits and ._+@=-, for example /mnt/minio/drive1"
                )
            parents = [other for other in pool.drives if drive.startswith(other + "/")]
            if parents:
                problems.append(
                    f"pool {pool.number}: drive {drive} is inside drive {parents[0]}; use mount "
                    "points that are not nested"
                )


def _is_ipv6(host: str) -> bool:
    try:
        return bool(ipaddress.IPv6Address(host))
    except ValueError:
        return False


def _override(value: Any, problems: list[str], name: str = OVERRIDE) -> int:
    if value in (None, "", 0, "0"):
        return 0
    text = str(value)
    if isinstance(value, bool) or not text.isdigit() or int(text) not in SET_SIZES:
        problems.append(f"{name} is {value!r}; use a number from 2 to 16, or remove it")
        return 0
    return int(text)


def _lay_out(pool: Pool, single: bool, override: int) -> None:
    pool.path_style = single
    pool.endpoints = [(host, drive) for drive in pool.drives for host in pool.hosts]
    symmetry = len(pool.hosts) if len(pool.hosts) > 1 else len(pool.drives)
    pool.set_size, pool.error = set_size(
        len(pool.endpoints), symmetry, override or pool.wanted_size
    )
    if not override:
        pool.error = pool.error.replace(OVERRIDE, "set_size")
    elif pool.wanted_size not in (0, override):
        pool.error = f"set_size is {pool.wanted_size}, but {OVERRIDE} applies to all pools"
    pool.sets = len(pool.endpoints) // pool.set_size if pool.set_size else 0


def _check_parity(pools: list[Pool], parity: int, advice: Advice, problems: list[str]) -> None:
    for pool in pools:
        most = pool.set_size // 2
        if parity <= most:
            continue
        if advice.parity is None:
            problems.append(
                f"pool {pool.number}: sets of {pool.set_size} drives allow at most EC:{most}, but "
                f"the default EC:{parity} of pool 1 applies to all pools; {advice.fix(pool)}"
            )
        else:
            problems.append(
                f"pool {pool.number}: parity {parity} is more than half of a set of "
                f"{pool.set_size} drives; {advice.fix(pool)}"
            )


def _numbers(pools: list[Pool], parity: int) -> dict[str, Any]:
    first = pools[0]
    usable = sum((p.set_size - parity) * p.sets for p in pools) / sum(
        len(p.endpoints) for p in pools
    )
    return {
        "sets": sum(p.sets for p in pools),
        "set_size": first.set_size,
        "parity": parity,
        "data": first.set_size - parity,
        "read_quorum": first.set_size - parity,
        "write_quorum": write_quorum(first.set_size, parity),
        "usable": round(usable, 4),
        "survives_nodes": min(p.losses(parity, write_quorum(p.set_size, parity)) for p in pools),
        "survives_nodes_read": min(p.losses(parity, p.set_size - parity) for p in pools),
        "survives_drives": min(p.set_size - write_quorum(p.set_size, parity) for p in pools),
        "survives_drives_read": parity,
        "pools": [_pool_result(p, parity) for p in pools],
    }


def _pool_result(pool: Pool, parity: int) -> dict[str, Any]:
    return {
        "hosts": pool.hosts,
        "drives": pool.drives,
        "sets": pool.sets,
        "set_size": pool.set_size,
        "data": pool.set_size - parity,
        "read_quorum": pool.set_size - parity,
        "write_quorum": write_quorum(pool.set_size, parity),
        "usable": round((pool.set_size - parity) / pool.set_size, 4),
        "layout": [
            [{"host": host, "drive": drive} for host, drive in drives] for drives in pool.layout
        ],
    }


def _arguments(pools: list[Pool], scheme: str, port: int, override: int) -> dict[str, Any]:
    arguments = [_argument(pool, scheme, port) for pool in pools]
    ellipsis = all(
        argument is not None
        and not any(pool.wanted_size for pool in pools)
        and ("{" in argument or (len(pools) == 1 and len(pools[0].endpoints) == 1))
        for argument in arguments
    )
    config_pools = []
    for pool, argument in zip(pools, arguments):
        args = [_url(pool, host, drive, scheme, port) for host, drive in pool.endpoints]
        entry: dict[str, Any] = {"args": [argument] if argument is not None else args}
        if pool.set_size > 1:
            # Set the erasure set size explicitly. Without a {1...n} pattern, MinIO would choose a
            # size without regard to spreading each set evenly over the hosts.
            entry["set-drive-count"] = override or pool.set_size
        config_pools.append(entry)
    return {
        "style": "ellipsis" if ellipsis else "file",
        "volumes": arguments if ellipsis else [],
        "config_pools": config_pools,
    }


def _argument(pool: Pool, scheme: str, port: int) -> str | None:
    drives = ellipsis_pattern(pool.drives)
    if drives is None:
        return None
    if pool.path_style:
        return drives
    hosts = ellipsis_pattern(pool.hosts)
    # Return None if the hosts do not fit one {a...b} range, so that MinIO's configuration file
    # lists them one by one. IPv6 addresses never fit: MinIO would read their range as hexadecimal.
    if hosts is None or (len(pool.hosts) > 1 and ":" in hosts):
        return None
    return _url(pool, hosts, drives, scheme, port)


def _url(pool: Pool, host: str, drive: str, scheme: str, port: int) -> str:
    if pool.path_style:
        return drive
    return f"{scheme}://{f'[{host}]' if ':' in host else host}:{port}{drive}"


def _check_losses(
    pools: list[Pool],
    parity: int,
    advice: Advice,
    allowed: bool,
    problems: list[str],
    warnings: list[str],
) -> None:
    if pools[0].path_style:
        if parity:
            warnings.append(
                "single node: the cluster tolerates drive failures, but not a node failure; high "
                "availability needs at least three nodes"
            )
        else:
            warnings.append("single node without parity: a drive failure loses data")
        return
    for pool in pools:
        if pool.losses(parity, write_quorum(pool.set_size, parity)) > 0:
            continue
        held = max(
            Counter(host for host, _drive in drives).most_common(1)[0][1] for drives in pool.layout
        )
        spare = pool.set_size - write_quorum(pool.set_size, parity)
        text = (
            f"pool {pool.number}: EC:{parity} on sets of {pool.set_size} drives does not survive "
            f"the loss of one node (a node holds {held} {_plural(held, 'drive')} of a set, "
            f"{spare} may be lost before writes fail)"
        )
        if allowed:
            warnings.append(f"{text}; accepted by minio_preflight_allow_node_loss_unsafe")
        elif pool.number == len(pool.hosts) == 1:
            problems.append(
                f"{text}; while a single host grows (docs/single_host.md), accept the risk with "
                "minio_preflight_allow_node_loss_unsafe: true"
            )
        else:
            problems.append(
                f"{text}; {advice.fix(pool)}, or accept the risk with "
                "minio_preflight_allow_node_loss_unsafe: true"
            )


@dataclass
class Advice:
    """Suggests changes of a refused pool. Each is tried first. `parity` is the inventory's."""

    pools: list[Pool]
    parity: int | None
    override: int

    def fix(self, pool: Pool) -> str:
        sizes = [size for size in SET_SIZES if self._works(replace(pool, wanted_size=size))]
        parities = [ec for ec in range(1, 9) if self._works(pool, ec)]
        # A later pool should not change the parity of the running cluster.
        if sizes and (pool.number > 1 or not parities):
            return f"add `set_size: {sizes[-1]}` to this pool in minio_server_pools"
        if parities:
            ec = min(parities, key=lambda ec: abs(ec - self._parity(self.pools)))
            total = sum(len(one.endpoints) for one in self.pools)
            usable = 1 - ec * sum(one.sets for one in self.pools) / total
            return f"set minio_server_parity: {ec} ({usable:.1%} usable)"
        if self.override:
            return f"remove {OVERRIDE} or choose another value"
        found = [
            self._count(pool, "drives", "drives per host"),
            self._count(pool, "hosts", "hosts"),
        ]
        if any(found):
            return f"use {' or '.join(filter(None, found))}"
        return "choose a layout from docs/sizing.md"

    def _count(self, pool: Pool, key: str, words: str) -> str:
        """Suggest the nearest number of hosts or drives: rather more hosts, and fewer drives."""
        near = len(getattr(pool, key)) + (0.1 if key == "hosts" else -0.1)
        for count in sorted(range(1, int(near) + 17), key=lambda count: abs(count - near))[:16]:
            names: dict[str, Any] = {key: [str(number) for number in range(count)]}
            for size in (pool.wanted_size, *reversed(SET_SIZES)):
                if self._works(replace(pool, **names, wanted_size=size)):
                    return f"{count} {words}" + f" with `set_size: {size}`" * (
                        size != pool.wanted_size
                    )
        return ""

    def _parity(self, pools: list[Pool]) -> int:
        return default_parity(pools[0].set_size) if self.parity is None else self.parity

    def _works(self, changed: Pool, parity: int = 0) -> bool:
        """Whether the pool passes, and every other one that passes now."""
        _lay_out(changed, len(self.pools) == len(changed.hosts) == 1, self.override)
        pools = [changed if pool.number == changed.number else pool for pool in self.pools]
        kept_single = changed.path_style <= self.pools[0].path_style
        return kept_single and all(
            _passes(pool, parity or self._parity(pools))
            for pool in pools
            if pool is changed or parity or _passes(pool, self._parity(self.pools))
        )


def _passes(pool: Pool, parity: int) -> bool:
    if pool.error or parity > pool.set_size // 2:
        return False
    return pool.path_style or pool.losses(parity, write_quorum(pool.set_size, parity)) > 0


def _advise(pools: list[Pool], parity: int, warnings: list[str]) -> None:
    for pool in pools:
        if parity > 1 and pool.set_size == 2 * parity:
            less = pool.losses(parity - 1, write_quorum(pool.set_size, parity - 1))
            if less and less >= pool.losses(parity, write_quorum(pool.set_size, parity)):
                warnings.append(
                    f"pool {pool.number}: EC:{parity} is half of an even set of {pool.set_size} "
                    f"drives, so writes need one more drive than reads; with EC:{parity - 1}, "
                    "writes survive the same number of node failures, and the pool gives "
                    f"{(pool.set_size - parity + 1) / pool.set_size:.1%} usable capacity instead "
                    f"of {0.5:.1%}"
                )
    if len(pools) > 1 and len({pool.set_size for pool in pools}) > 1:
        sizes = join(dict.fromkeys(pool.set_size for pool in pools))
        warnings.append(
            f"the pools have sets of {sizes} drives, so EC:{parity} gives them different redundancy"
        )


def _nodes_lost(hosts: Sequence[str], quorum: int) -> int:
    left, lost = len(hosts), 0
    for _host, count in Counter(hosts).most_common():
        left -= count
        if left < quorum:
            return lost
        lost += 1
    return lost


def _empty(
    problems: list[str], warnings: list[str], nodes: list[str], pools: list[Pool]
) -> dict[str, Any]:
    return {
        "volumes": [],
        "style": "",
        "config_pools": [],
        "sets": 0,
        "set_size": 0,
        "data": 0,
        "parity": 0,
        "default_parity": False,
        "read_quorum": 0,
        "write_quorum": 0,
        "usable": 0.0,
        "survives_nodes": 0,
        "survives_nodes_read": 0,
        "survives_drives": 0,
        "survives_drives_read": 0,
        "nodes": len(nodes),
        "drives": sum(len(pool.endpoints) for pool in pools),
        "pools": [],
        "problems": problems,
        "warnings": warnings,
        "table": [],
    }


def _table(result: dict[str, Any], pools: list[Pool], parity: int, single: bool) -> list[str]:
    rows = [("nodes", str(result["nodes"])), ("drives", str(result["drives"]))]
    for pool in pools:
        name = f"pool {pool.number}" if len(pools) > 1 else "erasure sets"
        rows.append(
            (
                name,
                f"{len(pool.hosts)} x {len(pool.drives)} drives, {pool.sets} "
                f"{_plural(pool.sets, 'set')} of {pool.set_size}, EC:{parity}: "
                f"{pool.set_size - parity} of {pool.set_size} drives data, read quorum "
                f"{pool.set_size - parity}, write quorum {write_quorum(pool.set_size, parity)}",
            )
        )
    rows.append(("usable", f"{result['usable']:.1%}"))
    if not single:
        rows.append(("nodes that may be lost", _loss(result, "nodes")))
    rows.append((WIDEST_LABEL, _loss(result, "drives")))
    arguments = result["volumes"] or [
        arg for pool in result["config_pools"] for arg in pool["args"]
    ]
    rows.append(
        (
            "volumes" if result["style"] == "ellipsis" else "volumes (configuration file)",
            " ".join(arguments),
        )
    )
    return format_rows(rows)


def _loss(result: dict[str, Any], what: str) -> str:
    write, read = result[f"survives_{what}"], result[f"survives_{what}_read"]
    return str(write) if write == read else f"{write} (reads continue with {read} lost)"


def format_rows(rows: Sequence[tuple[str, str]], width: int = 0) -> list[str]:
    """Format (name, value) pairs as two aligned columns; the first is at least `width` wide."""
    width = max([width, *(len(name) for name, _value in rows)])
    return [f"{name:<{width}}  {value}".rstrip() for name, value in rows]


def _plural(count: int, word: str) -> str:
    return word if count == 1 else f"{word}s"
