# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fuzz the module apply: invalid manifests get readable errors, and valid ones are idempotent."""

from __future__ import annotations

import pytest

from tests.support.collection.manifests import OBJECTS, PYTHON, SETTINGS, TODAY, cases, manifests
from tests.support.collection.modules import execute
from tests.support.server import running

pytestmark = pytest.mark.nightly


@pytest.mark.parametrize(
    ("count", "seed"),
    [cases(30, 1), cases(10_000, TODAY, pytest.mark.extended)],
)
def test_invalid_manifest_gets_a_readable_error_not_a_python_exception(server, count, seed):
    for number, manifest in manifests(count, seed, {**OBJECTS, **SETTINGS}):
        desired = {**server.connection, "retries": 0, "manifest": manifest}
        answer = execute("apply", desired, check=True)
        assert not PYTHON.search(answer.get("msg", "")), (number, answer["msg"])


@pytest.mark.parametrize(
    ("count", "seed"), [cases(40, 1), cases(3000, TODAY, pytest.mark.extended)]
)
def test_every_accepted_manifest_is_idempotent(tmp_path, count, seed):
    taken = []
    with running(tmp_path) as server:
        for number, manifest in manifests(count, seed, OBJECTS):
            desired = {**server.connection, "manifest": manifest}
            first, second = (execute("apply", desired, check=False) for _time in range(2))
            said = first.get("msg", "")
            assert not PYTHON.search(said) and "still shows" not in said, (number, said)
            if not first.get("failed"):
                assert not second["changed"], (number, second)
                taken.append(number)
    assert taken[0] == 0 and len(taken) > count / 10, taken
