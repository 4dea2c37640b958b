# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and modify the files on the drives of a loopback cluster directly, bypassing MinIO.

Supports only clusters with one drive per node.
"""

from __future__ import annotations

import contextlib
import os
import re
import shutil
import subprocess
import tempfile
import uuid
from collections.abc import Iterator
from pathlib import Path

from tests.support.nodes import Nodes
from tests.support.packages import program
from tests.support.s3 import must

# Maps the type byte of each MessagePack binary format to the size of its length field, in bytes.
WIDTHS = {0xC4: 1, 0xC5: 2, 0xC6: 4}


def versions(meta: bytes) -> list[bytes]:
    """Parse an xl.meta (MinIO's metadata file of an object), and return each version's header: its ID, time and metadata checksum.

    The headers are equal on all drives.
    """
    # A MessagePack integer above 127 has a type byte and then its value.
    width = {0xCC: 1, 0xCD: 2, 0xD1: 2}.get(meta[15], 0)
    at, found = 16 + width, []
    for _item in range(2 * int.from_bytes(meta[16:at] or meta[15:16], "big")):
        start = at + 1 + WIDTHS[meta[at]]
        at = start + int.from_bytes(meta[at + 1 : start], "big")
        found.append(meta[start:at])
    # Headers and bodies alternate. Return only the headers, because the bodies differ between drives even for a healthy object.
    return found[::2]


def _content(top: Path) -> dict[str, list[bytes] | int]:
    """Summarize a drive's files for comparison: the version headers of each xl.meta (object metadata), and the size of each other file."""
    found: dict[str, list[bytes] | int] = {}
    for folder, _folders, names in os.walk(top):
        for path in (Path(folder, name) for name in names):
            with contextlib.suppress(FileNotFoundError):
                found[str(path.relative_to(top))] = (
                    versions(path.read_bytes()) if path.name == "xl.meta" else path.stat().st_size
                )
    return found


def differing(nodes: Nodes, path: str) -> list[str]:
    """Return the files under a bucket, prefix or object that differ between drives."""
    first, *others = (_content(nodes.file(node, path)) for node in nodes.all)
    return sorted(
        name
        for name in set(first).union(*others)
        if any(first.get(name) != other.get(name) for other in others)
    )


@contextlib.contextmanager
def missed(nodes: Nodes, path: str, *absent: int) -> Iterator[None]:
    """Simulate that the `absent` nodes missed the writes to `path`, by restoring their old files afterwards.

    Unlike a real outage, this queues no repair that could hide the bug under test.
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


def empty(drive: Path) -> None:
    """Move everything off a drive, as if it were swapped for a new one."""
    for entry in sorted(drive.iterdir()):
        entry.rename(f"{drive}-old-{entry.name}")


def data_directories(folder: Path) -> list[Path]:
    """Return the data directory of each version of an object. For a small object, stored inside its xl.meta, that directory does not exist."""
    names = re.findall(rb"(?s)DDir\xc4\x10(.{16})", (folder / "xl.meta").read_bytes())
    return [folder / str(uuid.UUID(bytes=name)) for name in names]


# Stored objects for each key prefix. Keep this below the file system's limit of links per file.
FOLDER = 1000


def fill(nodes: Nodes, bucket: str, numbers: range) -> None:
    """Store objects in seconds: the first of each prefix is uploaded, and the rest are hard links to it."""
    for number in numbers:
        folder = f"{bucket}/stored/{number // FOLDER}"
        if number == numbers.start or number % FOLDER == 0:
            original = f"{folder}/{number}"
            must(nodes.put(1, original, os.urandom(1000)))
            continue
        for node in nodes.all:
            copy = nodes.file(node, f"{folder}/{number}")
            copy.mkdir()
            os.link(nodes.file(node, original) / "xl.meta", copy / "xl.meta")
    must(nodes.get(2, f"{bucket}/stored/{numbers[-1] // FOLDER}/{numbers[-1]}"))


# More than the 1,000 results after which a heal waits for its client.
STORED = 1500


def rot(nodes: Nodes, node: int, path: str) -> None:
    with next(nodes.file(node, path).glob("*/part.1")).open("r+b") as file:
        file.write(bytes(1000))


def stored_bucket(nodes: Nodes) -> str:
    bucket = nodes.bucket()
    nodes.await_repairs()
    fill(nodes, bucket, range(STORED))
    return bucket


@contextlib.contextmanager
def injected(nodes: Nodes, node: int, rule: str, *files: Path) -> Iterator[Path]:
    """Apply a rule of strace, such as read:error=EIO, to a server's calls on these files. Yield the trace."""
    trace = nodes.directory / "trace"
    command = [program("strace", "strace"), "-f", f"-o{trace}", f"-p{nodes.processes[node].pid}"]
    command += [f"-etrace={rule.partition(':')[0]}", f"-einject={rule}"]
    with subprocess.Popen(
        [*command, *(f"-P{file}" for file in files)], stderr=subprocess.PIPE
    ) as tracer:
        try:
            tracer.stderr.readline()  # It has attached.
            yield trace
        finally:
            tracer.terminate()


def use_up(drive: Path) -> None:
    """Take every free block of a drive with a file that the server ignores, as another program would."""
    with open(drive / ".minio.sys/ballast", "ab") as file:
        step = 64 << 20
        while step >= 1024:
            try:
                os.posix_fallocate(file.fileno(), os.fstat(file.fileno()).st_size, step)
            except OSError:
                step //= 2


@contextlib.contextmanager
def mounted(place: Path, *source: str | Path) -> Iterator[None]:
    place.mkdir(exist_ok=True)
    subprocess.run(["mount", *source, place], check=True)
    try:
        yield
    finally:
        subprocess.run(["umount", "-l", place], check=True)
