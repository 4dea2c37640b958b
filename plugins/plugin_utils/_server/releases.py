# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Select the build of a release, list its known issues, and check whether an upgrade is safe."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._release import patches
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import (
    FAULT,
    Entry,
    describe,
    parse,
    resolve,
    table,
    worst_first,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.strict import (
    read_more_strictly,
)

from .._common.tables import table as shipped_table
from . import patch_sets


def _described(
    entry: Mapping[str, Any], mark: str, closed: set[str], caused: set[str]
) -> dict[str, Any]:
    """Describe a patched build of a MinIO release, in the format of releases.yml.

    The build gets its own release name, and the issues that the patches fix are removed.
    """
    return {
        **{key: value for key, value in entry.items() if key != "build"},
        "release": entry["release"] + mark,
        # The upstream commit ID plus a checksum of the patches. A running MinIO server reports this
        # value, which tells the patched build from the unpatched one.
        "commit": entry["commit"] + mark,
        "downloads": [],
        "advisories": [
            *(name for name in entry.get("advisories", ()) if name not in closed),
            *sorted(name for name in caused if not name.startswith(FAULT)),
        ],
        "fixed_faults": sorted(
            {*entry.get("fixed_faults", ()), *(name for name in closed if name.startswith(FAULT))}
            - caused
        ),
    }


def _patched(
    entry: Mapping[str, Any], files: tuple[Path, ...], pins: Mapping[str, Any]
) -> dict[str, Any]:
    """Describe the build of a MinIO release with these patch files, and how to make it."""
    found = [patches.read(path) for path in files]
    mark = patches.MARK + patch_sets.digest(files, pins)
    closed = {name for one in found for name in one.closes}
    caused = {name for one in found for name in one.causes}
    build = {**entry["build"], **pins, "corrections": [str(path) for path in files]}
    return {**_described(entry, mark, closed, caused), "build": build}


def _former(entry: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Describe, by name, the builds of a MinIO release whose patches are no longer shipped."""
    return {
        name: _described(
            entry, name.removeprefix(entry["release"]), set(one["closes"]), set(one["causes"])
        )
        for one in shipped_table("releases.yml")["former_builds"]
        for name in one["names"]
        if patches.upstream(name) == entry["release"]
    }


def builds(
    catalogue: Sequence[Mapping[str, Any]],
    release: str,
    wanted: Sequence[str] = ("all",),
    source: str = "auto",
    files: Mapping[str, Any] | None = None,
) -> dict[str, Any]:
    """Add the patched builds to the known MinIO releases, and select the one to install.

    Returns all releases as `entries`, and the name of the selected one as `release`.
    `wanted`: the value of minio_release_corrections.
    `source`, `files`: as in the module release. Only a build from source can be patched.
    """
    servers = {item["release"]: item for item in catalogue if item.get("component") == "server"}
    names = [item["release"] for item in catalogue if item.get("component") == "server"]
    made: dict[str, dict[str, Any]] = {}
    chosen = release
    for name, entry in servers.items():
        if not entry.get("build"):
            continue
        # Also list the patched builds that earlier versions of this collection shipped. A node that
        # runs one then gets only the nginx rules that it needs, and an upgrade shows what it fixes.
        made |= _former(entry)
        shipped = [one for one in patch_sets.sets(name).values() if one.files]
        here = patch_sets.chosen(name, wanted) if name == release else patch_sets.PatchSet(name)
        # An entry from minio_release_extra keeps its own Go and libraries, and the usual names.
        ours = shipped and names.count(name) == 1
        latest = {key: entry["build"].get(key) for key in ("go", "libraries")}
        for one in (*shipped, here) if here.files else shipped:
            pins = (one.pins or latest) if ours else {}
            built = _patched(entry, one.files, pins)
            made[built["release"]] = built
            downloaded = source == "auto" and entry.get("downloads") and list(wanted) == ["all"]
            if one is here and source in ("auto", "build") and not downloaded:
                chosen = built["release"]
    given = [
        item for item in ((files or {}).get("server") or {}).values() if (item or {}).get("path")
    ]
    return {"release": release if given else chosen, "entries": [*catalogue, *made.values()]}


def of_node(process: Mapping[str, Any], facts: Mapping[str, Any], paths: Sequence[str]) -> set[str]:
    """The releases that a node has or runs. They differ after an interrupted upgrade.

    The first that is known counts: the result of server_info, which the role minio_server has got
    in this run; the `facts` of preflight; the `paths` of the binaries. An unknown release is "".
    """
    if process.get("release"):
        return {process["release"]}
    if facts.get("release"):
        return {facts["release"], facts.get("running_release") or facts["release"]}
    return {Path(path).parent.name for path in paths or [""]}


def rules(
    known: Sequence[Mapping[str, Any]],
    catalogue: Sequence[Mapping[str, Any]],
    releases: Iterable[str],
) -> list[Mapping[str, Any]]:
    """Select the nginx rules that block the CVEs of these releases. An unknown one needs all."""
    entries = parse(catalogue)
    found = [entries.get(("server", name)) for name in releases]
    if None in found:
        return list(known)
    return [
        rule
        for rule in known
        if any(entry.is_affected(name) for entry in found if entry for name in rule["closes"])
    ]


def advisories(
    catalogue: Sequence[Mapping[str, Any]],
    component: str,
    release: str,
    described: Sequence[Mapping[str, Any]],
    accepted: Sequence[str] = (),
    exceptions: Sequence[str] = (),
    whole: bool = True,
) -> dict[str, Any]:
    """List the security advisories that affect a release, as data (`open`) and text (`lines`).

    `described`: all advisories, with id, aliases, severity, title, fixed_in and covered_by.
    `accepted`: IDs or aliases to leave out.
    `exceptions`: names of the nginx rules from which some clients are exempt.
    `whole`: whether the text has them all, or only the worst.
    """
    entry = resolve(parse(catalogue), component, release)
    found = describe(entry.advisories, described, accepted, exceptions)
    return {"open": found, "lines": table(found, whole)}


def integrity_faults(
    catalogue: Sequence[Mapping[str, Any]],
    release: str,
    described: Sequence[Mapping[str, Any]],
    accepted: Sequence[str] = (),
    whole: bool = True,
) -> dict[str, Any]:
    """List a MinIO release's known data loss bugs, as data (`open`) and text (`lines`)."""
    entry = resolve(parse(catalogue), "server", release)
    names = [item["id"] for item in described if entry.is_affected(item["id"])]
    found = describe(names, described, accepted)
    return {"open": found, "lines": table(found, whole)}


def lacking_fixes(
    hosts: Iterable[Mapping[str, Any]],
    catalogue: Sequence[Mapping[str, Any]],
    release: str,
    known: Mapping[str, Sequence[Mapping[str, Any]]],
    accepted: Sequence[str] = (),
) -> list[str]:
    """Return one warning for each build that lacks fixes: the chosen one, and those that run.

    `hosts`: the results of the module host_facts. `known`: the content of releases.yml.
    """
    entries, warnings = parse(catalogue), []
    running = {(host.get("facts") or {}).get("running_release") or release for host in hosts}
    for name in (release, *sorted(running - {release})):
        # A build that the catalogue does not know may have any patches.
        if not (entry := entries.get(("server", name))):
            continue
        faults = [item["id"] for item in known["integrity_faults"] if entry.is_affected(item["id"])]
        # A mitigation makes a data integrity fault rarer, but only a patch fixes it.
        data = describe(faults, known["integrity_faults"], accepted)
        exposed = [
            item
            for item in describe(entry.advisories, known["advisories"], accepted)
            if not (item["covered_by"] or item.get("no_patch"))
        ]
        if not (found := worst_first([*exposed, *data])):
            continue
        worst = "; ".join(f"{item['id']} ({item['title']})" for item in found[:3])
        warnings.append(
            f"{'the chosen' if name == release else 'the running'} build {name} lacks fixes: "
            f"{len(exposed)} for vulnerabilities that nothing covers, and {len(data)} for data "
            f"integrity faults. The worst: {worst}. "
            + (
                "The default build has them all (docs/patches.md)"
                if name == release
                else "upgrade.yml --check lists what the update fixes, and docs/update.md its steps"
            )
        )
    return warnings


def _changes(
    before: Entry,
    after: Entry,
    described: Sequence[Mapping[str, Any]],
    faults: Sequence[Mapping[str, Any]],
) -> list[str]:
    """List each vulnerability and data loss bug as fixed, new or still open after an upgrade."""
    names = [*sorted({*before.advisories, *after.advisories}), *(item["id"] for item in faults)]
    states = {"fixed": (True, False), "new": (False, True), "still open": (True, True)}
    return [
        f"{words:<10}  {item['id']:<15} {item['title']}"
        for words, state in states.items()
        for item in describe(names, [*described, *faults])
        if (before.is_affected(item["id"]), after.is_affected(item["id"])) == state
    ]


def upgrade(
    running: Mapping[str, str | None],
    release: str,
    catalogue: Sequence[Mapping[str, Any]],
    described: Sequence[Mapping[str, Any]],
    allow_downgrade: bool = False,
    allow_unknown: bool = False,
    migrate: bool = False,
    policies: Sequence[Mapping[str, Any]] = (),
    faults: Sequence[Mapping[str, Any]] = (),
) -> dict[str, Any]:
    """Check a MinIO upgrade. Return the `problems` that forbid it, and a summary as `lines`.

    `previous` is the release for a rollback, or empty if all nodes already run the wanted one.

    `running`: the release by node, or None for a stopped node.
    `policies`: the cluster's IAM policies, to report those that will grant less afterwards.
    `faults`: the integrity faults, in the same form as the advisories.
    """
    entries = parse(catalogue)
    wanted = resolve(entries, "server", release)
    down = sorted(node for node, found in running.items() if not found)
    others = sorted({found for found in running.values() if found} - {release})
    problems = (
        [
            f"{', '.join(down)} {'runs' if len(down) == 1 else 'run'} no server (MinIO is not "
            "running); start all nodes first"
        ]
        if down
        else []
    )
    if len(others) > 1:
        problems.append(
            f"the nodes run different releases: {', '.join(others)}; besides the target "
            "release, only one may be running, so first bring these nodes to the same release"
        )
    lines = []
    for name in others:
        # Look up the running release. A patched build that is not among the known releases counts
        # as the unpatched release that it was built from.
        before = entries.get(("server", name)) or entries.get(("server", patches.upstream(name)))
        if before is None:
            if not allow_unknown:
                problems.append(
                    f"the running release {name} is not in the catalogue of MinIO releases, so it "
                    f"is unknown whether {release} can read its data; describe the running "
                    "release in minio_release_extra, or set minio_upgrade_allow_unknown: true"
                )
            continue
        if before.distribution != wanted.distribution and not migrate:
            problems.append(
                f"the running release {name} belongs to the distribution {before.distribution}, "
                f"but the target release {release} belongs to {wanted.distribution}; to change "
                "the distribution, use migrate_to_silo.yml"
            )
        if wanted.version < before.version and not allow_downgrade and not migrate:
            problems.append(
                f"the target release {release} is older than {name}, and may not be able to read "
                "data that the newer release wrote. Set minio_upgrade_allow_downgrade: true to "
                "downgrade anyway"
            )
        fixed = set(before.advisories) - set(wanted.advisories)
        documents = {item["name"]: item["policy"] for item in policies if item.get("policy")}
        lines += [f"policy      {line}" for line in read_more_strictly(documents, fixed)]
        lines += _changes(before, wanted, described, faults)
        if fixed and patches.MARK in release:
            lines.append("Some fixes change what clients may do. See docs/update.md for the steps.")
    return {
        "previous": others[0] if len(others) == 1 else "",
        "problems": problems,
        "lines": [f"{' and '.join(others) or release} -> {release}", *lines],
    }


def upgrades(catalogue: Sequence[Mapping[str, Any]], release: str) -> list[str]:
    """List the MinIO releases that a cluster on `release` can run instead, newest first.

    The list includes `release` itself.
    """
    names = {str(name) for component, name in parse(catalogue) if component == "server"}
    return [
        name
        for name in sorted(names, reverse=True)
        if not upgrade({"": release}, name, catalogue, [], allow_downgrade=True)["problems"]
    ]
