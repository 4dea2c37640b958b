# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The released sets of patches build the binaries that users have installed."""

from __future__ import annotations

import hashlib
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support import ROOT

# For amd64, with the Go version and libraries of collection 1.2.0.
CHECKSUMS = {
    "1.1.0": "444e2c79e345f6567d3b54aa62f9ad01189baf4d1c8495c95ff771b856a534c8",
    "1.2.0": "129163ffb27954feee2fa25b4ac69c93739b063e6b09277b22f8be1042f9777d",
    "1.3.0": "bc3f8b2db158dadaa91eba431b5a91dde8edac81b4e672024e0e85967a5ff50e",
}


@pytest.mark.nightly
@pytest.mark.parametrize("version", CHECKSUMS)
def test_released_set_builds_the_same_bytes(version: str, tmp_path: Path) -> None:
    variables = f"{{minio_release_corrections: [{version}], minio_release_cache_dir: {tmp_path}}}"
    subprocess.run([sys.executable, ROOT / "tests/binaries.py", "amd64", variables], check=True)
    (built,) = tmp_path.glob("artifacts/server/*/amd64/minio")
    assert hashlib.sha256(built.read_bytes()).hexdigest() == CHECKSUMS[version]
