# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the files that a suite's result depends on, and hash them.

These are the suite's declared inputs, all that its tests import, and the code blocks of the pages that its tests name.
Other text of the manual is an input only of the suites that check the whole repository.
"""

from __future__ import annotations

import ast
import fnmatch
import hashlib
import os
import re
import subprocess
from collections.abc import Iterator
from functools import cache
from pathlib import PurePosixPath

from tests.suites import REPOSITORY, ROOT, Suite

RECORD = "tests/results.json"
TESTS = ("tests/", "molecule/")
CODE_BLOCK = re.compile(rb"^ *```.*?^ *```|^ {4,}\S[^\n]*", re.M | re.S)


def files() -> set[str]:
    """Return the files of the work tree that Git does not ignore. A tree without Git has none."""
    listing = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(listing, cwd=ROOT, capture_output=True, text=True, check=False).stdout
    return {path for path in listed.split("\0") if path and os.path.lexists(ROOT / path)} - {RECORD}


@cache
def _references(path: str, source: bytes) -> tuple[set[str], set[str]]:
    """Return the files that may be loaded with a Python file, and the pages that it names."""
    modules, pages = set(), set()
    for node in ast.walk(ast.parse(source, path)):
        if isinstance(node, ast.Import):
            modules |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            parents = PurePosixPath(path).parts[: -node.level] if node.level else ()
            base = ".".join(filter(None, [*parents, node.module]))
            modules |= {f"{base}.{alias.name}" for alias in node.names}
        elif isinstance(node, ast.Constant) and path.startswith(TESTS):
            if re.fullmatch(r"[\w*/]+\.md", str(node.value)):
                pages.add(str(node.value))
    prefix = "ansible_collections.oracle1.minio."
    stems = {name.removeprefix(prefix).replace(".", "/") for name in modules}
    return set(_loaded_with(path, stems)), pages


def _loaded_with(path: str, modules: set[str]) -> Iterator[str]:
    """Yield the files that Python and pytest may load with a file that imports these modules."""
    for module in map(PurePosixPath, modules):
        for name in (module, *module.parents):
            yield from (f"{name}.py", f"{name}/__init__.py", f"lab/{name}.py")
    if path.startswith(TESTS):
        for folder in PurePosixPath(path).parents:
            yield from (str(folder / "conftest.py"), str(folder / "__init__.py"))


def of(suite: Suite) -> dict[str, bytes]:
    """Return the content that counts, for each input of the suite."""
    present = files()
    if suite.inputs == REPOSITORY:
        return {path: _content(path) for path in present}
    folders = tuple(f"{name}/" for name in suite.inputs)
    todo = {path for path in present if f"{path}/".startswith(folders) and path[-3:] != ".md"}
    found: dict[str, bytes] = {}
    for name in suite.inputs:
        path, _mark, start = name.partition("#")
        if start and path in present:
            found[name] = b"".join(re.findall(b"(?m)^%s.*" % start.encode(), _content(path)))
    while todo:
        path = todo.pop()
        found[path] = _content(path)
        if path.endswith(".py"):
            loaded, pages = _references(path, (ROOT / path).read_bytes())
            todo |= (present & loaded) - found.keys()
            for page in {page for name in pages for page in fnmatch.filter(present, name)}:
                found[page] = b"\n".join(CODE_BLOCK.findall((ROOT / page).read_bytes()))
    return found


def _content(path: str) -> bytes:
    file = ROOT / path
    if file.is_symlink():
        return b"link " + os.fsencode(os.readlink(file))
    return b"%d " % os.access(file, os.X_OK) + file.read_bytes()


def fingerprint(suite: Suite) -> str:
    """Return a hash of the suite's commands and inputs, or "" in a tree without Git."""
    inputs = of(suite)
    digest = hashlib.sha256(repr((suite.commands, suite.marks)).replace(str(ROOT), "").encode())
    for path in sorted(inputs):
        digest.update(os.fsencode(path) + hashlib.sha256(inputs[path]).digest())
    return digest.hexdigest()[:16] if inputs else ""
