# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the requests that the bucket module sends for bucket settings such as tags and quota."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import plan, want
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.resource import BUCKET

EMPTY = {
    "object_lock": False,
    "versioning_excluded_prefixes": [],
    "versioning_exclude_folders": False,
    "quota": "0",
    "tags": {},
    "access": "private",
    "policy": {},
    "lifecycle": [],
    "default_retention": {},
    "encryption": {},
    "notification": [],
    "cors": [],
    "replication": [],
}


@pytest.mark.parametrize("facet", EMPTY)
def test_creating_a_bucket_sends_no_extra_request_for_an_empty_setting(answers, facet):
    client, seen = answers(200, 200, body=b"")
    wanted = want(BUCKET, {"name": "new", facet: EMPTY[facet]})
    BUCKET.write(client, wanted, None, plan(wanted, None), None)
    assert seen == ["PUT /new"]


def test_every_bucket_setting_except_versioning_is_tested_with_an_empty_value():
    assert set(EMPTY) == {item.name for item in BUCKET.fields} - {"versioning"}
