# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host checks of hardware and operating system: CPU, memory, clock, system disk and Python."""

from __future__ import annotations

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from . import drives
from .model import Check, Cluster, Findings
from .network import is_link_local

ARCHITECTURES = ("amd64", "arm64")
# The values of Ansible's fact os_family for which the roles have package names and paths.
OS_FAMILIES = ("Debian", "RedHat")
# The oldest Python on which the scripts of our systemd units run.
PYTHON = [3, 9]
MIB = 2**20
GIB = 2**30
# Fraction of the required memory that a node must report to pass preflight. It is below 1, because
# firmware and the kernel reserve some of the installed memory.
MEMORY_SHARE = 0.9
# MiB that must be free on the system disk, for the MinIO binary and Ansible's temporary files.
NEEDED_MIB = 300
ADVISED_MIB = 2048


def check_distinct_machines(cluster: Cluster, found: Findings) -> None:
    seen: dict[tuple[str, ...], str] = {}
    for name, facts in cluster.nodes.items():
        own = tuple(address for address in facts["addresses"] if not is_link_local(address))
        other = seen.setdefault(own, name) if own else name
        if other != name:
            found.problems.append(
                f"{other} and {name} are the same machine ({join(own)}); correct ansible_host, "
                "because each node needs its own host"
            )


def check_packages(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.hosts.items():
        if facts["unavailable"]:
            found.problems.append(
                f"minio_lb_acme_names needs {join(facts['unavailable'])} on {name}, but none of "
                "its repositories has that package; enable EPEL there (on Rocky Linux and "
                "AlmaLinux: dnf install epel-release)"
            )


def check_architectures(cluster: Cluster, found: Findings) -> None:
    by_name: dict[str, list[str]] = {}
    for name, facts in cluster.nodes.items():
        by_name.setdefault(facts["architecture"], []).append(name)
    for architecture, names in by_name.items():
        if architecture not in ARCHITECTURES:
            found.problems.append(
                f"{join(names)}: no MinIO release is built for {architecture}; use hosts with "
                f"{' or '.join(ARCHITECTURES)}"
            )
    if len(by_name) > 1:
        listed = "; ".join(
            f"{architecture} on {join(names)}" for architecture, names in by_name.items()
        )
        found.problems.append(
            f"the nodes mix CPU architectures ({listed}), but MinIO requires the same binary on "
            "all nodes; use one architecture"
        )


def check_os_family(cluster: Cluster, found: Findings) -> None:
    for name, family in cluster.options["os_families"].items():
        if family not in OS_FAMILIES:
            found.problems.append(
                f"{name} runs {cluster.hosts[name]['distribution']['name']} (OS family {family}), "
                "for which the roles have no settings; use Debian, Ubuntu or Red Hat's family "
                "(docs/hosts.md)"
            )


def check_system_python(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.hosts.items():
        if facts["system_python"] < PYTHON:
            has, needs = (".".join(map(str, one)) for one in (facts["system_python"], PYTHON))
            found.problems.append(
                f"/usr/bin/python3 on {name} is {has or 'missing'}, and the cluster's services "
                f"need {needs} or later there, whatever ansible_python_interpreter is; install "
                "the package python3, or use a newer distribution (docs/hosts.md)"
            )


def check_resources(cluster: Cluster, found: Findings) -> None:
    options = cluster.options
    if options["resources"] == "ignore":
        return
    for name, facts in cluster.nodes.items():
        short = []
        if facts["cores"] < options["min_cores"]:
            short.append(f"{facts['cores']} cores (needs {options['min_cores']})")
        if facts["memory"] < options["min_memory"] * GIB * MEMORY_SHARE:
            short.append(
                f"{facts['memory'] / GIB:.1f} GiB of memory (needs {options['min_memory']})"
            )
        sizes = [drives.size(drive) for drive in facts["drives"]]
        # Skip the capacity check if a drive's size is unknown. drives.py reports such a drive.
        if all(sizes) and sum(sizes) < options["min_capacity"] * 1e9:
            short.append(f"{drives.gb(sum(sizes))} of storage (needs {options['min_capacity']} GB)")
        if not short:
            continue
        text = f"{name} is below the minimum for production: it has {join(short)}"
        if options["resources"] == "warn":
            found.warnings.append(text)
        else:
            found.problems.append(
                f"{text}; use a larger host, or set minio_preflight_resources: warn"
            )


def check_clock_skew(cluster: Cluster, found: Findings) -> None:
    limit = cluster.options["clock_skew"]
    # `bounds` gets the lowest and highest possible offset of each node's clock from the
    # controller's. The node read its clock between the controller's timestamps `sent` and
    # `received`.
    bounds = {}
    for name, facts in cluster.nodes.items():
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
            # The two nodes' clocks differ by at least `low - high`, whatever the network latency.
            worst = max(worst, (low - high, one, other))
    if worst[0] > limit:
        found.problems.append(
            f"the clock of {worst[1]} is at least {worst[0]:.1f} s ahead of {worst[2]}, and "
            f"minio_preflight_clock_skew allows {limit:g} s. MinIO orders object versions by "
            "timestamp; synchronise the nodes with NTP (chrony or systemd-timesyncd)"
        )
    for name, (low, high) in bounds.items():
        away = max(low, -high)
        if away > limit and worst[0] <= limit:
            found.warnings.append(
                f"the clock of {name} differs from the controller's by at least {away:.1f} s; "
                "MinIO rejects requests once the difference reaches 15 minutes"
            )


def check_ntp(cluster: Cluster, found: Findings) -> None:
    names = [
        name for name, facts in cluster.nodes.items() if facts["time"]["synchronized"] is False
    ]
    if names:
        found.warnings.append(
            f"NTP does not synchronise the clock of {join(names)}; install chrony or enable "
            "systemd-timesyncd"
        )


def check_free_space(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.hosts.items():
        for path, free in facts.get("free", {}).items():
            if free < ADVISED_MIB * MIB:
                (found.problems if free < NEEDED_MIB * MIB else found.warnings).append(
                    f"{name} has only {free // MIB} MiB free in {path}; free some space, or "
                    "enlarge the system disk (docs/sizing.md)"
                )


def check_fapolicyd(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.hosts.items():
        if facts.get("fapolicyd"):
            found.warnings.append(
                f"{name} runs fapolicyd, whose default rules block binaries that are not from a "
                "package; trust /opt/minio and /usr/local/lib with fapolicyd-cli (docs/hosts.md)"
            )


def check_overrides(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.hosts.items():
        for path, effect in facts.get("overrides", {}).items():
            found.warnings.append(f"{path} on {name} {effect}; undo or accept it (docs/drift.md)")


def check_python(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.hosts.items():
        if facts["other_python"] and cluster.inputs[name]["tls_source"] == "private_ca":
            found.problems.append(
                f"{name} cannot create its certificate, because {facts['other_python']} lacks the "
                "cryptography library; set ansible_python_interpreter to /usr/bin/python3, for "
                "which the collection installs it"
            )


CHECKS: tuple[Check, ...] = (
    check_distinct_machines,
    check_packages,
    check_architectures,
    check_os_family,
    check_system_python,
    check_resources,
    check_clock_skew,
    check_ntp,
    check_free_space,
    check_fapolicyd,
    check_overrides,
    check_python,
)
