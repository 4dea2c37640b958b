# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller's cache of verified binaries.

    <cache>/artifacts/<component>/<release>/<architecture>/{minio|mc, artifact.json, patches.diff}

An artifact is published with one atomic rename, so it is never incomplete. Its sha256 is checked
against the record on every use.
"""

from __future__ import annotations

import fcntl
import json
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Callable

from .._common.basics import sha256
from . import diff
from .catalogue import Entry, ReleaseError

RECORD = "artifact.json"
# Free disk space needed to download or build one binary. The binary has 30 to 120 MB, but unpacking
# and linking need several times that.
NEEDED_BYTES = 600 * 1024 * 1024


class Slot:
    """The cache directory for one binary: one release of MinIO or mc, for one architecture."""

    def __init__(self, root: Path, entry: Entry, arch: str) -> None:
        self.root = root
        self.parent = root / "artifacts" / entry.component / entry.release
        self.directory = self.parent / arch
        self.path = self.directory / entry.binary
        self.arch = arch
        self._prefix = f".{arch}."

    def read(self, wanted: list[dict[str, Any]]) -> dict[str, Any] | None:
        """Return the cached binary's metadata, if the binary came from one of the `wanted` sources.

        Returns None if the binary is missing or has a wrong checksum.
        """
        try:
            record = json.loads((self.directory / RECORD).read_text(encoding="utf-8"))
            if record["origin"] in wanted and record["sha256"] == sha256(self.path):
                return record
        except (OSError, ValueError, KeyError, TypeError):
            pass
        return None

    @contextmanager
    def lock(self, log: Callable[[str], None]) -> Iterator[None]:
        """Lock this binary's cache directory, so that two playbook runs do not build it at once.

        The kernel releases the lock if the process dies.
        """
        self._mkdir(self.parent)
        with open(self.parent / f".{self.arch}.lock", "w", encoding="utf-8") as stream:
            try:
                fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                log(f"waiting: another run is creating {self.path}")
                fcntl.flock(stream, fcntl.LOCK_EX)
            yield

    @contextmanager
    def workspace(self) -> Iterator[Path]:
        """Yield a temporary directory in the cache, in which to download or build the binary.

        Leftovers from interrupted runs are removed first.
        """
        for leftover in self.parent.glob(f"{self._prefix}*.partial"):
            remove(leftover)
        free = shutil.disk_usage(self.parent).free
        if free < NEEDED_BYTES:
            raise no_space(self.root, free)
        work = Path(tempfile.mkdtemp(prefix=self._prefix, suffix=".partial", dir=self.parent))
        try:
            yield work
        finally:
            remove(work)

    def publish(self, work: Path, binary: Path, record: dict[str, Any]) -> None:
        ready = work / "ready"
        ready.mkdir()
        os.replace(binary, ready / self.path.name)
        os.chmod(ready / self.path.name, 0o755)
        if (work / diff.NAME).exists():
            os.replace(work / diff.NAME, ready / diff.NAME)
        (ready / RECORD).write_text(
            json.dumps(record, indent=2, sort_keys=True) + "\n", encoding="utf-8"
        )
        os.chmod(ready, 0o755)
        if self.directory.exists():
            os.replace(self.directory, work / "replaced")
        os.replace(ready, self.directory)

    def _mkdir(self, path: Path) -> None:
        try:
            path.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            raise ReleaseError(
                f"the cache {self.root} cannot be written ({error.strerror}: {error.filename}); "
                "make it writable for the user who runs the playbook or set "
                "minio_release_cache_dir"
            ) from error


def no_space(where: Path, free: int | None = None) -> ReleaseError:
    left = "" if free is None else f" ({free // 1024**2} MB left)"
    return ReleaseError(
        f"no space left in {where}{left}: a release needs about {NEEDED_BYTES // 1024**2} MB "
        "there, and a first build needs another 3 GB in Go's caches (GOCACHE, GOMODCACHE). Free "
        "some space or set minio_release_cache_dir to another file system"
    )


def remove(path: Path) -> None:
    """Remove a directory tree, including the read-only directories of Go's module cache."""
    if path.is_dir() and not path.is_symlink():
        for directory, _names, _files in os.walk(path):
            os.chmod(directory, 0o700)
    shutil.rmtree(path, ignore_errors=True)
