"""Tests for which MinIO upgrades are rejected, and for the summary of fixed and open bugs that an upgrade prints."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._server.releases import (
    upgrade,
    upgrades,
)

OLD, NEW, FORK, ELSE = (
    "RELEASE.2025-01-01T00-00-00Z",
    "RELEASE.2026-01-01T00-00-00Z",
    "SILO.2025-06-01",
    "RELEASE.2020-01-01T00-00-00Z",
)


def entry(release: str, version: str, distribution: str, *advisories: str) -> dict[str, Any]:
    return {
        "component": "server",
        "release": release,
        "distribution": distribution,
        "version": version,
        "advisories": list(advisories),
    }


CATALOGUE = [
    entry(OLD, "2025-01-01T00:00:00Z", "minio", "CVE-1", "CVE-2"),
    entry(NEW, "2026-01-01T00:00:00Z", "minio", "CVE-2", "CVE-3"),
    entry(FORK, "2025-06-01T00:00:00Z", "silo", "CVE-3"),
]
DESCRIBED = [
    {"id": "CVE-1", "title": "one"},
    {"id": "CVE-2", "title": "two"},
    {"id": "CVE-3", "title": "three"},
]


def checked(*running: str | None, to: str = NEW, **options: bool) -> dict[str, Any]:
    return upgrade(
        {f"minio{number}": release for number, release in enumerate(running, 1)},
        to,
        CATALOGUE,
        DESCRIBED,
        **options,
    )


@pytest.mark.parametrize(
    ("running", "to", "options", "words"),
    [
        ((OLD, OLD, OLD), NEW, {}, None),
        ((NEW, NEW, NEW), NEW, {}, None),
        ((NEW, OLD, OLD), NEW, {}, None),
        ((NEW, NEW), OLD, {}, "is older than"),
        ((NEW, NEW), OLD, {"allow_downgrade": True}, None),
        ((ELSE, ELSE), NEW, {}, "not in the catalogue"),
        ((ELSE, ELSE), NEW, {"allow_unknown": True}, None),
        ((OLD, OLD), FORK, {}, "migrate_to_silo"),
        ((NEW, NEW), FORK, {"migrate": True}, None),
        ((FORK, FORK), NEW, {"migrate": True}, None),
        ((OLD, None), NEW, {}, "minio2 runs no server"),
        ((OLD, ELSE), NEW, {"allow_unknown": True}, "different releases"),
    ],
)
def test_unsafe_upgrade_is_rejected_unless_explicitly_allowed(running, to, options, words):
    problems = checked(*running, to=to, **options)["problems"]
    assert (not problems) if words is None else (len(problems) == 1 and words in problems[0])


def test_half_finished_upgrade_rolls_back_to_the_release_that_the_other_nodes_still_run():
    assert checked(OLD, OLD)["previous"] == checked(NEW, OLD)["previous"] == OLD
    assert checked(NEW, NEW)["previous"] == ""


def test_upgrade_summary_lists_vulnerabilities_as_fixed_new_or_still_open():
    first, *lines = checked(OLD, OLD)["lines"]
    assert first == f"{OLD} -> {NEW}"
    assert [line.split() for line in lines] == [
        ["fixed", "CVE-1", "one"],
        ["new", "CVE-3", "three"],
        ["still", "open", "CVE-2", "two"],
    ]


def test_upgrade_summary_lists_data_loss_bugs_as_fixed_new_or_still_open() -> None:
    faults = [{"id": f"DATA-{number}", "title": "loss"} for number in (1, 2, 3, 4)]
    catalogue = [
        {**CATALOGUE[0], "fixed_faults": ["DATA-2", "DATA-4"]},
        {**CATALOGUE[1], "fixed_faults": ["DATA-1", "DATA-4"]},
    ]
    lines = upgrade({"minio1": OLD}, NEW, catalogue, DESCRIBED, faults=faults)["lines"]
    assert [" ".join(line.split()) for line in lines if "DATA" in line] == [
        "fixed DATA-1 loss",
        "new DATA-2 loss",
        "still open DATA-3 loss",
    ]


def test_only_releases_that_pass_the_upgrade_checks_are_suggested_as_targets() -> None:
    assert upgrades(CATALOGUE, NEW) == upgrades(CATALOGUE, OLD) == [NEW, OLD]
    assert upgrades(CATALOGUE, FORK) == [FORK]
