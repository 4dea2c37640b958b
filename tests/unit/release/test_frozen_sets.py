# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Users roll back to a frozen set, so it never changes. The builds of deleted sets stay known."""

from __future__ import annotations

import copy
import re
from typing import Any

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._release import patches
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import (
    ReleaseError,
    parse,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._server import patch_sets, releases
from patches.tools import frozen
from tests.releases import BUILDS, DEFAULT, FROZEN, ROOT, VERSIONS, builds, installed

PATCHES = patch_sets.PATCHES


def selected(catalogue, *wanted):
    built = releases.builds(catalogue, DEFAULT, wanted)
    return [item for item in built["entries"] if item["release"] == built["release"]][-1]


def test_frozen_sets_give_their_recorded_builds():
    frozen.require_unchanged(VERSIONS)
    known = {item["release"] for item in builds()["entries"]}
    assert set(BUILDS.values()) <= known


def test_each_set_belongs_to_a_finished_release():
    assert {path.parent.name for path in PATCHES.glob("*/series")} == {"current", *FROZEN}
    assert set(FROZEN) <= set(list(VERSIONS)[-2:])
    assert all(map(frozen.is_released, VERSIONS.values())), "Run `make release` again"


def test_frozen_sets_hold_only_the_patches_that_they_list():
    listed = {file for version in FROZEN for file in patch_sets.read(PATCHES / version).files}
    assert set(PATCHES.glob("[0-9]*/**/*.txt")) <= listed


def faults(first: int, last: int) -> set[str]:
    return {f"DATA-{number}" for number in range(first, last + 1)}


def ours(first: int, last: int) -> set[str]:
    return {f"ORACLE1-2026-{number:03}" for number in range(first, last + 1)}


# Of the advisories and faults that 1.5.0 closes, those that are open in each earlier build.
OPEN = {
    "1.1.0": ours(1, 10) | faults(1, 102) - {f"DATA-{n}" for n in (33, 55, 57, 75, 77, 96)},
    "1.2.0": ours(1, 10) | faults(33, 102) - {"DATA-96"},
    "1.3.0": ours(6, 10) | faults(73, 102) - {"DATA-96"},
    "1.4.0": faults(92, 102),
}


def rules_for(catalogue: list[dict[str, Any]], running: str) -> list[str]:
    """Return the nginx rules of an update to the default build, while a node runs this one."""
    known = yaml.safe_load((ROOT / "roles/minio_lb/files/rules.yml").read_bytes())
    built = releases.builds(catalogue, DEFAULT)
    found = releases.rules(known, built["entries"], [built["release"], running])
    return [rule["name"] for rule in found]


@pytest.mark.parametrize("version", OPEN)
def test_former_build_has_its_own_advisories_and_faults(role: Any, version: str) -> None:
    known = parse(builds()["entries"])
    former, later = known["server", BUILDS[version]], known["server", BUILDS["1.5.0"]]
    names = {*former.advisories, *(item["id"] for item in role["releases"]["integrity_faults"])}
    found = {name for name in names if former.is_affected(name) and not later.is_affected(name)}
    assert found == OPEN[version] | faults(110, 111)
    assert set(later.advisories) <= set(former.advisories) and former.offers() == []


@pytest.mark.parametrize("version", OPEN)
def test_nginx_blocks_no_request_while_a_node_runs_a_former_build(role: Any, version: str) -> None:
    assert rules_for(role["releases"]["catalogue"], BUILDS[version]) == []


def test_former_build_of_a_users_catalogue_entry_is_known_too(role: Any) -> None:
    catalogue = [*role["releases"]["catalogue"], selected(role["releases"]["catalogue"])]
    assert rules_for(catalogue, f"{DEFAULT}.oracle1.e3eb5deb") == []
    assert "select" in rules_for(catalogue, f"{DEFAULT}.oracle1.01234567")


def test_new_advisory_of_the_release_is_open_in_former_builds(role: Any) -> None:
    entry = selected(role["releases"]["catalogue"])
    built = releases.builds([{**entry, "advisories": ["CVE-2099-1"]}], DEFAULT)
    assert parse(built["entries"])["server", BUILDS["1.4.0"]].is_affected("CVE-2099-1")


@pytest.mark.parametrize("beside", [[], ["all"]])
@pytest.mark.parametrize("wanted", ["1.4.0", "repair-journal", str(PATCHES / "1.2.0")])
def test_deleted_set_or_patch_name_is_rejected_with_the_fix(wanted: str, beside: list[str]) -> None:
    message = f"minio_release_corrections: '{re.escape(wanted)}' .* with 'all' or .*'{FROZEN[-1]}'"
    with pytest.raises(ReleaseError, match=message):
        installed(corrections=[*beside, wanted])


@pytest.mark.parametrize("folder", [FROZEN[-1], "current", "current/set-aside/cmd"])
def test_folder_without_its_patch_files_does_not_give_an_unpatched_build(folder: str) -> None:
    with pytest.raises(ReleaseError, match="has no patch file"):
        installed(corrections=[str(PATCHES / folder)])


def test_downgrade_of_the_frozen_sets_stays_allowed():
    assert ("github.com/minio/console", "v1.7.6") in patches.DOWNGRADES


@pytest.fixture(params=[{"go": "1.99.0"}, {"libraries": {"a/b": "v1.0.0"}}], ids=["Go", "library"])
def bumped(request, role):
    """The catalogue with another Go or other libraries for the default release."""
    catalogue = copy.deepcopy(role["releases"]["catalogue"])
    next(item for item in catalogue if item["release"] == DEFAULT)["build"] |= request.param
    return catalogue


@pytest.mark.parametrize("wanted", FROZEN)
def test_bump_leaves_a_pinned_build_unchanged(role, bumped, wanted):
    assert selected(bumped, wanted) == selected(role["releases"]["catalogue"], wanted)


@pytest.mark.parametrize("wanted", [["all"], [FROZEN[-1], "all"]])
def test_bump_gives_the_default_build_a_new_name(bumped, wanted):
    built, plain = selected(bumped, *wanted), selected(bumped)
    assert built["release"] not in {installed(), *BUILDS.values()}
    assert built["build"] == {**plain["build"], "corrections": built["build"]["corrections"]}


def test_users_catalogue_entry_keeps_its_go_and_libraries_and_the_name(role, bumped):
    own = selected(bumped)
    built = selected([*role["releases"]["catalogue"], own], FROZEN[-1])
    unchanged = [*role["releases"]["catalogue"], selected(role["releases"]["catalogue"])]
    assert built["release"] == selected(unchanged, FROZEN[-1])["release"]
    assert built["build"] == {**own["build"], "corrections": built["build"]["corrections"]}


def test_users_folder_with_its_own_series_is_no_set(tmp_path):
    (tmp_path / "series").write_text("other.patch\n")
    (tmp_path / "mine.txt").write_text("file: m@v/f\nafter 0\nx\n.\n")
    assert patch_sets.chosen(DEFAULT, [str(tmp_path)]).files == (tmp_path / "mine.txt",)
