# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Imitate the release archives of Prometheus and its companions, using binaries from Debian packages, so that tests need no download.

    python -m tests.support.collection.archives DIRECTORY

writes them to DIRECTORY and prints the matching __minio_prometheus_archives as JSON. Their version is 0.0.0,
which no real release has. With --upstream instead of DIRECTORY, it prints the role's own list.
"""

from __future__ import annotations

import gzip
import hashlib
import io
import json
import os
import platform
import sys
import tarfile
from pathlib import Path
from typing import Any

import yaml

from tests.support import ROOT
from tests.support.packages import program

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


def stand_ins(folder: Path) -> list[dict[str, Any]]:
    """Write the archives to a folder, and return their descriptions."""
    folder.mkdir(parents=True, exist_ok=True)
    found = []
    for name, (part, programs) in ARCHIVES.items():
        inside = f"{name}-0.0.0.linux-{ARCHITECTURE}"
        path = folder.resolve() / f"{inside}.tar.gz"
        files = {member: Path(program(*origin)) for member, origin in programs.items()}
        found.append(
            {
                "name": name,
                "part": part,
                # Not upstream's URL: the role downloads an archive again if its checksum differs.
                "url": path.as_uri(),
                "folder": inside,
                "programs": list(programs),
                ARCHITECTURE: pack(path, inside, files),
            }
        )
    return found


def pack(path: Path, inside: str, programs: dict[str, Path]) -> str:
    """Write an archive, and return its SHA-256. The same binaries give the same bytes, because scenarios share the folder."""
    packed = io.BytesIO()
    with gzip.GzipFile(fileobj=packed, mode="wb", compresslevel=1, mtime=0) as compressed:
        with tarfile.open(fileobj=compressed, mode="w") as archive:
            for member, file in programs.items():
                archive.add(file.resolve(), f"{inside}/{member}")
            archive.addfile(tarfile.TarInfo(f"{inside}/LICENSE"))
    partial = path.with_suffix(f".{os.getpid()}")
    partial.write_bytes(packed.getvalue())
    partial.replace(path)
    return hashlib.sha256(packed.getvalue()).hexdigest()


def upstream() -> list[dict[str, Any]]:
    """Return the archives that the role pins, for this machine's architecture."""
    text = (ROOT / "roles/minio_prometheus/vars/main.yml").read_text()
    variables = yaml.safe_load(text.replace("{{ __minio.architecture }}", ARCHITECTURE))
    return variables["__minio_prometheus_archives"]


if __name__ == "__main__":
    print(json.dumps(upstream() if sys.argv[1] == "--upstream" else stand_ins(Path(sys.argv[1]))))
