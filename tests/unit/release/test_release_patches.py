# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for building MinIO with this collection's patches."""

from __future__ import annotations

import dataclasses
import hashlib
import subprocess
import warnings
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._release import patches
from ansible_collections.oracle1.minio.plugins.module_utils._release.artifacts import ensure
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import ReleaseError
from ansible_collections.oracle1.minio.plugins.plugin_utils._server import patch_sets, releases
from tests.releases import FROZEN, installed
from tests.unit.release.release_support import LIBRARY, NATIVE, ROOT

SOURCE = 'package library\n\nconst Version = "v1.1.0"\n'
PATCH = f"""closes: SN-1, part of SN-2
cause: The library says which version it is.
remedy: It says that it is patched.

file: {LIBRARY}@v1.1.0/library.go
sha256: {hashlib.sha256(SOURCE.encode()).hexdigest()}
replace 3
const Version = "patched"
.
"""
DEFAULT = "RELEASE.2026-02-12T20-18-48Z"
CAUSED_BY_1_3_0 = {"DATA-75", "DATA-77"}
CAUSED_BY_1_2_0 = {"DATA-33", "DATA-55", "DATA-57", *CAUSED_BY_1_3_0}


@pytest.fixture
def patch(tmp_path):
    path = tmp_path / "SN-1.txt"
    path.write_text(PATCH)
    return path


def with_patches(tiny, *paths, **build):
    wanted = dataclasses.replace(tiny.build, patches=tuple(map(str, paths)), **build)
    return dataclasses.replace(tiny, build=wanted)


def says(artifact):
    return subprocess.run([artifact["path"]], capture_output=True, text=True, check=True).stderr


def test_binary_is_built_from_the_patched_source_code(tiny, options, patch):
    artifact, changed, _notes = ensure(with_patches(tiny, patch), NATIVE, options)
    assert changed and says(artifact).endswith(" patched\n")
    assert ensure(with_patches(tiny, patch), NATIVE, options)[1] is False
    artifact, changed, _notes = ensure(tiny, NATIVE, options)
    assert changed and says(artifact).endswith(" v1.1.0\n")


def test_build_commands_give_the_bytes_that_frozen_sets_rely_on(frozen_go, tiny, options, patch):
    expected = "cfe6df12a06370f62bee6feb4fa0c1f8ba0f60d4de437f99df5c77260948133d"
    options.go = frozen_go.executable
    artifact, _changed, deviations = ensure(
        with_patches(tiny, patch, go="1.26.12"), "amd64", options
    )
    if deviations:
        warnings.warn(deviations[0], stacklevel=1)
    assert (artifact["sha256"] == expected) is not bool(deviations), (
        "This change of go.py alters every frozen set. Make it an option that they do not have"
    )


def test_patch_with_a_wrong_source_checksum_fails_the_build(tiny, options, patch):
    patch.write_text(PATCH.replace("sha256: ", "sha256: 0"))
    with pytest.raises(ReleaseError, match="SN-1.txt: .*library.go does not have the sha256"):
        ensure(with_patches(tiny, patch), NATIVE, options)


def test_patch_for_another_library_version_fails_the_build(tiny, options, patch):
    newer = with_patches(tiny, patch, libraries={LIBRARY: "v1.2.0"})
    with pytest.raises(ReleaseError, match="are for example.com/library v1.1.0.* use v1.2.0"):
        ensure(newer, NATIVE, options)


def test_downgrade_wins_and_takes_patches_of_equal_files_along(tiny, options, patch, monkeypatch):
    monkeypatch.setattr(patches, "DOWNGRADES", [(LIBRARY, "v1.1.0")])
    own = patch.with_name("own.txt")
    own.write_text(
        PATCH.replace("@v1.1.0", "@v1.2.0").replace("replace 3\nconst", "after 2\n// const")
    )
    newer = with_patches(tiny, patch, own, libraries={LIBRARY: "v1.2.0"})
    assert says(ensure(newer, NATIVE, options)[0]).endswith(" patched\n")
    changed = patch.with_name("changed.txt")
    changed.write_text(own.read_text().replace("sha256: ", "sha256: 0"))
    with pytest.raises(ReleaseError, match="changed.txt: .*@v1.1.0/library.go does not have"):
        ensure(with_patches(tiny, patch, changed), NATIVE, options)


def test_syntax_error_in_a_patch_is_reported_with_its_line_number(patch):
    patch.write_text(f"{PATCH}stray\n")
    with pytest.raises(ReleaseError, match=f"line {len(PATCH.splitlines()) + 1}: .*'stray'"):
        patches.read(patch)


def test_patch_edits_refer_to_line_numbers_of_the_unpatched_file():
    edit = patches.Edit
    edits = [edit(2, 1, ("x", "=3"), "a"), edit(2, 3, ("y",), "b"), edit(5, 4, ("z",), "c")]
    assert patches.patched(list("1234"), edits) == ["1", "x", "3", "y", "4", "z"]
    with pytest.raises(ReleaseError, match="a: lines 2-3 overlap"):
        patches.patched(list("1234"), [edit(2, 3, (), "a"), edit(3, 4, (), "b")])


def test_patch_checksum_changes_with_the_code_edits_but_not_with_the_description(patch):
    before = patches.digest([patches.read(patch)])
    other = patch.with_name("other.txt")
    other.write_text(PATCH.replace("cause: The", "cause: This"))
    assert patches.digest([patches.read(other)]) == before
    other = patch.with_name("another.txt")
    other.write_text(PATCH.replace('"patched"', '"again"'))
    assert patches.digest([patches.read(other)]) != before


def test_every_shipped_patch_has_the_required_headers():
    files = sorted((ROOT / "patches/current").glob("*/*.txt"))
    assert files
    for path in files:
        text = path.read_text()
        assert patches.read(path).edits
        # A patch file that is named after a security advisory (CVE-* or SN-*) must list the advisories that it fixes in the header `closes`.
        closes = ["closes"] if path.name.startswith(("CVE-", "SN-")) else []
        for word in (*closes, "cause", "remedy", "judged"):
            assert f"\n{word}: " in f"\n{text}", f"{path.name} does not say: {word}"


def open_in(role, built):
    found = releases.advisories(built["entries"], "server", built["release"], [])
    return {item["id"] for item in found["open"]}


def test_default_minio_build_has_a_release_name_suffix_that_marks_it_as_patched(role):
    catalogue = role["releases"]["catalogue"]
    built = releases.builds(catalogue, DEFAULT)
    assert built["release"].startswith(f"{DEFAULT}.oracle1.")
    assert open_in(role, built) == {
        "CVE-2025-68470",
    }
    upstream = releases.builds(catalogue, DEFAULT, [])
    assert upstream["release"] == DEFAULT and len(open_in(role, upstream)) == 74


def test_patches_apply_only_to_releases_built_from_source(role, patch):
    catalogue = role["releases"]["catalogue"]
    file = {"server": {"amd64": {"path": "/srv/minio"}}}
    assert releases.builds(catalogue, DEFAULT, ["all"], "file", file)["release"] == DEFAULT
    assert releases.builds(catalogue, DEFAULT, ["all"], "auto", file)["release"] == DEFAULT
    published = "RELEASE.2025-09-07T16-13-09Z"
    assert releases.builds(catalogue, published)["release"] == published
    own = releases.builds(catalogue, published, [str(patch)])
    assert own["release"].startswith(f"{published}.oracle1.")


def test_user_can_add_own_patches_to_a_set(role, patch):
    alone = chosen(role, "all")
    for own in (patch, patch.parent):
        assert chosen(role, own) == ["SN-1"]
        assert chosen(role, "all", own) == sorted([*alone, "SN-1"])
        assert installed(corrections=["all", str(own)]) != installed()
    assert "SN-1" in chosen(role, FROZEN[-1], patch)


def test_upgrade_to_the_patched_build_lists_the_vulnerabilities_it_fixes(role):
    built = releases.builds(role["releases"]["catalogue"], DEFAULT)
    plan = releases.upgrade({"minio1": DEFAULT}, built["release"], built["entries"], [])
    assert plan["problems"] == [] and plan["previous"] == DEFAULT
    assert sum(line.startswith("fixed") for line in plan["lines"]) == 73
    assert "docs/update.md" in plan["lines"][-1]
    older = f"{DEFAULT}.oracle1.01234567"
    plan = releases.upgrade({"minio1": older}, built["release"], built["entries"], [])
    assert plan["problems"] == []


def policy(actions, *resources):
    return {
        "Effect": "Allow",
        "Action": actions,
        "Resource": [f"arn:aws:s3:::{r}" for r in resources],
    }


@pytest.mark.parametrize(
    ("statement", "said"),
    [
        (policy(["s3:GetObject", "s3:DeleteObject"], "b", "b/*"), "add s3:DeleteObjectVersion"),
        (policy("s3:DeleteObject*", "b/*"), None),
        (policy("s3:*", "b/*"), "the settings of b"),
        (policy("s3:*", "b", "b/*"), None),
        (policy("s3:*", "*"), None),
        (policy("*", "b", "b/*"), 'the action "*" only on its Resource'),
        (policy("*", "*"), None),
        (policy("s3:PutObject", "b/*"), None),
    ],
)
def test_upgrade_plan_lists_iam_policies_that_will_grant_fewer_permissions(role, statement, said):
    built = releases.builds(role["releases"]["catalogue"], DEFAULT)
    policies = [{"name": "app", "policy": {"Version": "2012-10-17", "Statement": [statement]}}]
    there = {"minio1": DEFAULT}
    plan = releases.upgrade(there, built["release"], built["entries"], [], policies=policies)
    found = [line for line in plan["lines"] if line.startswith("policy")]
    assert [said in line for line in found] == ([True] if said else [])
    there = {"minio1": built["release"]}
    plan = releases.upgrade(there, built["release"], built["entries"], [], policies=policies)
    assert plan["lines"][1:] == []


@pytest.mark.parametrize(
    ("nodes", "needed"),
    [
        ([True, True], 0),
        ([True, False], 2),
        ([True, None], 2),
        ([True, "selected"], 2),
    ],
    ids=["all patched", "one unpatched", "one has no facts", "one is not restarted"],
)
def test_nginx_keeps_blocking_a_vulnerability_until_every_node_runs_the_patched_build(
    role, nodes, needed
):
    known = [{"name": "a", "closes": ["SN-2026-020"]}, {"name": "b", "closes": ["SN-2026-015"]}]
    built = releases.builds(role["releases"]["catalogue"], DEFAULT)
    facts = {True: {"release": built["release"]}, False: {"release": DEFAULT}}
    facts["selected"] = {"release": built["release"], "running_release": DEFAULT}
    seen = [facts.get(node, {}) for node in nodes]
    by_facts = [releases.of_node({}, one, []) for one in seen]
    assert len(releases.rules(known, built["entries"], set().union(*by_facts))) == needed

    paths = [[f"/{name}/minio" for name in one.values()] for one in seen]
    assert [releases.of_node({"skipped": True}, {}, one) for one in paths] == by_facts


def chosen(role, *wanted):
    built = releases.builds(role["releases"]["catalogue"], DEFAULT, [str(one) for one in wanted])
    entry = next(item for item in built["entries"] if item["release"] == built["release"])
    return sorted(Path(path).stem for path in entry["build"]["corrections"])


def test_edit_without_its_final_dot_is_reported(patch):
    patch.write_text(PATCH.removesuffix(".\n") + "after 1\n// more\n.\n")
    with pytest.raises(ReleaseError, match="line 9: 'after 1' is inside the previous edit"):
        patches.read(patch)


def test_fault_that_a_patch_causes_is_open_in_builds_with_that_patch(role, patch):
    patch.write_text(f"causes: DATA-1\n{PATCH}")
    built = releases.builds(role["releases"]["catalogue"], DEFAULT, ["all", str(patch)])
    faults = role["releases"]["integrity_faults"]
    found = releases.integrity_faults(built["entries"], built["release"], faults)
    assert [item["id"] for item in found["open"]] == ["DATA-1"]


def test_one_patch_can_fix_both_data_loss_bugs_and_vulnerabilities(role, patch):
    patch.write_text(PATCH.replace("SN-1,", "SN-2026-020, DATA-1, part of DATA-2,"))
    built = releases.builds(role["releases"]["catalogue"], DEFAULT, [str(patch)])
    faults = role["releases"]["integrity_faults"]
    found = releases.integrity_faults(built["entries"], built["release"], faults, ["DATA-3"])
    assert [item["id"] for item in found["open"]][:2] == ["DATA-2", "DATA-4"]
    assert len(open_in(role, built)) == 73


def test_default_minio_build_fixes_all_known_data_loss_bugs(role):
    built = releases.builds(role["releases"]["catalogue"], DEFAULT)
    faults = role["releases"]["integrity_faults"]
    found = releases.integrity_faults(built["entries"], built["release"], faults)
    assert found["open"] == []
    running = {"minio1": f"{DEFAULT}.oracle1.d74f2a11"}
    plan = releases.upgrade(running, built["release"], built["entries"], [], faults=faults)
    fixed = [line.split()[1] for line in plan["lines"] if line.startswith("fixed")]
    own = {f"ORACLE1-2026-{number:03}" for number in (*range(1, 11), 30)}
    assert own | {"SN-2026-018"} <= set(fixed)
    assert [name for name in fixed if name.startswith("DATA-")] == [
        item["id"] for item in faults if item["id"] not in {*CAUSED_BY_1_2_0, "DATA-96", "DATA-221"}
    ]


def test_faults_of_our_own_patches_are_listed_only_for_the_set_that_has_them(role):
    built = releases.builds(role["releases"]["catalogue"], DEFAULT)
    affected = {
        entry["release"]: CAUSED_BY_1_2_0 - set(entry["fixed_faults"])
        for entry in built["entries"]
        if entry["component"] == "server"
    }
    assert affected.pop(f"{DEFAULT}.oracle1.bacb0965") == CAUSED_BY_1_2_0
    assert affected.pop(f"{DEFAULT}.oracle1.70d6e46b") == CAUSED_BY_1_3_0
    assert not any(affected.values())


def test_patches_refer_only_to_documented_data_loss_bugs(role):
    built = releases.builds(role["releases"]["catalogue"], DEFAULT)
    described = {item["id"] for item in role["releases"]["integrity_faults"]}
    for entry in built["entries"]:
        assert set(entry.get("fixed_faults", ())) <= described


def test_source_diff_is_stored_next_to_patched_binaries_only(tiny, options, patch):
    artifact, _changed, _notes = ensure(with_patches(tiny, patch), NATIVE, options)
    beside = Path(artifact["path"]).with_name("patches.diff")
    assert f"+++ b/{LIBRARY}@v1.1.0/library.go\n" in beside.read_text()
    ensure(tiny, NATIVE, options)
    assert not beside.exists()


def test_applying_the_stored_diff_file_reproduces_the_patched_source_code(tmp_path):
    files = {"long.go": "".join(f"{n}\f\n" for n in range(30)), "open.go": "a\nb", "new.go": ""}
    edits = {
        "long.go": "replace 2-3\nx\n=3\n.\nafter 20\ny\n.\nreplace 30\n.",
        "open.go": "replace 2\nc\n.",
        "new.go": "after 0\npackage added\n.",
    }
    source, work, patch = tmp_path / f"{LIBRARY}@v1.1.0", tmp_path / "work", tmp_path / "p.txt"
    (source / "cmd").mkdir(parents=True)
    for name, text in files.items():
        if text:
            (source / "cmd" / name).write_text(text)
    patch.write_text(
        "".join(
            f"file: {LIBRARY}@v1.1.0/cmd/{name}\n"
            f"sha256: {hashlib.sha256(text.encode()).hexdigest()}\n{edits[name]}\n"
            for name, text in files.items()
        )
    )
    patches.apply([patches.read(patch)], {LIBRARY: source}, work)
    subprocess.run(["patch", "-p1", "-F0", "-i", work / "patches.diff"], cwd=tmp_path, check=True)
    subprocess.run(["diff", "-r", source, work / LIBRARY.replace("/", "_")], check=True)
    assert (source / "cmd/new.go").read_text() == "package added\n"


def test_release_guide_lists_each_data_loss_bug_with_the_patch_that_fixes_it(role):
    found = map(patches.read, patch_sets.sets(DEFAULT)["all"].files)
    closed_by = {name: patch.name for patch in found for name in patch.closes}
    manual = (ROOT / "docs/reference/data_faults.md").read_text()
    for fault in role["releases"]["integrity_faults"]:
        assert f"| {fault['id']} | {fault['title']} | `{closed_by[fault['id']]}` |" in manual
