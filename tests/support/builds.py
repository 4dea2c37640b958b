# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the binaries that tests/binaries.py has built."""

from __future__ import annotations

import os
import platform
import shutil
from collections.abc import Sequence
from pathlib import Path

import pytest
import yaml

from tests.releases import installed
from tests.support import ROOT


def binary(variable: str, name: str, corrections: Sequence[str] = ("all",)) -> str:
    """Return the path of a binary: from the environment variable, the default release cache or
    PATH.
    """
    defaults = {
        name: value
        for role in ("minio_cluster", "minio_server")
        for name, value in yaml.safe_load(
            (ROOT / f"roles/{role}/defaults/main.yml").read_text(encoding="utf-8")
        ).items()
    }
    component, release = {
        "minio": ("server", "minio_release"),
        "mc": ("client", "minio_release_client"),
    }[name]
    arch = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
    wanted = (
        installed(defaults[release], corrections) if component == "server" else defaults[release]
    )
    cached = (
        Path(defaults["minio_release_cache_dir"]).expanduser()
        / "artifacts"
        / component
        / wanted
        / arch
        / name
    )
    found = os.environ.get(variable) or (str(cached) if cached.exists() else shutil.which(name))
    if not found or not os.access(found, os.X_OK):
        pytest.exit(f"{name} is missing: run tests/binaries.py, or set {variable}", 2)
    return found


def unpatched() -> str:
    return binary("MINIO_UNPATCHED_BINARY", "minio", [])
