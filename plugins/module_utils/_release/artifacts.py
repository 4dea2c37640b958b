# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Get a release's binary from a local file, a download or a build, then verify and cache it."""

from __future__ import annotations

import errno
import shutil
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from .._common.basics import sha256
from . import go as golang
from . import toolchain
from .binary import controller_architecture, verify
from .cache import Slot, no_space
from .catalogue import BuildError, Entry, ReleaseError, architecture, parse, resolve
from .download import DownloadError, fetch
from .patches import digest, read

LOG = "build.log"
# Path of a read-only binary cache that an Ansible execution environment can ship. It has the layout
# of the controller's cache.
SHARED = Path("/usr/share/oracle1.minio")
_LOG_LIMIT_BYTES = 2 * 1024**2


@dataclass
class Options:
    """Options for obtaining binaries. `files` is {component: {architecture: {path, sha256}}}."""

    cache: Path
    source: str = "auto"
    files: Mapping[str, Mapping[str, Mapping[str, Any]]] = field(default_factory=dict)
    go: str | None = None
    checksum_database: bool = True
    dry_run: bool = False

    @property
    def log_file(self) -> Path:
        return self.cache / LOG

    def log(self, text: str) -> None:
        """Append one line to the build log, which users can follow during a build."""
        self.cache.mkdir(parents=True, exist_ok=True)
        if self.log_file.exists() and self.log_file.stat().st_size > _LOG_LIMIT_BYTES:
            self.log_file.unlink()
        with open(self.log_file, "a", encoding="utf-8") as stream:
            stream.write(f"{_now()} {text}\n")

    def file(self, entry: Entry, arch: str) -> Mapping[str, Any] | None:
        given = (self.files.get(entry.component) or {}).get(arch)
        return given if given and given.get("path") else None


def _now() -> str:
    return datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def _file_origin(given: Mapping[str, Any]) -> dict[str, Any]:
    """Identify a local file by its declared sha256, or else by its path, size and mtime."""
    if given.get("sha256"):
        return {"source": "file", "sha256": given["sha256"]}
    path = Path(given["path"]).expanduser()
    try:
        stat = path.stat()
    except OSError as error:
        raise ReleaseError(
            f"{path}: {error.strerror}. Correct the path in minio_release_files"
        ) from error
    return {"source": "file", "path": str(path), "size": stat.st_size, "mtime_ns": stat.st_mtime_ns}


def origins(entry: Entry, arch: str, options: Options) -> list[dict[str, Any]]:
    """List the ways to get a release's binary (local file, download, build), preferred first.

    The cache records which one was used, to tell later whether the cached binary is still valid.
    """
    given, ways = options.file(entry, arch), {}
    if given:
        ways["file"] = _file_origin(given)
    if arch in entry.downloads:
        ways["download"] = {
            "source": "download",
            "sha256": entry.downloads[arch].sha256,
            "member": entry.downloads[arch].member,
        }
    if entry.build:
        ways["build"] = {
            "source": "build",
            "module": entry.build.module,
            "version": entry.build.version,
            "libraries": dict(entry.build.libraries),
            "stamp": entry.version,
            "commit": entry.commit,
        }
        if entry.build.patches:
            ways["build"]["corrections"] = digest(read(Path(path)) for path in entry.build.patches)
    if options.source != "auto":
        ways = {name: way for name, way in ways.items() if name == options.source}
    elif given:
        ways = {"file": ways["file"]}
    if not ways:
        raise ReleaseError(
            f"{entry.component} {entry.release} for {arch} is not available from source "
            f"'{options.source}'; it is offered as: {', '.join(entry.offers()) or 'file only'}. "
            "Change minio_release_source, choose another release, or provide the binary in "
            f"minio_release_files.{entry.component}.{arch}.path"
        )
    return list(ways.values())


def _take_file(given: Mapping[str, Any], work: Path) -> Path:
    source, copy = Path(given["path"]).expanduser(), work / "file"
    try:
        shutil.copyfile(source, copy)
    except OSError as error:
        raise ReleaseError(
            f"{source}: {error.strerror}. Correct the path in minio_release_files"
        ) from error
    expected, found = given.get("sha256"), sha256(copy)
    if expected and found != expected:
        raise ReleaseError(
            f"{source}: sha256 {found}, but minio_release_files expects {expected}. Replace the "
            "file, or correct the checksum after comparing it with upstream's"
        )
    return copy


def _make(
    entry: Entry, arch: str, origin: dict[str, Any], options: Options, work: Path
) -> tuple[Path, dict[str, Any]]:
    """Copy, download or build the binary, as `origin` says, in the directory `work`.

    Returns the binary's path, and details of how it was made for the cache's artifact.json.
    """
    given = options.file(entry, arch)
    if origin["source"] == "file" and given:
        return _take_file(given, work), {"file": str(given["path"])}
    if origin["source"] == "download":
        remedy = "Add a mirror to the release's urls in minio_release_extra"
        if entry.build:
            remedy = "Build it instead (minio_release_source: build)"
        remedy += ", or provide the file in minio_release_files"
        binary, url = fetch(entry.downloads[arch], work, remedy, options.log)
        return binary, {"url": url}
    if not entry.build:
        raise ReleaseError(f"{entry.release} cannot be built from source")
    try:
        go = toolchain.find(options.go, entry.build.go, options.cache, options.log)
        binary = golang.build(
            entry,
            arch,
            go,
            work,
            options.cache,
            options.log_file,
            options.checksum_database,
            options.log,
        )
    except BuildError as error:
        # Under `auto`, an existing download has failed already.
        offered = options.source == "build" and arch in entry.downloads
        raise ReleaseError(
            f"{error}. To skip the build, {'set minio_release_source: download, or ' * offered}"
            "name a binary in minio_release_files "
            "(docs/other_builds.md#use-binaries-that-you-have)"
        ) from error
    names = [Path(path).stem for path in entry.build.patches]
    return binary, {"go_version": go.version, **({"corrections": names} if names else {})}


def _make_first(
    entry: Entry, arch: str, wanted: list[dict[str, Any]], options: Options, slot: Slot
) -> dict[str, Any]:
    """Get the binary from the first source in `wanted`, then verify and cache it.

    The next source is tried only if a download is unavailable.
    """
    notes: list[str] = []
    for number, origin in enumerate(wanted, start=1):
        with slot.workspace() as work:
            try:
                binary, how = _make(entry, arch, origin, options, work)
            except DownloadError as error:
                if number == len(wanted) or not error.unavailable:
                    raise
                notes.append(
                    f"{entry.component} {entry.release} for {arch} could not be downloaded, "
                    f"falling back to {wanted[number]['source']}: {error.reasons}"
                )
                continue
            found = verify(binary, entry, arch)
            record = {
                "component": entry.component,
                "distribution": entry.distribution,
                "release": entry.release,
                "version": entry.version,
                "architecture": arch,
                "origin": origin,
                "made": {**how, "date": _now()},
                "sha256": sha256(binary),
                "size": binary.stat().st_size,
                "reported": found.text.splitlines()[0],
                "verified": found.how,
            }
            slot.publish(work, binary, record)
            options.log(f"ready {slot.path} sha256 {record['sha256']}")
            return {**record, "warnings": notes}
    raise AssertionError("origins() returns at least one origin")


def _go_version(record: Mapping[str, Any]) -> str | None:
    return (record.get("made") or {}).get("go_version")


def _cached(
    slot: Slot, entry: Entry, wanted: list[dict[str, Any]], options: Options
) -> dict[str, Any] | None:
    """Return the record of the cached binary, unless this controller has a better Go for it."""
    record = slot.read(wanted)
    if not record or not entry.build or not (used := _go_version(record)):
        return record
    if slot.root == SHARED:
        # The author of the execution environment has chosen its Go.
        return record if toolchain.can_build(used, entry.build.go) else None
    return record if toolchain.is_current(used, options.go, entry.build.go, options.cache) else None


def _deviations(entry: Entry, arch: str, record: Mapping[str, Any]) -> list[str]:
    used = _go_version(record)
    text = toolchain.deviation(used, entry.build.go) if used and entry.build else None
    return [f"{entry.binary} {entry.release} for {arch} was {text}"] if text else []


def ensure(entry: Entry, arch: str, options: Options) -> tuple[dict[str, Any], bool, list[str]]:
    """Put a release's binary into the cache if needed. Return (its details, changed, warnings)."""
    wanted = origins(entry, arch, options)
    shared, slot = Slot(SHARED, entry, arch), Slot(options.cache, entry, arch)
    if _cached(shared, entry, wanted, options):
        slot = shared

    def artifact(record: Mapping[str, Any] | None) -> dict[str, Any]:
        return {
            "path": str(slot.path),
            "release": entry.release,
            "version": entry.version,
            "distribution": entry.distribution,
            "present": record is not None,
            "sha256": record["sha256"] if record else None,
            "source": record["origin"]["source"] if record else wanted[0]["source"],
        }

    record = _cached(slot, entry, wanted, options)
    if record:
        return artifact(record), False, _deviations(entry, arch, record)
    if options.dry_run:
        return artifact(None), True, []
    try:
        with slot.lock(options.log):
            # Check the cache again: another playbook run may have added the binary while this run
            # waited for the lock.
            record = _cached(slot, entry, wanted, options)
            if record:
                return artifact(record), False, _deviations(entry, arch, record)
            record = _make_first(entry, arch, wanted, options, slot)
    except OSError as error:
        if error.errno == errno.ENOSPC:
            raise no_space(options.cache) from error
        raise ReleaseError(
            f"{error.filename or options.cache}: {error.strerror}. The cache must be writable and "
            "on a healthy file system; otherwise set minio_release_cache_dir to another directory"
        ) from error
    return artifact(record), True, record["warnings"] + _deviations(entry, arch, record)


def ensure_all(
    wanted: Sequence[Mapping[str, Any]], catalogue: Sequence[Mapping[str, Any]], options: Options
) -> tuple[dict[str, dict[str, Any]], bool, list[str]]:
    """Put all requested binaries into the cache. Return (their details, changed, warnings).

    The details are keyed by component (server or client), then by architecture.

    All release and architecture names are validated before the first download or build.
    """
    entries = parse(catalogue)
    jobs = []
    for item in wanted:
        entry = resolve(entries, item["component"], item["release"])
        names = item.get("architectures") or [controller_architecture()]
        jobs += [(entry, arch) for arch in sorted({architecture(name) for name in names})]
    for entry, arch in jobs:
        origins(entry, arch, options)
    artifacts: dict[str, dict[str, Any]] = {}
    changed = False
    warnings: list[str] = []
    for entry, arch in jobs:
        artifact, made, notes = ensure(entry, arch, options)
        artifacts.setdefault(entry.component, {})[arch] = artifact
        changed, warnings = changed or made, warnings + notes
    return artifacts, changed, warnings
