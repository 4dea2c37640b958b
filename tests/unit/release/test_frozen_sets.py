# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Users pin and roll back to the frozen sets, so their names and inputs never change."""

from __future__ import annotations

import copy
import shutil

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._release import patches
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import ReleaseError
from ansible_collections.oracle1.minio.plugins.plugin_utils._common.tables import table
from ansible_collections.oracle1.minio.plugins.plugin_utils._server import patch_sets, releases
from patches.tools import frozen
from tests.releases import DEFAULT, FROZEN, VERSIONS, builds, installed

PATCHES = patch_sets.PATCHES


def selected(catalogue, *wanted):
    built = releases.builds(catalogue, DEFAULT, wanted)
    return [item for item in built["entries"] if item["release"] == built["release"]][-1]


def test_frozen_sets_give_their_recorded_builds():
    frozen.require_unchanged(VERSIONS)
    known = {item["release"] for item in builds()["entries"]}
    assert {VERSIONS[version]["build"] for version in FROZEN} <= known


def test_each_set_belongs_to_a_finished_release():
    assert {path.parent.name for path in PATCHES.glob("*/series")} == {"current", *FROZEN}
    assert all(map(frozen.is_released, VERSIONS.values())), "Run `make release` again"


def test_frozen_sets_hold_only_the_patches_that_they_list():
    listed = {file for version in FROZEN for file in patch_sets.read(PATCHES / version).files}
    assert set(PATCHES.glob("[0-9]*/**/*.txt")) <= listed


def test_frozen_sets_keep_only_the_files_that_differ():
    assert frozen.redundant(PATCHES) == [], "delete these files"


def test_incomplete_copy_of_a_frozen_patch_is_rejected_and_a_link_works(tmp_path):
    folder = PATCHES / "1.3.0/locks-guard-removals"
    (tmp_path / "link").symlink_to(folder)
    assert installed(corrections=[f"{tmp_path}/link"]) == installed(corrections=[str(folder)])
    shutil.copytree(folder, tmp_path / "copy", ignore=shutil.ignore_patterns("*.txt"))
    with pytest.raises(ReleaseError, match="has Go files, but no patch file"):
        installed(corrections=[f"{tmp_path}/copy"])


def test_downgrade_of_the_frozen_sets_stays_allowed():
    assert ("github.com/minio/console", "v1.7.6") in patches.DOWNGRADES


@pytest.fixture(params=[{"go": "1.99.0"}, {"libraries": {"a/b": "v1.0.0"}}], ids=["Go", "library"])
def bumped(request, role):
    """The catalogue with another Go or other libraries for the default release."""
    catalogue = copy.deepcopy(role["releases"]["catalogue"])
    next(item for item in catalogue if item["release"] == DEFAULT)["build"] |= request.param
    return catalogue


@pytest.mark.parametrize("wanted", [*FROZEN, "SN-2026-004", str(PATCHES / "1.2.0")])
def test_bump_leaves_a_pinned_build_unchanged(role, bumped, wanted):
    assert selected(bumped, wanted) == selected(role["releases"]["catalogue"], wanted)


@pytest.mark.parametrize("wanted", [["all"], ["1.3.0", "all"]])
def test_bump_gives_the_default_build_a_new_name(bumped, wanted):
    built, plain = selected(bumped, *wanted), selected(bumped)
    assert built["release"] not in {installed(), *(VERSIONS[one]["build"] for one in FROZEN)}
    assert built["build"] == {**plain["build"], "corrections": built["build"]["corrections"]}


def test_users_catalogue_entry_keeps_its_go_and_libraries_and_the_name(role, bumped):
    own = selected(bumped)
    built = selected([*role["releases"]["catalogue"], own], "1.3.0")
    assert built["release"] == VERSIONS["1.3.0"]["build"]
    assert built["build"] == {**own["build"], "corrections": built["build"]["corrections"]}


@pytest.mark.parametrize(
    ("path", "same"),
    [
        ("1.2.0", "1.2.0"),
        ("1.2.0/SN-2026-004.txt", "SN-2026-004"),
        ("1.2.0/SN-2026-020.txt", "SN-2026-020"),
        ("1.3.0", "1.3.0"),
        ("1.3.0/SN-2026-004", "SN-2026-004"),
        ("1.3.0/SN-2026-004/SN-2026-004.txt", "SN-2026-004"),
    ],
)
def test_path_into_a_frozen_set_finds_the_patches_that_it_only_lists(tmp_path, path, same):
    (tmp_path / "link").symlink_to(PATCHES)
    for folder in (PATCHES, tmp_path / "link"):
        assert installed(corrections=[f"{folder}/{path}"]) == installed(corrections=[same])


def test_name_of_a_merged_patch_is_still_accepted_beside_all():
    assert installed(corrections=["all", "writes-during-moves"]) == installed()


def test_path_of_a_patch_that_the_set_lacks_is_rejected():
    with pytest.raises(ReleaseError, match="neither a file nor a patch"):
        installed(corrections=[f"{PATCHES}/1.2.0/set-aside.txt"])


def test_users_folder_with_its_own_series_is_no_set(tmp_path):
    (tmp_path / "series").write_text("other.patch\n")
    (tmp_path / "mine.txt").write_text("file: m@v/f\nafter 0\nx\n.\n")
    assert patch_sets.chosen(DEFAULT, [str(tmp_path)]).files == (tmp_path / "mine.txt",)


def test_certified_results_are_of_the_builds_that_the_collection_installs():
    found = table("certified.yml")
    stale = [release for release in found if found[release]["build"] != installed(release)]
    assert stale == [], "Run `make certify` for these releases, or remove them from certified.yml"
