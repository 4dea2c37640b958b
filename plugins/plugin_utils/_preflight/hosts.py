# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run all preflight checks that need host facts, and build the summary that preflight prints.

A check is a function `check_x(cluster, found)` in the CHECKS table of its own module.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._topology.topology import WIDEST_LABEL, format_rows
from . import controller, drives, encryption, installation, neighbours, network, system
from .model import Check, Cluster, Facts, Findings
from .specs import defaults, role_settings

# All host checks, in the order in which their messages are printed.
CHECKS: tuple[Check, ...] = (
    *installation.CHECKS,
    *system.CHECKS,
    *neighbours.CHECKS,
    *controller.CHECKS,
    *network.CHECKS,
    *encryption.CHECKS,
    *drives.CHECKS,
)
# Defaults of the options that _model/preflight.py passes to the host checks.
RUN_OPTIONS: dict[str, Any] = {
    # Percent by which the drives of a pool may differ in size.
    "drive_size_tolerance": 5,
    "manage_hosts_file": False,
    "firewall": "enforce",
    "os_families": {},
    "pools_change": "",
    # The result `layout` of the variable checks.
    "layout": None,
    # Their result `stray`: an invisible character at either end of the master secret.
    "stray": "",
    "replaced_drives": [],
    "ports": {},
    "shared_address": "",
    "router_id": 0,
    "node_at": {},
    "adopted": False,
    "grafana_install": [True],
    "inventory_variables": None,
    "encryption": encryption.wanted({}),
    "reads_previous_keys": True,
    "release": "",
    "releases": [],
    # The optional APIs that the release will serve.
    "optional_apis": [],
    "allow_downgrade": False,
    "renamed": {},
    # The hosts that a drill is about to install.
    "unmarked": [],
    "vpn": False,
    # The DNS names of the hosts that are down.
    "down_names": [],
    # The result of the module controller_info, and the default endpoints' addresses.
    "controller": {},
    "entries": [],
    "uses_api": True,
    "allow_outage": False,
}


def check(
    results: Iterable[Facts],
    inputs: Iterable[Facts],
    groups: Mapping[str, Sequence[str]],
    plan: Facts,
    options: Facts | None = None,
    settings: Facts | None = None,
) -> dict[str, Any]:
    """Run all preflight checks on the hosts' facts.

    Returns `problems`, `warnings`, `table`, the cluster's layout as lines of text, and `is_built`,
    whether MinIO already uses all of its drives.
    `results`: one result of oracle1.minio.host_facts per host.
    `inputs`: what variables.yml has collected of the same hosts, in the same order.
    `plan`: the result of topology.plan.
    `options`: see RUN_OPTIONS.
    `settings`: the variables of the role minio_preflight, by name.
    """
    pairs = list(zip(inputs, results))
    merged = {**RUN_OPTIONS, **role_settings(settings or {}), **(options or {})}
    hosts = {entry["host"]: result["facts"] for entry, result in pairs}
    cluster = Cluster(
        hosts=hosts,
        nodes={
            name: drives.without_replaced(name, facts, merged["replaced_drives"])
            for name, facts in hosts.items()
            if name in (groups.get("minio_server") or [])
        },
        inputs={entry["host"]: entry for entry, _result in pairs},
        groups=groups,
        plan=plan,
        options=merged,
    )
    found = Findings()
    for run in CHECKS:
        run(cluster, found)
    return {
        "problems": found.problems,
        "warnings": found.warnings,
        "is_built": not merged["pools_change"]
        and all(
            drive["mounted"] and drive["format_json"]
            for facts in cluster.nodes.values()
            for drive in facts["drives"]
        ),
        "table": [
            *plan["table"],
            *format_rows([("capacity", _capacity(cluster))], len(WIDEST_LABEL)),
            "",
            *_host_rows(cluster),
        ],
    }


def report(
    hosts: Facts,
    addresses: Facts,
    release: str,
    variable_warnings: Sequence[str] = (),
    fault_warnings: Sequence[str] = (),
    ca_problems: Sequence[str] = (),
    wants_plan: bool = True,
) -> dict[str, list[str]]:
    """Merge the results of all preflight checks into the errors and the text to print.

    Returns `problems`, `warnings`, and `lines`: the cluster's layout followed by the warnings.
    Without `wants_plan`, the layout is left out if MinIO already uses every drive.
    `hosts`, `addresses`: the results of `check` and of addresses.check_facts.
    """
    warnings = [*variable_warnings, *hosts["warnings"], *addresses["warnings"]]
    # All tests of the collection run on the default release.
    if release != defaults()["minio_release"]:
        warnings.append(
            f"this collection is not tested with minio_release {release}; try it on a test cluster "
            "first"
        )
    warnings += fault_warnings
    table = hosts["table"] if wants_plan or not hosts["is_built"] else []
    return {
        "problems": [*hosts["problems"], *addresses["problems"], *ca_problems],
        "warnings": warnings,
        "lines": [*table, *(f"warning: {text}" for text in warnings)],
    }


def _capacity(cluster: Cluster) -> str:
    sizes = {place: drives.size(drive) for place, drive in drives.by_place(cluster).items()}
    raw = usable = 0.0
    for pool in cluster.plan["pools"]:
        known = [
            sizes.get((drive["host"], drive["drive"]), 0)
            for layout in pool["layout"]
            for drive in layout
        ]
        smallest = min(known, default=0)
        if not smallest:
            return "unknown until every drive is attached"
        raw += sum(known)
        usable += smallest * pool["sets"] * pool["data"]
    return f"{drives.gb(raw)} raw, {drives.gb(usable)} usable" if raw else "unknown"


def _host_rows(cluster: Cluster) -> list[str]:
    rows = []
    for name, facts in cluster.hosts.items():
        specs = drives.specs(cluster, name)
        parts = [
            facts["architecture"],
            f"{facts['cores']} cores",
            f"{facts['memory'] / system.GIB:.1f} GiB",
            facts["distribution"]["name"] or facts["distribution"]["id"],
        ]
        for drive in facts["drives"]:
            may_format = specs.get(drive["path"], {}).get("format", False)
            state = drives.state(drive, may_format)
            size = drives.size(drive)
            parts.append(
                f"{drive['path']} {drives.gb(size)} {state}" if size else f"{drive['path']} {state}"
            )
        rows.append((name, join(parts)))
    return format_rows(rows)
