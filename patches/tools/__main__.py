# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands behind `make server-tree`, `server-patches`, `server-check` and `server-race`."""

from __future__ import annotations

import argparse
import contextlib
import os
import re
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from plugins.module_utils._release import go as golang
from plugins.module_utils._release import patches, toolchain
from plugins.module_utils._release.binary import controller_architecture
from plugins.plugin_utils._server import patch_sets

from . import frozen
from .frozen import CURRENT, ROOT
from .tree import Tree, headers

CACHE = Path("~/.cache/oracle1.minio").expanduser()
WORK = ROOT / "build/server"
README, INDEX = ROOT / "patches/README.md", "| patch | fault |\n|---|---|\n"
# Upstream's test setup opens ports, so the tests get a network namespace with only loopback.
ISOLATED = "unshare --net --map-root-user sh -c 'ip link set lo up && exec \"$@\"' -"


def index() -> str:
    """Return the rows of the README's table: each patch, with the first sentence of its cause."""
    rows = []
    for file in patch_sets.read(CURRENT).files:
        cause = " ".join(headers(file.read_text())["cause"].split()).partition(". ")[0]
        cause = re.sub(r"[*|<]", r"\\\g<0>", cause.rstrip("."))
        rows.append(f"| [{file.stem}](current/{file.stem}/{file.name}) | {cause} |\n")
    return "".join(sorted(rows))


class Server:
    """The source of the default build in `folder`, and the Go that compiles it."""

    def __init__(self, folder: Path) -> None:
        current = patch_sets.read(CURRENT)
        self.release, self.files, self.entry = current.release, current.files, frozen.server("all")
        assert self.entry.build
        self.build, self.folder = self.entry.build, folder
        self.versions = patches.modules(map(patches.read, self.files))
        self.tree = Tree(folder, CURRENT, self.versions)
        self.go = toolchain.find(None, self.build.go, CACHE, print)
        self.environment = golang.build_environment(
            self.go, controller_architecture(), CACHE, ROOT / "build/gopath", True
        )

    def _go(self, verb: str, *words: str, quiet: bool = False) -> None:
        print(f"go {verb} ...", flush=True)
        done = subprocess.run(
            [self.go.executable, verb, "-mod=mod", "-trimpath", "-buildvcs=false", *words],
            cwd=self.folder,
            env={**self.environment, "CGO_ENABLED": str(int("-race" in words))},
            stdout=subprocess.DEVNULL if quiet else None,
            check=False,
        )
        if done.returncode:
            raise SystemExit(f"go {verb} failed")

    def create(self) -> None:
        if self.folder.exists():
            raise SystemExit(f"{self.folder} exists. Export what you want to keep, and remove it")
        self.folder.mkdir(parents=True)
        sources = {}
        for module, version in self.versions.items():
            target = f"{module}@{version}"
            found = golang.download(self.go, target, self.folder, self.environment, CACHE)
            sources[module] = Path(found["Dir"])
        self.tree.create(sources, self.files)
        replaced = "".join(f"replace {name} => ./{name.replace('/', '_')}\n" for name in sources)
        (self.folder / "go.mod").write_text(golang.go_mod(self.go, self.build) + replaced)
        # Complete go.mod and go.sum, so that editors and a plain `go build` work.
        module = self.build.module
        self._go("list", "-deps", "-test", module, f"{module}/cmd", quiet=True)

    def export(self) -> None:
        self.tree.export(self.release)
        README.write_text(README.read_text().partition(INDEX)[0] + INDEX + index())

    def _packages(self, paths: list[str]) -> list[str]:
        modules = {name.replace("/", "_"): name for name in self.versions}
        folders = {Path(path).parent.parts for path in paths}
        return sorted("/".join([modules[first], *rest]) for first, *rest in folders)

    def check(self, *test_flags: str) -> None:
        untracked = self.tree.git("ls-files", "--others", "--exclude-standard").splitlines()
        paths = [*self.tree.changed("upstream"), *untracked]
        paths = [path for path in paths if path.endswith(".go")]
        gofmt = Path(os.path.realpath(self.go.executable)).with_name("gofmt")
        if names := subprocess.check_output([gofmt, "-l", *paths], cwd=self.folder, text=True):
            raise SystemExit(f"Run `gofmt -w` on these files:\n{names}")
        self._go("vet", *self._packages(paths))
        # `make upstream` runs upstream's tests, also those that a patch adapts.
        theirs = set(self.tree.git("ls-tree", "-r", "--name-only", "upstream").splitlines())
        tests = [path for path in paths if path.endswith("_test.go") and path not in theirs]
        code = "".join((self.folder / path).read_text() for path in tests)
        ours = "|".join(re.findall(r"^func ((?:Test|Fuzz)\w+)\(", code, re.MULTILINE))
        flags = ["-vet=off", "-count=1", f"-exec={ISOLATED}", f"-run=^({ours})$", *test_flags]
        # Go's ten minutes are too few at the low priority that `make test` gives these tests.
        self._go("test", "-timeout=30m", *flags, *self._packages(tests))

    def build_with_race_detector(self) -> None:
        module, binary = self.build.module, str(ROOT / "build/minio-race")
        self._go(
            "build", "-race", "-ldflags", golang.ldflags(self.entry, module), "-o", binary, module
        )


@contextlib.contextmanager
def source() -> Iterator[Server]:
    """Yield the contributor's work tree, or else a temporary one."""
    with tempfile.TemporaryDirectory() as temporary:
        server = Server(WORK if WORK.exists() else Path(temporary, "server"))
        if not WORK.exists():
            server.create()
        server.tree.require_up_to_date()
        yield server


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "command", choices=("tree", "export", "check", "check-without-race", "race")
    )
    command = parser.parse_args().command
    if command in ("tree", "export"):
        frozen.require_unchanged(frozen.versions())
    if command == "tree":
        Server(WORK).create()
        print(f"Edit and commit in {WORK}, then run `make server-check server-patches`")
        return
    with source() as server:
        if command == "export":
            server.export()
        elif command == "race":
            server.build_with_race_detector()
        else:
            server.check(*(["-race"] if command == "check" else []))


if __name__ == "__main__":
    main()
