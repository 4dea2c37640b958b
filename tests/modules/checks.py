# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parameters and assertions that the tests of several modules share."""

from __future__ import annotations

import importlib
import itertools
import json
from collections.abc import Mapping, Sequence
from typing import Any

import pytest
import yaml

from tests.support.collection.modules import Run


def pairs(states: Sequence[Any], *before: Any) -> list[Any]:
    """Return pytest parameters for every transition between two of `states`.

    Each parameter set is (*before, index of the old state, index of the new state). `make test`
    runs only the transition from each state to the next. The other pairs run nightly.
    """
    return [
        pytest.param(
            *before,
            first,
            second,
            marks=() if second == (first + 1) % len(states) else pytest.mark.nightly,
        )
        for first, second in itertools.permutations(range(len(states)), 2)
    ]


def refusing(words: str) -> tuple[bool, ...]:
    """Return the check_mode values for which a module must fail with the error text `words`.

    A missing resource, or a policy that is still attached, fails only a real run. Check mode
    tolerates both, because an earlier task may create the resource or detach the policy.
    """
    return (False,) if "does not exist" in words or "it is attached to" in words else (True, False)


def as_documented(info: Mapping[str, Any]) -> None:
    """Assert that the result of the module cluster_info has the keys that its RETURN documentation lists, including nested ones."""
    entry = importlib.import_module(
        "ansible_collections.oracle1.minio.plugins.modules.cluster_info"
    )

    def compare(value: Mapping[str, Any], contains: Mapping[str, Any], missing: bool) -> None:
        assert set(value) <= set(contains) if missing else set(value) == set(contains)
        for name, described in contains.items():
            inner = value.get(name)
            for item in (
                (inner[:1] if isinstance(inner, list) else [inner])
                if inner and "contains" in described
                else []
            ):
                compare(item, described["contains"], False)

    compare(info, yaml.safe_load(entry.RETURN)["info"]["contains"], True)


def round_trip(run: Run, *secrets: str, **options: Any) -> dict[str, Any]:
    """Export the server's configuration with the module manifest_info, and return that module's result.

    Asserts that the export contains no secret, and that applying it changes nothing.
    """
    exported = run("manifest_info", options)
    assert not exported.get("failed"), exported["msg"]
    assert not any(secret in json.dumps(exported) for secret in secrets)
    for check in (True, False):
        applied = run("apply", {"manifest": exported["manifest"]}, check=check)
        assert not applied.get("failed"), applied["msg"]
        assert (
            applied["changed"] is False
            and applied["counts"]["unchanged"] == applied["counts"]["total"]
        ), applied["results"]
    return exported
