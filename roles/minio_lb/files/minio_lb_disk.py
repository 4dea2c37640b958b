# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotate oversized nginx logs, and tell nginx when the disk is nearly full. Run by a timer.

minio_lb_disk.py /etc/nginx/minio_lb.json
"""

from __future__ import annotations

import json
import os
import pathlib
import shutil
import subprocess
import sys
from collections.abc import Iterable

MIB = 2**20
# Directories where nginx buffers request bodies, depending on the distribution. The first one that exists is checked.
BODIES = ("/var/lib/nginx", "/var/cache/nginx", "/var")
NEEDED_MIB = 1024


def rotate(logs: Iterable[str], mib: int) -> bool:
    """Rename each oversized log to FILE.full. Returns whether any log was rotated."""
    large = [log for log in logs if os.path.isfile(log) and os.path.getsize(log) > mib * MIB]
    for log in large:
        os.replace(log, f"{log}.full")
    return bool(large)


def main(path: str) -> None:
    settings = json.loads(pathlib.Path(path).read_text(encoding="utf-8"))
    if rotate(settings["logs"], settings["log_mib"]):
        subprocess.run(["systemctl", "kill", "--kill-who=main", "-sUSR1", "nginx"], check=False)
    # Marker file for a nearly full disk. While it exists, nginx streams large request bodies instead of buffering them on disk for a retry.
    mark = pathlib.Path(settings["disk_full"])
    if shutil.disk_usage(next(filter(os.path.isdir, BODIES))).free < NEEDED_MIB * MIB:
        mark.touch()
    else:
        mark.unlink(missing_ok=True)


if __name__ == "__main__":
    main(sys.argv[1])
