# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make release`: release the version in galaxy.yml.

Each step can run again. The last one records the archive's content, which ends the release.
"""

from __future__ import annotations

import dataclasses
import hashlib
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path
from typing import Any

import yaml

from plugins.module_utils._release import artifacts, catalogue, patches
from plugins.plugin_utils._server import patch_sets

from . import frozen
from .frozen import CURRENT, ROOT, VERSIONS

CHANGES, FRAGMENTS = "changelogs/changelog.yaml", "changelogs/fragments"
NEXT = """
{version} is ready: {archive}
The tag stays with you: it belongs on a commit that you have reviewed and that has passed the tests.

    git add -A && git commit -m 'Release {version}'
    git tag -a {version} -m 'Release {version}'
    ansible-galaxy collection publish {archive}"""


def _run(*command: str | Path, cwd: Path = ROOT) -> str:
    done = subprocess.run(command, cwd=cwd, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"{done.stdout}`{' '.join(map(str, command))}` failed")
    return done.stdout


def _number(version: str) -> tuple[int, ...]:
    return tuple(map(int, version.split(".")))


def _require_in_git(released: dict[str, dict[str, str]]) -> None:
    """Fail unless the tests can check out each of these versions."""
    for version in (name for name, record in released.items() if "commit" not in record):
        if not _run("git", "tag", "--list", version):
            raise SystemExit(
                f"{version} has no Git tag, so no test would update from it. Tag its commit, or "
                f"add `commit:` to its entry in {VERSIONS.relative_to(ROOT)}"
            )


def _record(versions: dict[str, dict[str, str]]) -> None:
    heading = re.findall(r"^(?:---|#.*)\n", VERSIONS.read_text(encoding="utf-8"), re.MULTILINE)
    frozen.write(VERSIONS, "".join(heading) + yaml.safe_dump(versions, sort_keys=False))


def checksum(server: catalogue.Entry) -> str | None:
    """Build the server for amd64, or take it from the cache. None without the pinned Go."""
    options = artifacts.Options(Path("~/.cache/oracle1.minio").expanduser(), source="build")
    print(f"Building {server.release}; see {options.log_file}", flush=True)
    artifact, _changed, deviations = artifacts.ensure(server, "amd64", options)
    if deviations:
        print(*deviations, "No checksum was recorded for this release.", flush=True)
        return None
    return artifact["sha256"]


def _inputs(server: catalogue.Entry) -> tuple[Any, ...]:
    """Return all that decides the name and the bytes of a build."""
    assert server.build
    edits = patches.digest(patches.read(Path(path)) for path in server.build.patches)
    return server.release, server.commit, dataclasses.replace(server.build, patches=()), edits


def freeze(version: str) -> dict[str, str]:
    """Write the set of a version, and return the name and checksum of its build."""
    folder = CURRENT.with_name(version)
    # An unfinished release can have left it.
    shutil.rmtree(folder, ignore_errors=True)
    default = frozen.server("all")
    assert default.build
    record = {"build": default.release}
    if sha256 := checksum(default):
        record["sha256"] = sha256
    pins = {"go": default.build.go, "libraries": default.build.libraries}
    frozen.write_series(folder, dataclasses.replace(patch_sets.read(CURRENT), pins=pins))
    if _inputs(frozen.server(version)) != _inputs(default):
        raise SystemExit(f"The frozen set {folder} does not give the build {default.release}")
    return record


def _is_recorded(fragment: Path, release: dict[str, Any]) -> bool:
    """Return whether an interrupted run has put this fragment into the changelog already."""
    return fragment.name in release.get("fragments", ()) and all(
        line in release["changes"].get(section, ())
        for section, lines in yaml.safe_load(fragment.read_text(encoding="utf-8")).items()
        for line in ([lines] if isinstance(lines, str) else lines)
        if section != "trivial"
    )


def _without_internal(plugins: Any) -> Any:
    if isinstance(plugins, list):
        return [one for one in plugins if not one["description"].startswith("Internal.")]
    return {kind: kept for kind, listed in plugins.items() if (kept := _without_internal(listed))}


def _readable(markdown: str) -> str:
    """Replace antsibull-changelog's HTML and escapes, so that names can be copied in a terminal."""

    def plain(found: re.Match[str]) -> str:
        if found["code"]:
            return "`" + re.sub(r"\\(.)", r"\1", found["code"]) + "`"
        return found["block"] or found["mark"] or "**"

    parts = (
        r"(?P<block>```.*?```)|<code>(?P<code>.*?)</code>|</?strong>"
        r"|\\(?P<mark>[-.,:;'\"()#=/]|(?<=\w\\)_(?=\w))"
    )
    return re.sub(parts, plain, markdown, flags=re.DOTALL)


def write_changelog(version: str) -> None:
    """Run antsibull-changelog on a copy, because it writes and deletes in several steps."""
    with tempfile.TemporaryDirectory() as temporary:
        copy = Path(temporary)
        shutil.copy(ROOT / "galaxy.yml", copy)
        for name in ("changelogs", "meta", "plugins", "roles"):
            shutil.copytree(ROOT / name, copy / name, ignore=shutil.ignore_patterns(".*", "*.pyc"))
        fragments = [path for path in (copy / FRAGMENTS).iterdir() if path.match("*.y*ml")]
        known = yaml.safe_load((copy / CHANGES).read_text(encoding="utf-8"))["releases"]
        for fragment in fragments:
            if _is_recorded(fragment, known.get(version, {})):
                fragment.unlink()
        _run("antsibull-changelog", "lint", cwd=copy)
        _run("antsibull-changelog", "release", "--update-existing", cwd=copy)
        changes = yaml.safe_load((copy / CHANGES).read_text(encoding="utf-8"))
        release = changes["releases"][version]
        for kind in ("modules", "plugins", "objects"):
            if public := _without_internal(release.pop(kind, [])):
                release[kind] = public
        (copy / CHANGES).write_text(yaml.safe_dump(changes), encoding="utf-8")
        _run("antsibull-changelog", "reformat", cwd=copy)
        _run("antsibull-changelog", "generate", cwd=copy)
        frozen.write(ROOT / CHANGES, (copy / CHANGES).read_text(encoding="utf-8"))
        rendered = (copy / "CHANGELOG.md").read_text(encoding="utf-8")
        frozen.write(ROOT / "CHANGELOG.md", _readable(rendered))
    for fragment in fragments:
        (ROOT / FRAGMENTS / fragment.name).unlink()


def build_archive(folder: Path) -> tuple[Path, str]:
    """Return the archive, and a hash of its content that ignores times and the order of files."""
    _run("ansible-galaxy", "collection", "build", "--output-path", folder)
    (archive,) = folder.glob("*.tar.gz")
    with tarfile.open(archive) as packed:
        files = {one.name: file.read() for one in packed if (file := packed.extractfile(one))}
    del files["FILES.json"], files["MANIFEST.json"]
    files["galaxy.yml"] = (ROOT / "galaxy.yml").read_bytes()
    listed = sorted(f"{name} {hashlib.sha256(data).hexdigest()}" for name, data in files.items())
    return archive, hashlib.sha256("\n".join(listed).encode()).hexdigest()


def main() -> None:
    version = str(yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["version"])
    if not re.fullmatch(r"\d+\.\d+\.\d+", version):
        raise SystemExit(f"The version in galaxy.yml is {version}. Use the form 1.2.3")
    known = frozen.versions()
    done = {name: record for name, record in known.items() if frozen.is_released(record)}
    for name in known.keys() - done.keys() - {version}:
        raise SystemExit(
            f"The release of {name} was interrupted. Set it in galaxy.yml to finish it"
        )
    frozen.require_unchanged(done)
    if version not in done:
        if _number(version) < _number(last := list(done)[-1]):
            raise SystemExit(f"{last} is released. Raise the version in galaxy.yml above it")
        _require_in_git(done)
        record = freeze(version)
        _record({**done, version: record})
        # The set of the previous release stays: users of this one roll back to it.
        for older in list(done)[:-1]:
            frozen.retire(older)
        print("Writing the changelog and the reference", flush=True)
        write_changelog(version)
        _run(sys.executable, "docs/generate.py")
    (ROOT / "build").mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=ROOT / "build") as temporary:
        archive, content = build_archive(Path(temporary))
        if version in done and done[version].get("content") != content:
            raise SystemExit(
                f"{version} is already released, with other content. Raise the version in "
                f"galaxy.yml. If {version} was never published, remove its entry from "
                f"{VERSIONS.relative_to(ROOT)} instead"
            )
        os.replace(archive, ROOT / "build" / archive.name)
    if version not in done:
        _record({**done, version: {**record, "content": content}})
    print(NEXT.format(version=version, archive=f"build/{archive.name}"))


if __name__ == "__main__":
    main()
