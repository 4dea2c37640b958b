# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert between a set of patches and a git work tree with a commit for each patch."""

from __future__ import annotations

import hashlib
import re
import shutil
import subprocess
import tempfile
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from plugins.module_utils._release import patches

from . import frozen
from .edits import PatchedFile

_SUBJECT = re.compile(r"((?:fixup! )*)([A-Za-z0-9][A-Za-z0-9-]*)")
_HEADER = re.compile(r"^(closes|cause|remedy|judged): (.+(?:\n  .+)*)", re.MULTILINE)


def headers(text: str) -> dict[str, str]:
    """Return the description of a patch, from its file or its commit message."""
    return dict(_HEADER.findall(text))


def _described(found: Mapping[str, str]) -> list[str]:
    names = ("closes", "cause", "remedy", "judged")
    return [f"{name}: {found[name]}" for name in names if name in found]


def _write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")


def _checksum(folder: Path) -> str:
    files = sorted(path for path in folder.rglob("*") if path.is_file())
    return hashlib.sha256(b"".join(path.read_bytes() for path in files)).hexdigest()


class Tree:
    """A work tree with a folder for each patched Go module. The tag `upstream` has no patch.

    `current`: the folder of the set. `versions`: the version of each module.
    """

    def __init__(self, folder: Path, current: Path, versions: Mapping[str, str]) -> None:
        self.folder, self.current = folder, current
        self._modules = {name.replace("/", "_"): f"{name}@{v}" for name, v in versions.items()}
        self._stamp = folder / ".git" / "patches.sha256"

    def git(self, *words: str) -> str:
        done = subprocess.run(["git", *words], cwd=self.folder, stdout=subprocess.PIPE, check=True)
        return done.stdout.decode()

    def _commit(self, message: str) -> None:
        settings = ("user.name=oracle1.minio", "user.email=", "commit.gpgsign=false")
        self.git("add", "--force", *self._modules)
        self.git(*(word for one in settings for word in ("-c", one)), "commit", "-qnm", message)

    def _place(self, path: str) -> str:
        folder, _slash, rest = path.partition("/")
        return f"{self._modules[folder]}/{rest}"

    def _upstream(self, path: str) -> str:
        return self.git("show", f"upstream:{path}") if self.git("ls-tree", "upstream", path) else ""

    def _applied(self, files: Sequence[Path]) -> Iterator[dict[str, str]]:
        """For each patch in turn, yield the new content of the files that it changes."""

        def path_of(place: str) -> str:
            module, _at, rest = place.partition("@")
            return f"{module.replace('/', '_')}/{rest.partition('/')[2]}"

        edits: dict[str, list[patches.Edit]] = defaultdict(list)
        for patch in map(patches.read.__wrapped__, files):
            changed = {path_of(place): test.read_text() for place, test in patch.tests.items()}
            for (place, _sha256), found in patch.edits.items():
                path = path_of(place)
                edits[path] += found
                source = self._upstream(path).split("\n")
                changed[path] = "\n".join(patches.patched(source, edits[path]))
            yield changed

    def create(self, sources: Mapping[str, Path], files: Sequence[Path]) -> None:
        """Commit the unpatched modules, and then each patch file."""
        for module, source in sources.items():
            patches.copy_module(module, source, self.folder)
        self.git("init", "--quiet", "--initial-branch=patches")
        self.git("config", "core.autocrlf", "false")
        _write(self.folder / ".git/info/exclude", "/go.mod\n/go.sum\n/minio\n")
        self._commit("upstream")
        self.git("update-ref", "refs/tags/upstream", "HEAD")
        for file, changed in zip(files, self._applied(files)):
            for path, text in changed.items():
                _write(self.folder / path, text)
            self._commit("\n".join([file.stem, "", *_described(headers(file.read_text()))]))
        self._stamp.write_text(_checksum(self.current))

    def require_up_to_date(self) -> None:
        if not self._stamp.exists() or self._stamp.read_text() != _checksum(self.current):
            raise SystemExit(
                f"{self.current} has changes that {self.folder} lacks. Move that tree away, run "
                "`make server-tree`, and cherry-pick your commits"
            )

    def changed(self, *commits: str) -> list[str]:
        """List the files that differ between two commits, or between one and the work tree."""
        options = ("--name-only", "--no-renames", "-z")
        return self.git("diff", *options, *commits, "--", *self._modules).split("\0")[:-1]

    def _history(self) -> tuple[dict[str, dict[str, str]], dict[str, list[tuple[str, str]]]]:
        """Return each patch's headers, and for each file the patches and commits that change it."""
        described: dict[str, dict[str, str]] = {}
        changes = defaultdict(list)
        for commit in self.git("rev-list", "--reverse", "--first-parent", "upstream..").split():
            subject, _newline, body = self.git("log", "-1", "--format=%B", commit).partition("\n")
            named = _SUBJECT.fullmatch(subject)
            if not named or bool(named[1]) != (named[2] in described):
                raise SystemExit(
                    f"{commit[:8]}: the subject {subject!r} must be the name of a new patch, "
                    "or 'fixup! NAME' for an existing one. Reword it with `git rebase -i upstream`"
                )
            described.setdefault(named[2], {}).update(headers(body))
            for path in self.changed(f"{commit}^", commit):
                changes[path].append((named[2], commit))
        return described, changes

    def _write_patches(self, target: Path) -> list[Path]:
        described, changes = self._history()
        lines: dict[str, list[str]] = defaultdict(list)
        for path in self.changed("upstream", "HEAD"):
            if not (self.folder / path).exists():
                raise SystemExit(f"{path}: a patch cannot delete a file of upstream. Restore it")
            heading = ["", f"file: {self._place(path)}"]
            if source := self._upstream(path):
                patched = PatchedFile(source.split("\n"))
                for patch, commit in changes[path]:
                    patched.change(patch, self.git("show", f"{commit}:{path}").split("\n"))
                heading.append(f"sha256: {hashlib.sha256(source.encode()).hexdigest()}")
                for patch, edits in patched.squashed(list(described)).edits().items():
                    lines[patch] += [*heading, *edits]
            else:
                patch, name = changes[path][0][0], path.partition("/")[2]
                _write(target / patch / name, (self.folder / path).read_text())
                lines[patch] += [*heading, f"add {name}"]
        files = [target / patch / f"{patch}.txt" for patch in described if patch in lines]
        for file in files:
            if missing := sorted({"cause", "remedy", "judged"} - set(described[file.stem])):
                raise SystemExit(
                    f"{file.stem}: add a line '{missing[0]}: ...' to its commit message"
                )
            _write(file, "\n".join([*_described(described[file.stem]), *lines[file.stem], ""]))
        return files

    def export(self, release: str) -> None:
        """Replace the set with the commits, once it is proven to give the same source."""
        self.require_up_to_date()
        if pending := self.git("status", "--short"):
            raise SystemExit(f"Commit or remove these changes in {self.folder} first:\n{pending}")
        with tempfile.TemporaryDirectory(dir=self.folder / ".git") as temporary:
            target = Path(temporary, "new")
            files = self._write_patches(target)
            made = {path: text for one in self._applied(files) for path, text in one.items()}
            for path in {*made, *self.changed("upstream", "HEAD")}:
                if made.get(path) != self.git("show", f"HEAD:{path}"):
                    raise SystemExit(
                        f"{path} cannot be exported. It needs Unix line ends, a final newline, and "
                        "no line that looks like an edit, such as '=1'"
                    )
            names = [str(file.relative_to(target)) for file in files]
            heading = ["# Generated by `make server-patches`.", f"release: {release}"]
            _write(target / "series", "\n".join([*heading, *names, ""]))
            frozen.save(self.current, target)
            shutil.rmtree(self.current)
            shutil.move(target, self.current)
        self._stamp.write_text(_checksum(self.current))
