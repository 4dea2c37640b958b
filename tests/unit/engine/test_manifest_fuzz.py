# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fuzz test: the manifest filters and the apply action give readable errors for any input."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader

from ansible_collections.oracle1.minio.plugins.action.apply import ActionModule
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Problem
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest import parts as filters
from tests.support.collection.manifests import OBJECTS, PYTHON, SETTINGS, TODAY, cases, manifests


def controller(manifest: Any, as_file: bool) -> Any:
    """Run the manifest through the action plugin of `apply`, and return what the plugin would pass to the module."""
    action = ActionModule.__new__(ActionModule)
    given = {"manifest_file": "f.yml"} if as_file else {"manifest": manifest}
    action._task = SimpleNamespace(args={**given, "derive_secrets": not as_file})
    action._templar = SimpleNamespace(template=lambda value: value)
    action._loader = DataLoader()
    action._text = lambda _path, _variables: yaml.safe_dump(manifest)
    return action.arguments({"minio_master_secret": "of this test"})["manifest"]


def told(call: Any, *arguments: Any) -> Any:
    """Call the function. Return its result, or the error message if it raises an error that is meant for users."""
    try:
        return call(*arguments)
    except (AnsibleError, Problem) as problem:
        return str(problem)


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("count", "seed"),
    [cases(300, 1), cases(20_000, TODAY, pytest.mark.extended)],
)
def test_random_manifests_never_cause_raw_python_exception_messages(count, seed):
    for number, manifest in manifests(count, seed, {**OBJECTS, **SETTINGS}):
        parts = {"minio_configure_manifest": manifest}
        answers = [
            *filters.problems(parts),
            told(filters.merged, parts),
            told(filters.accounts, parts),
            told(controller, manifest, True),
            told(controller, manifest, False),
        ]
        # Pick the error messages out of the results: every string that is not a JSON object is an error message.
        messages = [item for item in answers if isinstance(item, str) and item[:1] != "{"]
        assert not PYTHON.search("\n".join(messages)), (number, messages)
