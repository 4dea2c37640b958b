# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make release`, in a copy of the repository and without the Go build."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
import tarfile
from pathlib import Path

import pytest
import yaml

from tests.meta import repository
from tests.releases import FROZEN, VERSIONS

LAST, NEW, NEXT = FROZEN[-1], "98.0.0", "99.0.0"
PATCH, FILE = "set-aside", "patches/current/set-aside/cmd/set-aside.go"
FRAGMENT = """
bugfixes:
  - server - one small fix.
  - "minio_lb - **keeps** ``*_authoritative: false`` (`why <docs/read_me.md#a-list>`__), also for _all_."
"""
# Exits at once, as if killed, when it is about to rename a file to the name in argv[1].
RELEASE = """
import os, sys
from patches.tools import release
release.checksum = lambda server: "f" * 64
rename = os.replace
os.replace = lambda old, new: os._exit(9) if new.name in sys.argv[1:] else rename(old, new)
release.main()
"""
# What the export does when one line of a patch has changed.
FIX = f"""
import shutil
from patches.tools.frozen import CURRENT, ROOT, save
new = shutil.copytree(CURRENT, ROOT / "build/new")
with open(new / "{FILE.removeprefix("patches/current/")}", "a") as file:
    file.write("// Fixed.\\n")
save(CURRENT, new)
shutil.copytree(new, CURRENT, dirs_exist_ok=True)
"""
NAMES = f"""
import yaml
from ansible_collections.oracle1.minio.plugins.plugin_utils._server import patch_sets, releases
known = yaml.safe_load((patch_sets.PATCHES.parent / "roles/minio_cluster/files/releases.yml").read_text())
for wanted in ("all", "{NEW}", "{LAST}"):
    release = patch_sets.read(patch_sets.PATCHES / "current").release
    print(releases.builds(known["catalogue"], release, [wanted])["release"])
"""
# What the collection knows of the build of the last release.
KNOWN = f"""
from tests.releases import builds
(entry,) = (one for one in builds()["entries"] if one["release"] == "{VERSIONS[LAST]["build"]}")
print({{key: value for key, value in entry.items() if key != "build"}})
"""


def python(folder: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    env |= {"PYTHONPATH": "collections", "PATH": f"{sys.prefix}/bin:{env['PATH']}"}
    command = [sys.executable, "-B", "-c", *arguments]
    return subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, check=False)


def succeeds(folder: Path, code: str) -> str:
    done = python(folder, code)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def files(clone: Path) -> dict[str, bytes]:
    found = {str(path.relative_to(clone)): path for path in clone.rglob("*") if path.is_file()}
    return {
        name: path.read_bytes()
        for name, path in found.items()
        if not re.search(r"^(build/|\.)|__pycache__", name)
    }


def changed(before: dict[str, bytes], after: dict[str, bytes]) -> set[str]:
    return {name for name in {*before, *after} if before.get(name) != after.get(name)}


def refused(clone: Path, message: str) -> None:
    before, done = files(clone), python(clone, RELEASE)
    assert done.returncode == 1 and re.search(message, done.stderr), done.stderr
    assert changed(before, files(clone)) == set()


def set_version(clone: Path, version: str) -> None:
    galaxy = clone / "galaxy.yml"
    galaxy.write_text(re.sub(r"(?m)^version: .*", f"version: {version}", galaxy.read_text()))


def record_commits(clone: Path) -> None:
    """The copy has no Git tags."""
    path = clone / "patches/versions.yml"
    known = yaml.safe_load(path.read_bytes())
    records = {version: {"commit": "5eed5eed", **record} for version, record in known.items()}
    path.write_text(yaml.safe_dump(records, sort_keys=False))


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """A copy with a new version, one fragment, and a new public and internal module."""
    clone = tmp_path / "clone"
    for name in repository.files():
        if not name.startswith(("molecule/", "changelogs/fragments/")):
            (clone / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(repository.ROOT / name, clone / name)
    (clone / "collections/ansible_collections/oracle1").mkdir(parents=True)
    (clone / "collections/ansible_collections/oracle1/minio").symlink_to("../../..")
    (clone / "changelogs/fragments").mkdir()
    (clone / "changelogs/fragments/fix.yml").write_text(FRAGMENT)
    for name, short in {"new_public": "Do it", "new_internal": "Internal. Do it"}.items():
        doc = {"module": name, "short_description": short, "description": short}
        text = yaml.safe_dump({**doc, "version_added": NEW})
        (clone / f"plugins/modules/{name}.py").write_text(f'DOCUMENTATION = r"""\n{text}"""\n')
    set_version(clone, NEW)
    # As `make release` leaves it, the repository has two sets. Start from the last alone.
    succeeds(clone, f"from patches.tools import frozen; list(map(frozen.retire, {FROZEN[:-1]}))")
    record_commits(clone)
    return clone


def test_fix_of_a_patch_is_released_by_one_command(clone: Path, tmp_path: Path) -> None:
    before = files(clone)
    succeeds(clone, FIX)
    exported = files(clone)
    added = exported.keys() - before.keys()
    assert all(re.match(rf"patches/[\d.]+/{PATCH}/", name) for name in added)

    assert f"git tag -a {NEW}" in succeeds(clone, RELEASE)
    released = files(clone)
    assert changed(exported, released) == {
        "CHANGELOG.md",
        "changelogs/changelog.yaml",
        "changelogs/fragments/fix.yml",
        "docs/reference/patch_sets.md",
        f"patches/{NEW}/series",
        "patches/versions.yml",
    }
    changelog = yaml.safe_load(released["changelogs/changelog.yaml"])["releases"][NEW]
    assert [module["name"] for module in changelog["modules"]] == ["new_public"]
    assert (
        rb"* minio_lb - **keeps** `*_authoritative: false` ([why](docs/read_me.md#a-list)), also for \_all\_."
        in released["CHANGELOG.md"]
    )

    # The archive alone gives the new and the earlier build.
    with tarfile.open(clone / f"build/oracle1-minio-{NEW}.tar.gz") as archive:
        archive.extractall(tmp_path / "collections/ansible_collections/oracle1/minio")
    default, pinned, earlier = succeeds(tmp_path, NAMES).split()
    versions = yaml.safe_load(released["patches/versions.yml"])
    assert default == pinned == versions[NEW]["build"] != earlier == versions[LAST]["build"]

    succeeds(clone, RELEASE)
    assert changed(released, files(clone)) == set()
    (clone / "README.md").write_text("Other content.\n")
    refused(clone, f"{NEW} is already released, with other content")


def test_release_keeps_the_previous_set_and_deletes_the_older_one(clone: Path) -> None:
    succeeds(clone, FIX)
    succeeds(clone, RELEASE)
    before = succeeds(clone, KNOWN)
    set_version(clone, NEXT)
    (clone / "changelogs/fragments/fix.yml").write_text("bugfixes:\n  - server - another fix.\n")
    subprocess.run(["git", "init", "--quiet"], cwd=clone, check=True)
    refused(clone, f"{NEW} has no Git tag.* add `commit:`")

    record_commits(clone)
    assert python(clone, RELEASE, "releases.yml").returncode == 9
    succeeds(clone, RELEASE)
    assert {path.name for path in clone.glob("patches/[0-9]*")} == {NEW, NEXT}
    assert succeeds(clone, KNOWN) == before
    assert re.search(rf"`{LAST}` .* no \|", (clone / "docs/reference/patch_sets.md").read_text())


def test_release_with_another_go_records_no_checksum_and_says_so(clone: Path) -> None:
    built = "release.artifacts.ensure = lambda *_: ({'sha256': 'f' * 64}, True, ['Other Go.'])"
    said = succeeds(clone, re.sub("release.checksum = .*", built, RELEASE))
    assert "Other Go. No checksum was recorded" in said
    assert "sha256" not in yaml.safe_load((clone / "patches/versions.yml").read_text())[NEW]
    assert "not recorded" in (clone / "docs/reference/patch_sets.md").read_text()


@pytest.mark.parametrize(
    ("version", "message"),
    [("1.3.0", "already released"), ("1.2.9", "Raise the version"), ("2.0", "Use the form")],
)
def test_old_or_malformed_version_is_refused(clone: Path, version: str, message: str) -> None:
    set_version(clone, version)
    refused(clone, message)


@pytest.mark.parametrize("edit", ["code", "removal", "go"])
def test_hand_edit_of_a_frozen_set_is_refused_with_the_remedy(clone: Path, edit: str) -> None:
    series = clone / "patches" / LAST / "series"
    patch = series.parent / series.read_text().splitlines()[-1]
    if edit == "code":
        patch.write_text(f"{patch.read_text()}after 1\n// More.\n.\n")
    elif edit == "removal":
        patch.unlink()
    else:
        series.write_text(series.read_text().replace("go: 1.", "go: 2."))
    refused(clone, rf"(set {LAST} gives|{patch.name}: No such file).* `make server-patches`")


def test_set_that_differs_from_the_default_build_is_not_released(clone: Path) -> None:
    faulty = "release.frozen._write = release.frozen.write\n"
    faulty += "release.frozen.write = lambda path, text: release.frozen._write(path, text.replace('library', '#', 1))\n"
    done = python(clone, RELEASE.replace("release.main()", f"{faulty}release.main()"))
    assert done.returncode == 1 and "does not give the build" in done.stderr
    assert NEW not in (clone / "patches/versions.yml").read_text()


@pytest.mark.nightly
def test_killed_release_continues_to_the_same_result(clone: Path, tmp_path: Path) -> None:
    whole = Path(shutil.copytree(clone, tmp_path / "whole", symlinks=True))
    succeeds(whole, RELEASE)
    steps = ("series", "versions.yml", "changelog.yaml", "CHANGELOG.md")
    for name in (*steps, f"oracle1-minio-{NEW}.tar.gz"):
        assert python(clone, RELEASE, name).returncode == 9
    set_version(clone, NEXT)
    refused(clone, f"{NEW} was interrupted")
    set_version(clone, NEW)
    succeeds(clone, RELEASE)
    assert changed(files(whole), files(clone)) == set()
