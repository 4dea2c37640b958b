# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build a MinIO binary whose clock can be shifted, for clock skew tests.

Containers share the machine's clock, so a test cannot set the real clock of one node.

The binary has the same source and version stamps as the normal build. Its Go standard library is
patched, so that `time.Now` adds the seconds in /run/clock_moved. Monotonic time is unaffected, as
when a real clock is set.
"""

from __future__ import annotations

import dataclasses
import hashlib
import json
import platform
import shutil
import subprocess
import tempfile
from pathlib import Path

import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._release import catalogue, toolchain
from ansible_collections.oracle1.minio.plugins.module_utils._release import go as golang
from tests.releases import ROOT, builds

# The path of the file on a test host that holds MinIO's clock offset in seconds, which can be negative. The test build reads it
# every 0.1 s.
MOVED = "/run/clock_moved"
READ = "	sec, nsec, mono := runtimeNow()\n"
# Go code that is added to the standard package `time` to apply the clock offset. It uses only raw system calls, because time.Now
# also runs on the Go scheduler's small stack.
GO = """package time

import (
	"sync/atomic"
	"syscall"
	"unsafe"
)

var (
	movedDue, movedBy atomic.Int64
	movedFile         = [...]byte{{{}, 0}}
)

func moved(mono int64) int64 {{
	due := movedDue.Load()
	if mono < due || !movedDue.CompareAndSwap(due, mono+100_000_000) {{
		return movedBy.Load()
	}}
	value, sign := int64(0), int64(1)
	fd, _, failed := syscall.RawSyscall6(syscall.SYS_OPENAT, ^uintptr(99), uintptr(unsafe.Pointer(&movedFile)), syscall.O_CLOEXEC, 0, 0, 0)
	if failed == 0 {{
		var text [24]byte
		n, _, _ := syscall.RawSyscall(syscall.SYS_READ, fd, uintptr(unsafe.Pointer(&text)), uintptr(len(text)))
		syscall.RawSyscall(syscall.SYS_CLOSE, fd, 0, 0)
		for i := 0; i < len(text) && i < int(n); i++ {{
			if text[i] == '-' {{
				sign = -1
			}} else if '0' <= text[i] && text[i] <= '9' {{
				value = value*10 + int64(text[i]-'0')
			}}
		}}
	}}
	movedBy.Store(sign * value)
	return sign * value
}}
""".format(", ".join(map(str, MOVED.encode())))


def server(release: str) -> Path:
    """Return the path of the MinIO binary with the shiftable clock. The first call builds it, which takes minutes, and later calls use a cache."""
    roles = ROOT / "roles"
    entry = catalogue.resolve(catalogue.parse(builds()["entries"]), "server", release)
    cache = Path(
        yaml.safe_load((roles / "minio_server/defaults/main.yml").read_text(encoding="utf-8"))[
            "minio_release_cache_dir"
        ]
    ).expanduser()
    arch = catalogue.architecture(platform.machine())
    go = toolchain.find(None, entry.build.go, cache, print)
    home = (
        cache
        / "moved-clock"
        / hashlib.sha256(f"{release} {arch} {go.version} {GO}".encode()).hexdigest()[:16]
    )
    if not (home / entry.binary).exists():
        home.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=home) as scratch:
            build(entry, arch, go, cache, Path(scratch)).replace(home / entry.binary)
    return home / entry.binary


def build(entry: catalogue.Entry, arch: str, go: toolchain.Go, cache: Path, work: Path) -> Path:
    environment = golang.build_environment(go, arch, cache, work / "gopath", True)
    # Work on a copy of the Go toolchain. The original can be in Go's module cache, whose files a build overlay cannot replace.
    root = work / "goroot"
    real = subprocess.check_output([go.executable, "env", "GOROOT"], env=environment, text=True)
    shutil.copytree(real.strip(), root, copy_function=shutil.copy)
    subprocess.run(["chmod", "-R", "u+w", root], check=True)
    go = dataclasses.replace(go, executable=str(root / "bin/go"))
    library = root / "src/time"
    source = (library / "time.go").read_text(encoding="utf-8")
    head, _, tail = source.partition("\nfunc Now() Time {\n")
    if not tail.startswith(READ):
        raise RuntimeError(
            f"{go.version}: time.Now has changed and cannot be patched; compare {library}/time.go with READ"
        )
    (work / "time.go").write_text(
        f"{head}\nfunc Now() Time {{\n{READ}	sec += moved(mono)\n{tail[len(READ) :]}",
        encoding="utf-8",
    )
    (work / "moved.go").write_text(GO, encoding="utf-8")
    (work / "overlay.json").write_text(
        json.dumps(
            {"Replace": {str(library / name): str(work / name) for name in ("time.go", "moved.go")}}
        )
    )
    return golang.build(
        entry,
        arch,
        go,
        work,
        cache,
        cache / "build.log",
        True,
        print,
        ["-overlay", str(work / "overlay.json")],
    )
