# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the suites that own a file (tests/owners.yml), and hash what a suite's result depends on."""

from __future__ import annotations

import fnmatch
import hashlib
import json
import os
import re
import subprocess
from collections.abc import Callable
from functools import cache

import yaml

from tests.suites import RECORDED, REPOSITORY, ROOT

RECORD = "tests/results.json"
# The page that shows the record, and its table.
PAGE = "docs/reference/untested.md"
TABLE = re.compile(rb"(?m)^\| suite \| result \|.*\n(?:\|.*\n)*")
# Other libraries void every result.
LOCK = ".config/requirements.lock"
CODE_BLOCK = re.compile(rb"^ *```.*?^ *```|^ {4,}\S[^\n]*", re.M | re.S)
BUILD_FIELDS = ("component", "release", "version", "tagged", "commit", "build", "downloads")


def _builds(text: bytes) -> bytes:
    entries = yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader))["catalogue"]
    fields = [[entry.get(field) for field in BUILD_FIELDS] for entry in entries]
    return json.dumps(fields, sort_keys=True, default=str).encode()


# The part of a file that a suite with servers depends on. The first match applies.
COUNTED: dict[str, Callable[[bytes], bytes]] = {
    "roles/minio_cluster/files/releases.yml": _builds,
    "patches/*.txt": lambda text: b"".join(re.findall(rb"(?ms)^closes: .*?$|^file: .*", text)),
    # The table of faults.
    "docs/reference/alert_messages.md": lambda text: b"".join(re.findall(rb"(?m)^\| .*", text)),
    # Tests run the examples.
    "*.md": lambda text: b"\n".join(CODE_BLOCK.findall(text)),
}


def _git(*arguments: str) -> bytes:
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, check=False).stdout


def _paths(*arguments: str) -> set[str]:
    return set(os.fsdecode(_git(*arguments)).split("\0")) - {"", RECORD}


def files() -> set[str]:
    """Return the files of the work tree that Git does not ignore. A tree without Git has none."""
    listed = _paths("ls-files", "-z", "--cached", "--others", "--exclude-standard")
    return {path for path in listed if os.path.lexists(ROOT / path)}


def _expanded(pattern: str) -> list[str]:
    if not (braces := re.search(r"{(.*?)}", pattern)):
        return [pattern]
    choices = (pattern.replace(braces[0], one, 1) for one in braces[1].split(","))
    return [one for choice in choices for one in _expanded(choice)]


@cache
def patterns() -> dict[str, list[str]]:
    """Map each pattern to its suites. The most specific pattern is first."""
    found: dict[str, list[str]] = {}
    for name, listed in yaml.safe_load((ROOT / "tests/owners.yml").read_bytes()).items():
        for pattern in (one for entry in listed for one in _expanded(entry)):
            found.setdefault(pattern, []).append(name)
    return {one: found[one] for one in sorted(found, key=lambda one: (one[-1] == "*", -len(one)))}


@cache
def pattern_of(path: str) -> str:
    return next((one for one in patterns() if fnmatch.fnmatchcase(path, one)), "")


def owners(path: str) -> list[str]:
    return patterns().get(pattern_of(path), [])


def counted(path: str, text: bytes) -> bytes:
    part = next((COUNTED[one] for one in COUNTED if fnmatch.fnmatchcase(path, one)), None)
    return part(text) if part and text else text


def _content(path: str) -> bytes:
    file = ROOT / path
    if file.is_symlink():
        return os.fsencode(os.readlink(file))
    content = file.read_bytes() if file.exists() else b""
    return TABLE.sub(b"", content) if path == PAGE else content


def of(name: str) -> dict[str, bytes]:
    """Return the content that counts, for each file that a suite's result depends on."""
    if name in REPOSITORY:
        return {path: _content(path) for path in files()}
    return {path: counted(path, _content(path)) for path in files() if name in owners(path)}


def version() -> str:
    return yaml.safe_load(_content("galaxy.yml"))["version"]


def commit() -> str:
    """Return the checked-out commit, with a "+" if the work tree differs from it."""
    changed = _paths("diff", "-z", "--name-only", "HEAD")
    changed |= _paths("ls-files", "-z", "--others", "--exclude-standard")
    if PAGE in changed and TABLE.sub(b"", _git("show", f"HEAD:{PAGE}")) == _content(PAGE):
        changed.remove(PAGE)
    return _git("rev-parse", "HEAD").decode()[:8] + "+" * bool(changed)


def fingerprint(name: str) -> str:
    """Hash the suite's commands and files, the lock file and the version. "" without Git."""
    suite = RECORDED[name]
    digest = hashlib.sha256(repr((suite.commands, suite.marks)).replace(str(ROOT), "").encode())
    digest.update(version().encode() + _content(LOCK))
    for path, content in sorted(of(name).items()):
        executable = b"%d" % os.access(ROOT / path, os.X_OK)
        digest.update(os.fsencode(path) + executable + hashlib.sha256(content).digest())
    return digest.hexdigest()[:16] if files() else ""


def base() -> str:
    """Return the commit before your work: where the branch left its remote, or else the last but one."""
    head = _git("rev-parse", "HEAD")
    forks = (_git("merge-base", "HEAD", remote) for remote in ("@{upstream}", "origin/HEAD"))
    found = next((fork for fork in forks if fork not in (b"", head)), b"")
    return (found or _git("rev-parse", "--quiet", "--verify", "HEAD~")).decode()[:8]


def to_run(since: str, commit: str = "") -> dict[str, str]:
    """Return the suites beyond `make test` that prove the changes up to a commit or the work tree.

    Each comes with one of its changed files. One owner of a shared file is enough.
    """
    changed = _paths("diff", "-z", "--name-only", "--no-renames", since, *filter(None, [commit]))
    changed |= set() if commit else _paths("ls-files", "-z", "--others", "--exclude-standard")
    found: dict[str, str] = {}
    for path in sorted(changed, key=lambda path: (len(owners(path)), path)):
        names = [name for name in owners(path) if name not in (*REPOSITORY, "molecule-default")]
        if names and found.keys().isdisjoint(names):
            before = _git("show", f"{since}:{path}")
            after = _git("show", f"{commit}:{path}") if commit else _content(path)
            # Equal content means another mode, or a new, empty file.
            if before == after or counted(path, before) != counted(path, after):
                found[names[0]] = path
    return found
