# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for merging a bucket's rules with and without an ID, and for comparing settings that contain masked secrets."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import (
    SENT,
    UNSEEN,
    unmarked,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.rules import merge

A, B, NAMELESS = {"id": "a", "n": 1}, {"id": "b", "n": 2}, {"id": "", "n": 1}


@pytest.mark.parametrize(
    ("observed", "wanted", "removed", "authoritative", "result"),
    [
        ([A, B], [{"id": "a", "n": 3}], [], False, [{"id": "a", "n": 3}, B]),
        ([A, B], [{"id": "a", "n": 3}], [], True, [{"id": "a", "n": 3}]),
        ([A, B], [], ["a"], False, [B]),
        ([NAMELESS, B], [A], [], False, [NAMELESS, B]),
        ([NAMELESS, B], [A], [], True, [NAMELESS]),
        ([NAMELESS, A], [A], [], False, [NAMELESS, A]),
        ([NAMELESS, A], [A], [], True, [A]),
        ([NAMELESS, NAMELESS], [], [], False, [NAMELESS, NAMELESS]),
        ([NAMELESS, {"id": "", "n": 5}], [{"id": "", "n": 5}], [], True, [{"id": "", "n": 5}]),
        ([NAMELESS], [{"id": "a", "n": 4}], [], False, [NAMELESS, {"id": "a", "n": 4}]),
    ],
)
def test_bucket_rules_are_matched_by_id_or_by_content_if_they_have_no_id(
    observed, wanted, removed, authoritative, result
):
    assert merge(observed, wanted, removed, authoritative) == result


def test_masked_secrets_are_ignored_when_settings_are_compared():
    assert unmarked({"a": [{"b": SENT, "c": 1}], "d": UNSEEN, "e": SENT}) == {"a": [{"c": 1}]}
    assert unmarked({"a": [SENT], "b": "text"}) == {"a": [SENT], "b": "text"}
