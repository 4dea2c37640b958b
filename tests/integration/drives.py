# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the drives of a loopback cluster hold, read and arranged without asking a server.

For clusters with one drive a node.
"""

from __future__ import annotations

import contextlib
import os
import re
import shutil
import tempfile
import uuid
from collections.abc import Iterator
from pathlib import Path

from nodes import Nodes

# MessagePack's types for bytes, and how many bytes their length takes.
WIDTHS = {0xC4: 1, 0xC5: 2, 0xC6: 4}


def versions(meta: bytes) -> list[bytes]:
    """The version headers of an xl.meta (id, time, metadata checksum), which all drives share.

    For fewer than 128 versions.
    """
    at, found = 16, []
    for _item in range(2 * meta[15]):
        start = at + 1 + WIDTHS[meta[at]]
        at = start + int.from_bytes(meta[at + 1 : start], "big")
        found.append(meta[start:at])
    # Each header is followed by the version itself, which differs from drive to drive.
    return found[::2]


def _content(top: Path) -> dict[str, list[bytes] | int]:
    """The versions of each xl.meta, and the size of each other file."""
    found: dict[str, list[bytes] | int] = {}
    for folder, _folders, names in os.walk(top):
        for path in (Path(folder, name) for name in names):
            with contextlib.suppress(FileNotFoundError):
                found[str(path.relative_to(top))] = (
                    versions(path.read_bytes()) if path.name == "xl.meta" else path.stat().st_size
                )
    return found


def differing(nodes: Nodes, path: str) -> list[str]:
    """The files below a bucket, prefix or object that are not alike on all drives."""
    first, *others = (_content(nodes.file(node, path)) for node in nodes.all)
    return sorted(
        name
        for name in set(first).union(*others)
        if any(first.get(name) != other.get(name) for other in others)
    )


@contextlib.contextmanager
def missed(nodes: Nodes, path: str, *absent: int) -> Iterator[None]:
    """Afterwards these nodes' drives have below `path` what they had before.

    Like an outage of which no node remembers anything, so that no repair hides the fault under test.
    """
    with tempfile.TemporaryDirectory(dir=nodes.directory) as saved:
        for node in absent:
            if nodes.file(node, path).exists():
                shutil.copytree(nodes.file(node, path), Path(saved, str(node)))
        yield
        for node in absent:
            shutil.rmtree(nodes.file(node, path), ignore_errors=True)
            if Path(saved, str(node)).exists():
                Path(saved, str(node)).rename(nodes.file(node, path))


def data_directories(folder: Path) -> list[Path]:
    """One for each version in an object's folder. That of an inline object does not exist."""
    names = re.findall(rb"(?s)DDir\xc4\x10(.{16})", (folder / "xl.meta").read_bytes())
    return [folder / str(uuid.UUID(bytes=name)) for name in names]
