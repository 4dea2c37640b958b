# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Imitate the release archives of Prometheus and its companions, using binaries from Debian packages, so that tests need no download.

    python tests/archives.py DIRECTORY

writes them to DIRECTORY and prints the matching __minio_prometheus_archives as JSON. Their version is 0.0.0,
which no real release has.
"""

from __future__ import annotations

import hashlib
import json
import platform
import sys
import tarfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from tests.packages import program  # noqa: E402

# The archives to build: name -> (monitoring component, {binary's name in the archive: (Debian package, binary's name in the
# package)}).
ARCHIVES = {
    "prometheus": (
        "monitor",
        {"prometheus": ("prometheus", "prometheus"), "promtool": ("prometheus", "promtool")},
    ),
    "alertmanager": (
        "monitor",
        {
            "alertmanager": ("prometheus-alertmanager", "prometheus-alertmanager"),
            "amtool": ("prometheus-alertmanager", "amtool"),
        },
    ),
    "node_exporter": (
        "host",
        {"node_exporter": ("prometheus-node-exporter", "prometheus-node-exporter")},
    ),
}
ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]


def main(folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    found = []
    for name, (part, programs) in ARCHIVES.items():
        inside = f"{name}-0.0.0.linux-{ARCHITECTURE}"
        path = folder / f"{inside}.tar.gz"
        with tarfile.open(path, "w:gz", compresslevel=1) as archive:
            for member, origin in programs.items():
                archive.add(Path(program(*origin)).resolve(), f"{inside}/{member}")
            archive.add(__file__, f"{inside}/LICENSE")
        found.append(
            {
                "name": name,
                "part": part,
                "url": f"https://github.com/prometheus/{name}/releases/download/v0.0.0/{path.name}",
                "folder": inside,
                "programs": list(programs),
                ARCHITECTURE: hashlib.sha256(path.read_bytes()).hexdigest(),
            }
        )
    print(json.dumps(found))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
