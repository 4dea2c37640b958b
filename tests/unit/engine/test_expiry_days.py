# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup check judges a stored lifecycle rule with any number of days."""

from __future__ import annotations

from types import SimpleNamespace
from xml.etree.ElementTree import fromstring

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._operations.versions import Version
from ansible_collections.oracle1.minio.plugins.module_utils._recovery.expiry import Expiry


@pytest.mark.parametrize("days", [1, 106751, 999999, 2**31, 2**63 - 1])
def test_versions_of_2020_are_due_only_after_their_days(days):
    rules = fromstring(
        f"<LifecycleConfiguration><Rule><Status>Enabled</Status><Expiration><Days>{days}</Days></Expiration>"
        f"<NoncurrentVersionExpiration><NoncurrentDays>{days}</NoncurrentDays></NoncurrentVersionExpiration>"
        "</Rule></LifecycleConfiguration>"
    )
    bucket = SimpleNamespace(setting=lambda _name: SimpleNamespace(xml=lambda _root: rules))
    new, old = (Version("key", name, False, 1, "", "2020-01-01T00:00:00.000Z") for name in "ab")
    expiry = Expiry(bucket)
    assert expiry.hides(new, bucket) == (days == 1)
    assert expiry.hides(new, bucket, "2021-01-01T00:00:00.000Z") == (days == 1)
    assert expiry.removes(old, [new, old], bucket) == (days == 1)
