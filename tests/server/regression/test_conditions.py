# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A policy condition sees the value that the handler uses."""

from __future__ import annotations

import pytest

from tests.server.regression.test_deny import deny
from tests.support.integrity import fixed_by

pytestmark = pytest.mark.nightly


@fixed_by("conditions-see-used-values", count=1, drives=2, fails_on="2.0.0", gate=True)
def test_lock_in_any_case_meets_the_condition(nodes):
    bucket = nodes.bucket(locked=True)
    until = {"x-amz-object-lock-retain-until-date": "2099-01-01T00:00:00Z"}
    for key, denied, allowed, others in (
        ("object-lock-mode", "COMPLIANCE", "GOVERNANCE", until),
        ("object-lock-legal-hold", "ON", "OFF", {}),
    ):
        deny(nodes, bucket, "s3:PutObject", "/*", StringEquals={f"s3:{key}": denied})
        for spell in (str.upper, str.lower, str.title):
            for value, status in ((denied, 403), (allowed, 200)):
                headers = {f"x-amz-{key}": spell(value), **others}
                assert nodes.put(1, f"{bucket}/key", b"x", **headers).status == status, headers
