# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases of MinIO and of this collection that the tests install."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[1]
# Scripts import this module without pytest's or the Makefile's settings.
sys.path.insert(0, str(ROOT / "collections"))

from ansible_collections.oracle1.minio.plugins.module_utils._release import toolchain  # noqa: E402
from ansible_collections.oracle1.minio.plugins.plugin_utils._server import releases  # noqa: E402

ROLE = ROOT / "roles/minio_cluster"
# For controllers in containers, which get their binaries from this machine's cache.
GOTOOLCHAIN = "local" if toolchain.is_local() else "auto"
DEFAULTS = yaml.safe_load((ROLE / "defaults/main.yml").read_text(encoding="utf-8"))
DEFAULT: str = DEFAULTS["minio_release"]
# The record of each released version of the collection, oldest first.
VERSIONS: dict[str, dict[str, str]] = yaml.safe_load((ROOT / "patches/versions.yml").read_bytes())
TAGS = subprocess.run(["git", "tag"], cwd=ROOT, capture_output=True, text=True, check=False).stdout
# The Git commit or tag of each version. `make release` lists a version before its tag exists.
COMMITS = {
    version: record.get("commit", version)
    for version, record in VERSIONS.items()
    if "commit" in record or version in TAGS.split()
}
# The versions that have a frozen set of patches.
FROZEN = [version for version, record in VERSIONS.items() if "build" in record]


def builds(release: str = DEFAULT, corrections: Sequence[str] = ("all",)) -> dict[str, Any]:
    """For a MinIO release, return the name of the build that the collection installs, and a table of known releases that includes this build."""
    return releases.builds(
        yaml.safe_load((ROLE / "files/releases.yml").read_text(encoding="utf-8"))["catalogue"],
        release,
        corrections,
    )


def installed(release: str = DEFAULT, corrections: Sequence[str] = ("all",)) -> str:
    return builds(release, corrections)["release"]


def check_out(commit: str, folder: Path) -> None:
    """Extract the collection at a commit into an existing folder."""
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, check=True, capture_output=True)
    subprocess.run(["tar", "-x", "-C", str(folder)], input=archive.stdout, check=True)
    catalogue = folder / "plugins/module_utils/_release/catalogue.py"
    if (
        toolchain.is_local()
        and catalogue.exists()
        and not catalogue.with_stem("toolchain").exists()
    ):
        # 1.0.0 to 1.4.0 would download their pinned Go. Pin the installed one, which keeps their build names.
        text, pin = catalogue.read_text(encoding="utf-8"), 'raw.get("go") or GO_VERSION'
        assert pin in text
        go = toolchain.find(
            None, text.partition('GO_VERSION = "')[2].partition('"')[0], folder, print
        )
        catalogue.write_text(text.replace(pin, repr(go.version.removeprefix("go"))), "utf-8")
        print(f"{commit} builds with {go.version}, so its checksums are not the released ones")
