# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The released sets of patches build the binaries that users have installed."""

from __future__ import annotations

import hashlib
import json
import subprocess
import sys
import warnings
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._release import toolchain
from ansible_collections.oracle1.minio.plugins.plugin_utils._server import patch_sets
from tests.releases import FROZEN, VERSIONS
from tests.support import ROOT


@pytest.mark.nightly
@pytest.mark.extended
@pytest.mark.parametrize("version", FROZEN)
def test_released_set_builds_the_same_bytes(version: str, tmp_path: Path) -> None:
    variables = f"{{minio_release_corrections: [{version}], minio_release_cache_dir: {tmp_path}}}"
    subprocess.run([sys.executable, ROOT / "tests/binaries.py", "amd64", variables], check=True)
    (built,) = tmp_path.glob("artifacts/server/*/amd64/minio")
    assert built.parents[1].name == VERSIONS[version]["build"]
    used = json.loads(built.with_name("artifact.json").read_bytes())["made"]["go_version"]
    if deviation := toolchain.deviation(
        used, patch_sets.read(ROOT / "patches" / version).pins["go"]
    ):
        warnings.warn(f"{version} was {deviation}", stacklevel=1)
    elif "sha256" not in VERSIONS[version]:
        warnings.warn(f"{version} has no recorded checksum, so none was compared", stacklevel=1)
    else:
        assert hashlib.sha256(built.read_bytes()).hexdigest() == VERSIONS[version]["sha256"]
