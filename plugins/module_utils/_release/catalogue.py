# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The release catalogue: the installable releases, their sources and their known defects.

A catalogue is a list of dicts: the role's entries, then the user's. A later entry replaces an
earlier one with the same component and release. No I/O.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

COMPONENTS = {"server": "minio", "client": "mc"}
SOURCES = ("auto", "build", "download", "file")
# Maps `uname -m` names to Go's architecture names, which this collection uses everywhere.
ARCHITECTURES = {"x86_64": "amd64", "amd64": "amd64", "aarch64": "arm64", "arm64": "arm64"}

# The Go version for builds whose catalogue entry does not specify one.
GO_VERSION = "1.27.5"

# Prefix of the ids of known MinIO bugs that lose or corrupt data, such as DATA-1. Ids without this
# prefix are security advisories.
FAULT = "DATA-"
# The rows of a table of advisories that is not whole.
SHOWN = 5

_SHA256 = re.compile(r"[0-9a-f]{64}")
_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._+-]*")
_STAMP = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ")


class ReleaseError(Exception):
    """An error for the user. The message states the problem and the fix."""


class BuildError(ReleaseError):
    """A failed build that a binary from another source would avoid."""


@dataclass(frozen=True)
class Build:
    """How to build a release. The Go version is pinned so that builds are reproducible.

    libraries: the Go dependencies to upgrade, each with its new version.
    patches: the paths of our patch files.
    """

    module: str
    version: str
    go: str
    libraries: Mapping[str, str] = field(default_factory=dict)
    patches: tuple[str, ...] = ()


@dataclass(frozen=True)
class Download:
    """A published file, available from one or more URLs.

    `member` names the binary inside a .tar.gz.
    """

    urls: tuple[str, ...]
    sha256: str
    member: str | None = None


@dataclass(frozen=True)
class Entry:
    """One release of the MinIO server or of the mc client, and where to get its binary.

    version: the RFC 3339 timestamp that a running server reports.
    advisories: the vulnerabilities that this release has.
    fixed_faults: the data loss bugs that this release fixes. It has all other known ones, because
    they are in code that all releases share.
    """

    component: str
    release: str
    distribution: str
    version: str
    commit: str | None = None
    build: Build | None = None
    downloads: Mapping[str, Download] = field(default_factory=dict)
    advisories: tuple[str, ...] = ()
    fixed_faults: tuple[str, ...] = ()

    def is_affected(self, name: str) -> bool:
        """Return whether this release has the vulnerability or data loss bug with this id."""
        return name not in self.fixed_faults if name.startswith(FAULT) else name in self.advisories

    @property
    def binary(self) -> str:
        return COMPONENTS[self.component]

    def offers(self) -> list[str]:
        built = ["build"] if self.build else []
        return built + [f"download ({', '.join(sorted(self.downloads))})"] * bool(self.downloads)


def architecture(name: str) -> str:
    """Convert an architecture name to Go's spelling, such as `x86_64` to `amd64`."""
    if name not in ARCHITECTURES:
        raise ReleaseError(
            f"architecture '{name}' is not supported; known: {', '.join(ARCHITECTURES)}. Remove "
            "the host from the inventory groups"
        )
    return ARCHITECTURES[name]


def _expect(ok: bool, where: str, what: str) -> None:
    if not ok:
        raise ReleaseError(
            f"release catalogue, {where}: {what}. See docs/other_builds.md, 'Add a release'"
        )


def _download(raw: Mapping[str, Any], where: str) -> Download:
    urls, sha256 = tuple(raw.get("urls") or ()), str(raw.get("sha256") or "")
    _expect(bool(urls), where, "a download needs at least one URL in urls")
    for url in urls:
        _expect(
            url.startswith(("https://", "http://")),
            where,
            f"'{url}' is not an http or https URL",
        )
    _expect(
        bool(_SHA256.fullmatch(sha256)),
        where,
        f"sha256 '{sha256}' is not 64 lower-case hexadecimal digits",
    )
    return Download(urls=urls, sha256=sha256, member=raw.get("member") or None)


def _build(raw: Mapping[str, Any], where: str) -> Build:
    module, version = str(raw.get("module") or ""), str(raw.get("version") or "")
    _expect(bool(module) and bool(version), where, "a build needs module and version")
    libraries = {str(name): str(wanted) for name, wanted in (raw.get("libraries") or {}).items()}
    for wanted in (version, *libraries.values()):
        _expect(
            bool(re.fullmatch(r"v\d+\.\d+\.\d+\S*", wanted)),
            where,
            f"'{wanted}' is not a Go module version such as v0.0.0-20260212201848-7aac2a2c5b7c",
        )
    go = str(raw.get("go") or GO_VERSION)
    _expect(
        bool(re.fullmatch(r"\d+\.\d+\.\d+", go)),
        where,
        f"go '{go}' is not a full Go version such as {GO_VERSION}",
    )
    patches = tuple(raw.get("corrections") or ())
    return Build(module, version, go, libraries, patches)


def parse_entry(raw: Mapping[str, Any]) -> Entry:
    component, release = str(raw.get("component") or ""), str(raw.get("release") or "")
    where = f"{component or '(no component)'} {release or '(no release)'}"
    _expect(component in COMPONENTS, where, f"component must be one of {', '.join(COMPONENTS)}")
    _expect(
        bool(_NAME.fullmatch(release)),
        where,
        "release must be a name of letters, digits, dots and dashes",
    )
    version = str(raw.get("version") or "")
    _expect(
        bool(_STAMP.fullmatch(version)),
        where,
        f"version '{version}' is not a timestamp such as 2026-02-12T20:18:48Z",
    )
    build = _build(raw["build"], where) if raw.get("build") else None
    _expect(
        not build or bool(raw.get("commit")),
        where,
        "a build needs the commit: set `commit` to the Git commit ID that the binary reports "
        "in its version",
    )
    downloads: dict[str, Download] = {}
    for item in raw.get("downloads") or []:
        arch = architecture(str(item.get("architecture")))
        _expect(
            arch not in downloads,
            where,
            f"the release has two downloads for {arch}; put all URLs into one urls list",
        )
        downloads[arch] = _download(item, where)
    return Entry(
        component=component,
        release=release,
        version=version,
        distribution=str(raw.get("distribution") or "minio"),
        commit=raw.get("commit"),
        build=build,
        downloads=downloads,
        advisories=tuple(raw.get("advisories") or ()),
        fixed_faults=tuple(raw.get("fixed_faults") or ()),
    )


def parse(entries: Sequence[Mapping[str, Any]]) -> dict[tuple[str, str], Entry]:
    """Validate the list of known releases, and key it by ("server" or "client", release name)."""
    parsed = [parse_entry(raw) for raw in entries]
    return {(entry.component, entry.release): entry for entry in parsed}


def resolve(catalogue: Mapping[tuple[str, str], Entry], component: str, release: str) -> Entry:
    try:
        return catalogue[(component, release)]
    except KeyError:
        known = [name for kind, name in catalogue if kind == component]
        raise ReleaseError(
            f"unknown {component} release '{release}'; known: {', '.join(known) or 'none'}. "
            "Choose one of these or describe yours in minio_release_extra (docs/other_builds.md, "
            "'Add a release')"
        ) from None


def describe(
    names: Iterable[str],
    described: Sequence[Mapping[str, Any]],
    accepted: Sequence[str] = (),
    exceptions: Iterable[str] = (),
) -> list[dict[str, Any]]:
    """Return the title, severity and mitigations of each named vulnerability or data loss bug.

    Those whose risk the user has `accepted` are left out.

    `exceptions` names the load balancer rules from which some clients are exempt.
    """
    by_id = {item["id"]: item for item in described}
    result = []
    for name in names:
        item = by_id.get(name) or {"title": "not described in the catalogue"}
        if {name, *(item.get("aliases") or [])} & set(accepted):
            continue
        result.append(
            {
                "id": name,
                "severity": item.get("severity") or "unrated",
                "title": item["title"],
                "fixed_in": list(item.get("fixed_in") or []),
                **({"no_patch": True} if item.get("no_patch") else {}),
                "covered_by": [
                    f"{cover} (with exceptions)" if cover.split()[-1] in exceptions else cover
                    for cover in item.get("covered_by") or []
                ],
            }
        )
    return result


def worst_first(advisories: Iterable[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """Sort by severity, and within it put those first that nothing mitigates."""
    ranks = {"critical": 0, "high": 1, "unrated": 2, "medium": 3}
    return sorted(advisories, key=lambda a: (ranks.get(a["severity"], 4), bool(a["covered_by"])))


def table(advisories: Sequence[Mapping[str, Any]], whole: bool = True) -> list[str]:
    """Format advisories as an aligned text table: id, severity, mitigation, title.

    Unless `whole`, the table has only the worst, and a count of the others.
    """
    shown = worst_first(advisories)[: None if whole else SHOWN]
    rows = [("id", "severity", "covered by", "what")]
    rows += [
        (a["id"], a["severity"], ", ".join(a["covered_by"]) or "nothing", a["title"]) for a in shown
    ]
    widths = [max(len(row[column]) for row in rows) for column in range(3)]
    lines = [
        "  ".join([*(cell.ljust(width) for cell, width in zip(row, widths)), row[3]])
        for row in rows
    ]
    if more := len(advisories) - len(shown):
        lines.append(f"and {more} more; preflight.yml -v lists all")
    return lines
