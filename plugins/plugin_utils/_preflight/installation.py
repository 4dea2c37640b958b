# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight checks that compare an existing installation with the inventory."""

from __future__ import annotations

from collections import Counter

from ansible_collections.oracle1.minio.plugins.module_utils._common import optional_apis
from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join
from ansible_collections.oracle1.minio.plugins.module_utils._release.patches import upstream

from .model import Check, Cluster, Findings

# Variables whose default has changed since version 0.1.0 of this collection: variable -> (old
# default, the inventory group that it affects).
OLD_DEFAULTS = {
    "minio_server_api_port": (9000, "minio_server"),
    "minio_server_console_port": (9001, "minio_server"),
    "minio_lb_console_port": (9001, "minio_lb"),
    "minio_grafana_port": (3000, "minio_monitoring"),
    # Version 0.1.0 of this collection had no firewall. The closest setting is `record`, which only
    # records connections and blocks none.
    "minio_firewall": ("record", "minio_server"),
}


def check_stopped(cluster: Cluster, found: Findings) -> None:
    stopped = [name for name, facts in cluster.nodes.items() if facts["stopped"]]
    if stopped:
        found.problems.append(
            f"{join(stopped)}: MinIO was stopped with playbooks/stop.yml; run playbooks/start.yml "
            "when the maintenance is done"
        )


def check_drill(cluster: Cluster, found: Findings) -> None:
    """The real cluster's drives outlive its installation."""
    used = [
        f"{name}:{drive['path']}"
        for name, facts in cluster.nodes.items()
        for drive in facts["drives"]
        if name in cluster.options["unmarked"]
        and (drive["format_json"] or not drive["mounted"] and drive["device"]["signature"])
    ]
    if used:
        found.problems.append(
            f"minio_drill is true, and {join(used)} may hold the real cluster's objects; a drill "
            "begins on drives that are blank, or mounted and empty"
        )


def check_cluster_name(cluster: Cluster, found: Findings) -> None:
    by_name: dict[tuple[str, str], list[str]] = {}
    for host, facts in cluster.nodes.items():
        wanted = cluster.inputs[host]["cluster_name"]
        if facts["cluster"] not in ("", wanted):
            by_name.setdefault((facts["cluster"], wanted), []).append(host)
    for (old, new), names in by_name.items():
        found.problems.append(
            f"{join(names)}: the installed cluster is named {old}, but minio_cluster_name is "
            f"{new}. All credentials and certificates are derived from the name and would change; "
            f"set minio_cluster_name: {old}. To reuse these hosts for a new cluster, run "
            "destroy.yml first"
        )


def check_master_secret(cluster: Cluster, found: Findings) -> None:
    """Install no new cluster with a master secret that nobody would retype correctly."""
    options = cluster.options
    installed = any(facts["cluster"] or facts["release"] for facts in cluster.nodes.values())
    if options["stray"] and not (installed or options["adopted"] or options["keep_master_secret"]):
        found.problems.append(
            f"{options['stray']}, so a retyped copy would give other credentials and keys; remove "
            "that character, and write the secret on one line, without |. To rebuild a cluster "
            "that had this secret, set minio_preflight_keep_master_secret: true"
        )


def check_changed_defaults(cluster: Cluster, found: Findings) -> None:
    """If collection 0.1.0 installed the cluster, require explicit values for changed defaults."""
    given = cluster.options["inventory_variables"]
    if given is None or not any(facts["former"] for facts in cluster.nodes.values()):
        return
    lines = [
        f"{name}: {value}"
        for name, (value, group) in OLD_DEFAULTS.items()
        if cluster.groups.get(group) and name not in given
    ]
    if lines:
        found.problems.append(
            "collection 0.1.0 installed this cluster, and defaults have changed since. To keep "
            f"clients working, add these lines to group_vars/all: {'; '.join(lines)} "
            "(docs/reference/old_updates.md#from-010 lists the alternatives)"
        )


def check_release(cluster: Cluster, found: Findings) -> None:
    """Reject a MinIO downgrade, and a switch between MinIO and its fork Silo.

    Nodes with mixed releases are in an interrupted upgrade, which may continue or roll back.
    """
    options = cluster.options
    known = {
        entry["release"]: entry for entry in options["releases"] if entry["component"] == "server"
    }
    release = options["release"]
    wanted = known.get(upstream(release))
    installed = sorted(
        {upstream(facts["release"]) for facts in cluster.nodes.values() if facts["release"]}
    )
    if wanted is None or not installed or not set(installed) <= set(known):
        return
    new = wanted.get("distribution", "minio")
    for name in installed:
        old = known[name].get("distribution", "minio")
        if old != new:
            found.problems.append(
                f"the nodes run {name} (distribution {old}), but minio_release is {release} "
                f"(distribution {new}); set minio_release: {name}, or migrate all nodes at once "
                "with playbooks/migrate_to_silo.yml"
            )
            return
    if options["allow_downgrade"] or any(
        known[name]["version"] <= wanted["version"] for name in installed
    ):
        return
    found.problems.append(
        f"the nodes run {installed[-1]}, but minio_release is the older {release}, which may be "
        f"unable to read their data; set minio_release: {installed[-1]} in the inventory. To "
        "downgrade anyway, run playbooks/upgrade.yml with minio_upgrade_allow_downgrade: true"
    )


def check_optional_apis(cluster: Cluster, found: Findings) -> None:
    """Warn about requests that get 501, or will after this run."""
    counts: Counter[str] = Counter()
    for facts in cluster.nodes.values():
        counts.update(facts["optional_apis"])
    found.warnings += optional_apis.notices(counts, cluster.options["optional_apis"])


CHECKS: tuple[Check, ...] = (
    check_stopped,
    check_drill,
    check_cluster_name,
    check_master_secret,
    check_changed_defaults,
    check_release,
    check_optional_apis,
)
