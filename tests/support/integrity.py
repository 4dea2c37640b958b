# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decorator @fixed_by, with which a regression test names the MinIO patch that it needs to pass.

    @fixed_by("undo-restores-object")
    def test_something(nodes: Nodes) -> None: ...

The test runs twice. As [patched] it must pass on the default build (MINIO_BINARY). As [unpatched]
it is marked `extended`, and must fail an `assert` on the unpatched build (MINIO_UNPATCHED_BINARY). Use
`must` and `until` for the setup: their errors never count as a reproduction of the bug.

Unless healing is its subject, a test must not trigger a heal before its assertions, not even by a
read.
"""

from __future__ import annotations

import contextlib
import functools
import inspect
import shutil
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from tests.support.builds import EXTENDED, released, unpatched
from tests.support.nodes import Nodes

Test = Callable[..., None]
SHARED = pytest.StashKey[Nodes]()


@contextlib.contextmanager
def _own(request: pytest.FixtureRequest, **layout: Any) -> Iterator[Nodes]:
    directory = request.getfixturevalue("tmp_path_factory").mktemp("nodes")
    try:
        with Nodes(directory, **layout) as nodes:
            yield nodes
    finally:
        # Delete the drives, but keep the logs.
        for drive in directory.glob("pool*-drive*"):
            shutil.rmtree(drive, ignore_errors=True)


@contextlib.contextmanager
def _shared(request: pytest.FixtureRequest) -> Iterator[Nodes]:
    """Yield the cluster that all tests of one file share. First start any node that an earlier test left stopped."""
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
    patch: str,
    *,
    own: bool = False,
    passes_unpatched: bool = False,
    fails_on: str = "",
    gate: bool = False,
    **layout: Any,
) -> Callable[[Test], Test]:
    """Mark a test as the regression test of a MinIO patch, and pass it a running cluster as its first argument, `nodes`.

    The tests of a file share three nodes with one drive each, and may leave nodes stopped. With
    `own`, or any argument of Nodes in `layout`, the test gets a dedicated cluster.

    `passes_unpatched` marks a test of behaviour that the patch must not break. Such a test runs as
    [patched] only. `fails_on` names a release whose server has the bug, such as "1.2.0".
    [unpatched] then runs on that server, built from Git. `gate` gives that mark to [patched] only.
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
            if fails_on and request.node.get_closest_marker("gate"):
                pytest.fail(f"`make test` has no Git history to build {fails_on}. Use gate=True")
            # Start a new unpatched cluster for each test, because the data damage that one test causes could fail the next.
            faulty = released(fails_on) if fails_on else unpatched()
            with _own(request, executable=faulty, **layout) as nodes:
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
        builds = [
            pytest.param("patched", marks=[pytest.mark.gate] * gate),
            pytest.param("unpatched", marks=EXTENDED),
        ]
        return pytest.mark.parametrize("build", builds[:1] if passes_unpatched else builds)(run)

    return decorate
