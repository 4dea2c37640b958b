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
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import GO_VERSION  # noqa: E402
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
# The name of each version's patched build.
BUILDS = {version: record["build"] for version, record in VERSIONS.items() if "build" in record}
# The versions that have a frozen set of patches.
FROZEN = [version for version in BUILDS if (ROOT / "patches" / version / "series").exists()]


def builds(release: str = DEFAULT, corrections: Sequence[str] = ("all",)) -> dict[str, Any]:
    """For a MinIO release, return the name of the build that the collection installs, and a table of known releases that includes this build."""
    return releases.builds(
        yaml.safe_load((ROLE / "files/releases.yml").read_text(encoding="utf-8"))["catalogue"],
        release,
        corrections,
    )


def installed(release: str = DEFAULT, corrections: Sequence[str] = ("all",)) -> str:
    return builds(release, corrections)["release"]


def go() -> toolchain.Go:
    """Return the Go of the default build. Under GOTOOLCHAIN=local, that is the installed one."""
    return toolchain.find(None, GO_VERSION, Path("~/.cache/oracle1.minio").expanduser(), print)


def check_out(commit: str, folder: Path) -> None:
    """Extract the collection at a commit into an existing folder. It builds with `go()`."""
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, check=False, capture_output=True)
    if archive.returncode:
        raise RuntimeError(f"This clone lacks {commit}. Run `git fetch --unshallow --tags`")
    subprocess.run(["tar", "-x", "-C", str(folder)], input=archive.stdout, check=True)
    catalogue = folder / "plugins/module_utils/_release/catalogue.py"
    # 0.1.0 has no such file, and takes any Go. Later releases would download the Go that they pin.
    if catalogue.exists():
        text, pin = catalogue.read_text(encoding="utf-8"), 'raw.get("go") or GO_VERSION'
        assert pin in text
        catalogue.write_text(text.replace(pin, repr(toolchain.number(go().version))), "utf-8")
