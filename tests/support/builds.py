# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The binaries under test, from the cache that tests/binaries.py fills, and the marks of tests that need an old build."""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import platform
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from functools import cache, reduce
from pathlib import Path

import pytest
import yaml

from tests.releases import BUILDS, COMMITS, DEFAULTS, FROZEN, check_out, go, installed
from tests.support import ROOT

Test = Callable[..., None]
_DEFAULTS = DEFAULTS | yaml.safe_load((ROOT / "roles/minio_server/defaults/main.yml").read_bytes())
CACHE = Path(_DEFAULTS["minio_release_cache_dir"]).expanduser()
ARCH = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
# The marks of a case that runs outside the release's time budget.
EXTENDED = [pytest.mark.nightly, pytest.mark.extended]


@cache
def _build_name(*patches: str) -> str:
    return installed(DEFAULTS["minio_release"], patches)


def _cached_server(patches: Sequence[str], arch: str = ARCH) -> Path:
    return CACHE / "artifacts/server" / _build_name(*patches) / arch / "minio"


def _find(variable: str, cached: Path) -> str:
    found = os.environ.get(variable) or (
        str(cached) if cached.exists() else shutil.which(cached.name)
    )
    if not found or not os.access(found, os.X_OK):
        pytest.exit(f"{cached.name} is missing: run tests/binaries.py, or set {variable}", 2)
    return found


def patched() -> str:
    """Return the path of the default server, or MINIO_BINARY."""
    return _find("MINIO_BINARY", _cached_server(["all"]))


def unpatched() -> str:
    return _find("MINIO_UNPATCHED_BINARY", _cached_server([]))


def mc_binary() -> str:
    release = _DEFAULTS["minio_release_client"]
    return _find("MC_BINARY", CACHE / "artifacts/client" / release / ARCH / "mc")


@contextlib.contextmanager
def _only_build() -> Iterator[None]:
    """Parallel tests may need the same build."""
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(CACHE / "tests.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def _build(checkout: Path, arch: str, variables: dict[str, object]) -> None:
    command = [sys.executable, "tests/binaries.py", arch, json.dumps(variables)]
    own = {
        "ANSIBLE_CONFIG": str(checkout / "ansible.cfg"),
        "ANSIBLE_COLLECTIONS_PATH": str(checkout / "collections"),
    }
    subprocess.run(
        command, cwd=checkout, env=os.environ | own, stdin=subprocess.DEVNULL, check=True
    )


def built(*patches: str, arch: str = ARCH) -> str:
    """Return the path of the server with this value of minio_release_corrections. Build it if it is missing."""
    path = _cached_server(patches, arch)
    if not path.exists():
        with _only_build():
            _build(ROOT, arch, {"minio_release_corrections": patches})
    return str(path)


def release_variables(version: str) -> dict[str, object]:
    """Return the variables with which a checkout of a release builds its server, and nothing else.

    It gets its own cache: its unpatched server has the name of today's, but other libraries.
    """
    built("all")
    return {
        "minio_release_cache_dir": str(CACHE / "releases" / version),
        "minio_release_files": {"client": {ARCH: {"path": mc_binary()}}},
        "minio_release_go": go().executable,
    }


def released(version: str) -> str:
    """Return the path of a release's patched server. Build it from Git if it is missing."""
    if version in FROZEN:
        return built(version)
    path = CACHE / "releases" / version / "artifacts/server" / BUILDS[version] / ARCH / "minio"
    if not path.exists():
        variables = release_variables(version)
        with _only_build(), tempfile.TemporaryDirectory() as folder:
            check_out(COMMITS[version], Path(folder))
            _build(Path(folder), ARCH, variables)
    return str(path)


def earlier_sets() -> list[str]:
    """Return the releases whose server differs from the default build, oldest first."""
    return [version for version, name in BUILDS.items() if name != _build_name("all")]


def update_marks(version: str) -> list[pytest.MarkDecorator]:
    """Return the marks of a case that runs a released set beside the default build. A release tests only the previous set."""
    return EXTENDED[:1] if [version] == earlier_sets()[-1:] else EXTENDED


def updates_from(version: str) -> Callable[[Test], Test]:
    """Give a test the marks of `update_marks`."""
    return lambda test: reduce(lambda marked, mark: mark(marked), update_marks(version), test)
