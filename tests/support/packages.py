# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unpack binaries from Debian packages without installing them, because installing Prometheus would start its
service.
"""

from __future__ import annotations

import fcntl
import shutil
import subprocess
from pathlib import Path

CACHE = Path("~/.cache/oracle1.minio/packages").expanduser()


def program(package: str, name: str, *libraries: str) -> str:
    """Return the path of a binary: the installed one, or one unpacked from its package into the cache.

    `libraries` are extra packages to unpack beside it. Raises RuntimeError if the download fails.
    """
    target = CACHE / package
    places = f"{target}/usr/bin:{target}/usr/sbin"
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(CACHE / f"{package}.lock", "w") as lock:
        # Lock the cache, because parallel tests may unpack the same package.
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not shutil.which(name) and not shutil.which(name, path=places):
            _unpack(target, name, [package, *libraries])
    return str(shutil.which(name) or shutil.which(name, path=places))


def _unpack(target: Path, name: str, packages: list[str]) -> None:
    shutil.rmtree(target, ignore_errors=True)
    target.mkdir(parents=True)
    for command in (
        ["apt-get", "-q", "download", *packages],
        ["sh", "-c", "for file in *.deb; do dpkg -x ./$file . && rm ./$file || exit; done"],
    ):
        done = subprocess.run(command, cwd=target, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            shutil.rmtree(target)
            raise RuntimeError(
                f"{name} is not installed, and the package {packages[0]} could not be downloaded:\n{done.stdout}{done.stderr}"
            )


def from_suite(package: str, suite: str) -> Path:
    """Unpack a package of another Debian release into the cache, and return its root."""
    target = CACHE / f"{package}-{suite}"
    script = """
        mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -1)
        rm -rf new
        # Ubuntu has no such mirror, so mmdebstrap takes its default there.
        mmdebstrap --quiet --variant=extract --include="$0" "$1" new $mirror
        mv new root
    """
    if not (target / "root").exists():
        target.mkdir(parents=True, exist_ok=True)
        subprocess.run(["sh", "-ec", script, package, suite], cwd=target, check=True)
    return target / "root"
