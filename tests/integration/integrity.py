# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The convention of test_integrity*.py: each test names the patch without which it fails.

    @fixed_by("undo-restores-object")
    def test_something(nodes: Nodes) -> None: ...

The test runs twice. As [patched] it must pass on the default build (MINIO_BINARY). As [unpatched],
at night, it must fail on the build without patches (MINIO_UNPATCHED_BINARY), and by an `assert`:
prepare with `must` and `until`, whose errors never count as the fault.

No test heals, or reads in order to repair, before it judges, unless the heal is its subject.
"""

from __future__ import annotations

import contextlib
import functools
import inspect
import shutil
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from conftest import binary
from nodes import Nodes

Test = Callable[..., None]
BUILDS = ["patched", pytest.param("unpatched", marks=pytest.mark.nightly)]
SHARED = pytest.StashKey[Nodes]()


def unpatched() -> str:
    return binary("MINIO_UNPATCHED_BINARY", "minio", [])


@contextlib.contextmanager
def _own(request: pytest.FixtureRequest, **layout: Any) -> Iterator[Nodes]:
    directory = request.getfixturevalue("tmp_path_factory").mktemp("nodes")
    try:
        with Nodes(directory, **layout) as nodes:
            yield nodes
    finally:
        # The logs stay.
        for drive in directory.glob("pool*-drive*"):
            shutil.rmtree(drive, ignore_errors=True)


@contextlib.contextmanager
def _shared(request: pytest.FixtureRequest) -> Iterator[Nodes]:
    """The cluster of the test's file, with all nodes up."""
    module = request.node.getparent(pytest.Module)
    if SHARED not in module.stash:
        stack = contextlib.ExitStack()
        module.stash[SHARED] = stack.enter_context(_own(request))
        stack.callback(module.stash.__delitem__, SHARED)
        module.addfinalizer(stack.close)
    nodes = module.stash[SHARED]
    if down := [node for node in nodes.all if node not in nodes.processes]:
        nodes.start(*down)
    yield nodes


def fixed_by(
    patch: str, *, own: bool = False, passes_unpatched: bool = False, **layout: Any
) -> Callable[[Test], Test]:
    """Give the test its first argument, `nodes`; fixtures and parameters may follow it.

    The tests of a file share three nodes with one drive each, and may leave nodes stopped.
    `own`, or any argument of Nodes as `layout`: the test gets a cluster of its own.
    `passes_unpatched`: the test guards what the patch must not break; it runs as [patched] only.
    """

    def decorate(test: Test) -> Test:
        signature = inspect.signature(test)
        _nodes, *others = signature.parameters

        @functools.wraps(test)
        def run(request: pytest.FixtureRequest, build: str, **arguments: Any) -> None:
            if build == "patched":
                with _own(request, **layout) if own or layout else _shared(request) as nodes:
                    test(nodes, **arguments)
                return
            # Never shared: the fault of one test must not fail the next.
            with _own(request, executable=unpatched(), **layout) as nodes:
                try:
                    test(nodes, **arguments)
                except AssertionError as fault:
                    print(f"without {patch}: {fault}")
                else:
                    pytest.fail(f"passes without {patch}, so it proves nothing about that patch")

        run.__signature__ = inspect.Signature(  # type: ignore[attr-defined]
            [
                inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY)
                for name in ("request", "build", *others)
            ]
        )
        return pytest.mark.parametrize("build", BUILDS[:1] if passes_unpatched else BUILDS)(run)

    return decorate
