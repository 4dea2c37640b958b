# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run MinIO's client mc."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Mapping
from pathlib import Path

from tests.support.builds import mc_binary
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.waiting import SetupError


def mc(
    home: Path, aliases: Mapping[str, str], *arguments: str, timeout: float, check: bool = True
) -> str:
    """Run a command as root of the servers in `aliases` (name: URL), and return its stdout."""
    hosts = {
        f"MC_HOST_{alias}": url.replace("://", f"://{ACCESS_KEY}:{SECRET_KEY}@")
        for alias, url in aliases.items()
    }
    done = subprocess.run(
        [mc_binary(), *arguments],
        env={
            "PATH": os.environ["PATH"],
            "HOME": str(home),
            "AWS_EC2_METADATA_DISABLED": "true",
            **hosts,
        },
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=timeout,
        check=False,
    )
    if check and done.returncode != 0:
        raise SetupError(done.stdout + done.stderr)
    return done.stdout
